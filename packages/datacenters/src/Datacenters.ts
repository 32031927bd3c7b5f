/**
 * Tells which datacenter owns an id, and which one decides who gets a username. The owner follows from the id's machine
 * number, and the decider from the slot that the name hashes to.
 */
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"

/**
 * Datacenters are numbered by their position in the topology. Positions never change: new datacenters are added at the
 * end. That may happen while the process runs (`add`), so read the lists when you need them.
 */
export interface Datacenters {
  readonly names: ReadonlyArray<string>
  /** The number of this process's datacenter. */
  readonly own: number
  /** For each machine, the number of its datacenter, or -1. */
  readonly machineOwners: Int16Array
  /** Exceptions from `machineOwners`, by the number of their datacenter. Nearly always there are none. */
  readonly former?: ReadonlyArray<Former>
  /** The splits that made some of the datacenters, oldest first. `machineOwners` includes them. */
  readonly splits?: ReadonlyArray<Split>
  /** For each username slot, the number of its datacenter. */
  readonly slotOwners: Int16Array
  /** The name of this datacenter's site, if it is a cell. */
  readonly site: string | undefined
  /** The numbers of the datacenters at this site, ascending, including this one. Without a site, only this one. */
  readonly cells: ReadonlyArray<number>
  /** Each is called with the number of a datacenter that was added. See `Topology.forEachOther`. */
  readonly listeners: Set<(added: number) => Effect.Effect<void>>
}

/** The ids that these machines made up to a time stay with the datacenter that had them then. */
interface Former extends UsernameSlots.Range {
  readonly datacenter: number
  /** Milliseconds since 1970. */
  readonly until: number
  /** The first id after that time. */
  readonly below: bigint
}

/** The cell `to` began as a copy of the cell `from`, and took over these account machines with all their ids. */
export interface Split {
  readonly from: number
  readonly to: number
  readonly machines: ReadonlyArray<number>
}

export interface SplitFrom {
  readonly name: string
  readonly machines: ReadonlyArray<UsernameSlots.Range>
}

export interface Datacenter {
  readonly name: string
  readonly site?: string | undefined
  readonly machines: UsernameSlots.Range
  readonly formerMachines?: (UsernameSlots.Range & { readonly until: string }) | undefined
  readonly splitFrom?: SplitFrom | undefined
  /** If no datacenter names its slots, they are split evenly, in the topology's order. */
  readonly slots?: ReadonlyArray<UsernameSlots.Range> | undefined
}

const formerOf = ({ formerMachines }: Datacenter, datacenter: number): ReadonlyArray<Former> => {
  if (formerMachines === undefined) return []
  const until = Date.parse(formerMachines.until)
  return [{ ...formerMachines, datacenter, until, below: Snowflake.floorAt(until + 1) }]
}

/** Returns what the topology says about a new cell that takes over these numbers from the cell `name`. */
export const splitFrom = (name: string, machines: ReadonlyArray<number>): SplitFrom => {
  const sorted = machines.toSorted((a, b) => a - b)
  const lasts = sorted.filter((machine, i) => sorted[i + 1] !== machine + 1)
  const firsts = sorted.filter((machine, i) => sorted[i - 1] !== machine - 1)
  return { name, machines: firsts.map((first, i) => ({ first, last: lasts[i]! })) }
}

const numbersIn = ({ first, last }: UsernameSlots.Range): ReadonlyArray<number> =>
  Array.from({ length: last + 1 - first }, (_, i) => first + i)

/** Gives a datacenter its numbers, in place. Returns its split, if it has come from one. */
const giveNumbers = (owners: Int16Array, names: ReadonlyArray<string>, one: Datacenter): ReadonlyArray<Split> => {
  const to = names.indexOf(one.name)
  owners.fill(to, one.machines.first, one.machines.last + 1)
  if (one.splitFrom === undefined) return []
  const machines = one.splitFrom.machines.flatMap(numbersIn)
  for (const machine of machines) owners[machine] = to
  return [{ from: names.indexOf(one.splitFrom.name), to, machines }]
}

/** Throws `RangeError` if the topology has no datacenter named `own`. */
export const make = (topology: ReadonlyArray<Datacenter>, own: string): Datacenters => {
  const machineOwners = new Int16Array(Snowflake.machineMax + 1).fill(-1)
  const names = topology.map((datacenter) => datacenter.name)
  const splits = topology.flatMap((datacenter) => giveNumbers(machineOwners, names, datacenter))
  if (!names.includes(own)) throw new RangeError(`there is no datacenter ${own} in the topology`)
  const { site } = topology[names.indexOf(own)]!
  return {
    names,
    own: names.indexOf(own),
    machineOwners,
    former: topology.flatMap(formerOf),
    splits,
    slotOwners: UsernameSlots.assign(topology.map((datacenter) => datacenter.slots)),
    site,
    cells: topology.flatMap((one, i) => one.name === own || (site !== undefined && one.site === site) ? [i] : []),
    listeners: new Set()
  }
}

/**
 * Whether `next` differs only by datacenters at the end that take no username slot from another, and machine numbers
 * only by splitting another cell than this one. Only such a change is safe while processes run.
 */
export const isExtendedBy = (known: Datacenters, next: Datacenters): boolean => {
  const newSplits = next.splits?.filter(({ to }) => to >= known.names.length) ?? []
  const before = next.machineOwners.slice()
  for (const { from, machines } of newSplits.toReversed()) for (const machine of machines) before[machine] = from
  return known.names.every((name, i) => next.names[i] === name) &&
    known.site === next.site &&
    isDeepStrictEqual(known.former ?? [], next.former ?? []) &&
    known.slotOwners.every((owner, slot) => next.slotOwners[slot] === owner) &&
    newSplits.every(({ from }) => from !== known.own) &&
    before.every((owner, machine) => known.machineOwners[machine] === (owner < known.names.length ? owner : -1))
}

/** Adds a datacenter without username slots at the end, in place. Its link must be open. */
export const add = (datacenters: Datacenters, added: Datacenter): Effect.Effect<void> =>
  Effect.suspend(() => {
    const append = <A>(list: ReadonlyArray<A>, item: A): number => (list as Array<A>).push(item) - 1
    const number = append(datacenters.names, added.name)
    const splits = giveNumbers(datacenters.machineOwners, datacenters.names, added)
    Object.assign(datacenters, { splits: [...datacenters.splits ?? [], ...splits] })
    if (added.site !== undefined && added.site === datacenters.site) append(datacenters.cells, number)
    return Effect.forEach([...datacenters.listeners], (listener) => listener(number), { discard: true })
  })

/** Returns these datacenters, and all that were split from them or from their halves. */
export const withHalves = ({ splits = [] }: Datacenters, numbers: ReadonlyArray<number>): ReadonlyArray<number> =>
  splits.reduce((all, { from, to }) => all.includes(from) ? [...all, to] : all, numbers)

/** Returns the cell that has now what the cell `first` once had on this machine number. */
export const heirOf = ({ splits = [] }: Datacenters, first: number, machine: number): number =>
  splits.reduce((owner, { from, machines, to }) => from === owner && machines.includes(machine) ? to : owner, first)

/** The same as `home_of` in SQL, but -1 for none. */
const numberOf = ({ former, machineOwners }: Datacenters, id: bigint): number => {
  const machine = Snowflake.machineOf(id)
  if (former !== undefined) {
    for (const one of former) if (id < one.below && machine >= one.first && machine <= one.last) return one.datacenter
  }
  return machineOwners[machine]!
}

/** The number of the datacenter that owns an id, or undefined if the id's machine belongs to none. */
export const ownerOf = (datacenters: Datacenters, id: bigint): number | undefined => {
  const owner = numberOf(datacenters, id)
  return owner === -1 ? undefined : owner
}

export const isOwn = (datacenters: Datacenters, id: bigint): boolean => numberOf(datacenters, id) === datacenters.own

/** Whether this datacenter or another cell of its site owns the id. */
export const isAtSite = (datacenters: Datacenters, id: bigint): boolean =>
  datacenters.cells.includes(numberOf(datacenters, id))

/** The number of the datacenter that decides who gets a username. `usernameKey` is the name in its normalized form. */
export const usernameOwnerOf = (datacenters: Datacenters, usernameKey: string): number =>
  datacenters.slotOwners[UsernameSlots.slotOf(usernameKey)]!

export const hasSlots = ({ slotOwners }: Datacenters, datacenter: number): boolean => slotOwners.includes(datacenter)
