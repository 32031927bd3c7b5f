/**
 * The topology: a file that lists all datacenters. Each has its machine ids, its username slots, and the addresses
 * where others reach it. Ids contain a machine id, so they show which datacenter owns a record. All datacenters use the
 * same file; only the addresses may differ. Secrets are in another file (`LinkCredentials.ts`).
 */
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import { processMachinesMax } from "@rookery/domain/ids/IdGenerator"
import { machineMax } from "@rookery/domain/ids/Snowflake"
import { Effect, Schema } from "effect"
import { readFile } from "node:fs/promises"
import { isAbsolute, join } from "node:path"
import { fileURLToPath } from "node:url"
import * as JsonFile from "./JsonFile.ts"
import * as TextFile from "./TextFile.ts"

const Machine = Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: machineMax }))
const Slot = Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: UsernameSlots.slotCount - 1 }))

const address = (pattern: RegExp) => Schema.String.check(Schema.isPattern(pattern), Schema.isMaxLength(500))

/** One address, or those of a cluster's servers, separated by commas. */
const addresses = (pattern: RegExp) =>
  Schema.String.check(
    Schema.isMaxLength(2_000),
    Schema.makeFilter((text) =>
      text.split(/,(?=[a-z-]{1,9}:\/\/)/).every((one) => pattern.test(one)) ||
      `Expected addresses matching ${pattern.source}, separated by commas`
    )
  )

export const datacentersMax = 64
/** Most addresses in one list. */
const addressesMax = 32

export const Name = Schema.String.check(Schema.isPattern(/^[\w-]{1,32}$/))

const Time = Schema.String.check(
  Schema.makeFilter((text) =>
    (text.endsWith("Z") && Date.parse(text) > 0) || "Expected a time in UTC, such as 2027-01-31T12:00:00Z"
  )
)

export const Datacenter = Schema.Struct({
  name: Name,
  /** Datacenters with the same site are its cells. They share new accounts, and look like one to members. */
  site: Schema.optionalKey(Name),
  /** The machine ids, both ends inclusive. */
  machines: Schema.Struct({ first: Machine, last: Machine }),
  /** Machine ids that it has used and given up. The ids that they made until that time stay its own. */
  formerMachines: Schema.optionalKey(Schema.Struct({ first: Machine, last: Machine, until: Time })),
  /** For a cell that `datacenters split` has made: the cell that it was a copy of, and the machine ids that it took over. */
  splitFrom: Schema.optionalKey(Schema.Struct({
    name: Name,
    machines: Schema.Array(Schema.Struct({ first: Machine, last: Machine }))
      .check(Schema.isMinLength(1), Schema.isMaxLength(machineMax))
  })),
  /**
   * Its NATS server, or several. Its own processes connect to `url`; the NATS servers of other datacenters connect to
   * `leafUrl` as leaf nodes.
   */
  nats: Schema.optionalKey(
    Schema.Struct({
      url: addresses(/^(nats|tls):\/\/[^/?#\s@]+$/),
      leafUrl: addresses(/^(nats-leaf|tls):\/\/[^/?#\s@]+$/)
    })
  ),
  /** Its fronts, for requests from the fronts of other datacenters. Any of them can answer any request. */
  fronts: Schema.optionalKey(
    Schema.Array(address(/^https?:\/\/[^/?#\s@]+$/)).check(Schema.isMinLength(1), Schema.isMaxLength(addressesMax))
  ),
  /**
   * Start of the URLs of its pictures: its MEDIA_BASE_URL. If left out, other datacenters fetch its pictures through
   * its fronts.
   */
  media: Schema.optionalKey(address(/^https?:\/\/[^?#\s@]+$/)),
  /**
   * Its username slots, as ranges with inclusive ends. Set them for all datacenters or for none. If none has them, they
   * are split evenly.
   */
  slots: Schema.optionalKey(
    Schema.Array(Schema.Struct({ first: Slot, last: Slot })).check(Schema.isMaxLength(UsernameSlots.slotCount))
  )
})
export type Datacenter = typeof Datacenter.Type

/**
 * Databases and messages store a datacenter's position in this list. So never reorder the list, and add new datacenters
 * at the end.
 */
export const Topology = Schema.Struct({
  datacenters: Schema.Array(Datacenter).check(Schema.isMinLength(1), Schema.isMaxLength(datacentersMax))
})
export type Topology = typeof Topology.Type

export class TopologyError extends Schema.TaggedError<TopologyError>()("TopologyError", { reason: Schema.String }) {}

const machineConflict = (topology: Topology): string | undefined => {
  const names = new Set<string>()
  const sorted = [...topology.datacenters].sort((a, b) => a.machines.first - b.machines.first)
  for (const [i, { machines, name }] of sorted.entries()) {
    if (names.has(name)) return `the datacenter ${name} is in the list twice`
    names.add(name)
    if (machines.first > machines.last) return `the first machine of ${name} is above its last`
    const next = sorted[i + 1]
    if (next !== undefined && next.machines.first <= machines.last) return `${name} and ${next.name} share machines`
  }
  return undefined
}

const formerConflict = ({ datacenters }: Topology): string | undefined => {
  const sorted = datacenters.flatMap(({ formerMachines, name }) => formerMachines ? [{ ...formerMachines, name }] : [])
    .sort((a, b) => a.first - b.first)
  for (const [i, { first, last, name }] of sorted.entries()) {
    if (first > last) return `the first former machine of ${name} is above its last`
    const next = sorted[i + 1]
    if (next !== undefined && next.first <= last) return `${name} and ${next.name} share former machines`
  }
  return undefined
}

const splitConflict = ({ datacenters }: Topology): string | undefined => {
  const owners = new Array<string | undefined>(machineMax + 1)
  for (const [i, { machines, name, site, splitFrom }] of datacenters.entries()) {
    owners.fill(name, machines.first, machines.last + 1)
    if (splitFrom === undefined) continue
    const origin = datacenters.slice(0, i).find((one) => one.name === splitFrom.name)
    if (site === undefined || origin?.site !== site) return `${name} must be split from an earlier cell of its site`
    if (machines.last - machines.first >= processMachinesMax) {
      return `${name} comes from a split, so its "machines" can have at most ${processMachinesMax} numbers`
    }
    for (const { first, last } of splitFrom.machines) {
      if (first > last || Array.from(owners.slice(first, last + 1)).some((owner) => owner !== origin.name)) {
        return `${name} cannot take over the machines ${first} to ${last}, since ${origin.name} does not have them`
      }
      owners.fill(name, first, last + 1)
    }
  }
  return undefined
}

const slotConflict = ({ datacenters }: Topology): string | undefined => {
  const given = datacenters.map(({ slots }) => slots)
  const without = datacenters.find(({ slots }) => slots === undefined)
  if (without !== undefined && given.some((slots) => slots !== undefined)) {
    return `${without.name} has no "slots" and others have: give them to all datacenters or to none`
  }
  return UsernameSlots.problem(given)
}

/** Several datacenters need addresses. A single one needs none. */
const addressConflict = ({ datacenters }: Topology): string | undefined => {
  if (datacenters.length === 1) return undefined
  for (const { fronts, name, nats } of datacenters) {
    if (nats === undefined) return `${name} needs "nats" with "url" and "leafUrl", since it is not the only datacenter`
    if (fronts === undefined) return `${name} needs "fronts", since it is not the only datacenter`
  }
  const leafUrls = datacenters.map(({ nats }) => nats?.leafUrl)
  const shared = leafUrls.find((leafUrl, i) => leafUrls.indexOf(leafUrl) !== i)
  return shared === undefined ? undefined : `two datacenters have the leaf address ${shared}`
}

/** Checks the datacenters against each other. Returns what is wrong, or undefined. */
export const conflict = (topology: Topology): string | undefined =>
  machineConflict(topology) ?? formerConflict(topology) ?? splitConflict(topology) ?? slotConflict(topology) ??
    addressConflict(topology)

const format = {
  setting: "TOPOLOGY",
  schema: Topology,
  keys: [...Object.keys(Topology.fields), ...Object.keys(Datacenter.fields), "first", "last", "until", "url", "leafUrl"]
}

const checked = (decoding: Effect.Effect<Topology, string>): Effect.Effect<Topology, TopologyError> =>
  decoding.pipe(
    Effect.mapError((reason) => new TopologyError({ reason })),
    Effect.filterOrFail(
      (topology) => conflict(topology) === undefined,
      (topology) => new TopologyError({ reason: conflict(topology)! })
    )
  )

/** Reads and checks the text of a topology file. */
export const parse = (text: string): Effect.Effect<Topology, TopologyError> => checked(JsonFile.decode(format, text))

const included = fileURLToPath(new URL("../datacenters", import.meta.url))

/** Every process without `TOPOLOGY` reads our own file, and need not load the decoders and the parser for other files. */
const loadDefault: Effect.Effect<Topology, TopologyError> = checked(
  Effect.promise(() => readFile(join(included, "single.json"), "utf8")).pipe(
    Effect.flatMap(Schema.decodeEffect(Schema.fromJsonString(Topology))),
    Effect.mapError(({ message }) => message)
  )
)

/** Reads a topology from an absolute path, or from `config/datacenters/<name>.json`. */
export const load = (nameOrPath: string): Effect.Effect<Topology, TopologyError> =>
  nameOrPath === "single" ?
    loadDefault :
    TextFile.read(isAbsolute(nameOrPath) ? nameOrPath : join(included, `${nameOrPath}.json`)).pipe(
      Effect.mapError((reason) => new TopologyError({ reason })),
      Effect.flatMap(parse)
    )
