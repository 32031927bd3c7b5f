/** Makes local datacenters the cells of a site: one address for all, and ways to add one (docs/operations/cells.md). */
import * as Topology from "@rookery/config/Topology"
import * as CellStore from "@rookery/datacenters/site/CellStore"
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import * as Client from "@rookery/store/db/Client"
import { Effect, Fiber, Redacted, Schedule } from "effect"
import { existsSync } from "node:fs"
import * as LinkFlow from "../servers/LinkFlow.ts"
import * as LinkProxy from "../servers/LinkProxy.ts"
import * as LocalDatacenter from "./LocalDatacenter.ts"
import * as LocalSplit from "./LocalSplit.ts"

type Step = Effect.Effect<LocalDatacenter.LocalDatacenter, LocalDatacenter.StartError>

export interface LocalSite {
  /** Leads to any front of any cell. */
  readonly url: string
  /** The first half of `add`: starts the next cell, and restarts the NATS servers of the others with its users. */
  readonly link: (members: LocalDatacenter.Members) => Step
  /** Adds a cell as an operator does, while the others run. Ends when it takes accounts. */
  readonly add: (members: LocalDatacenter.Members) => Step
  /** Splits a running cell as an operator does, and starts both halves. Returns the new one. */
  readonly split: (name: string) => Step
}

/**
 * Returns the entries of all cells that there can be, and how many of them exist. A site that has run before keeps its
 * cells, with their username slots and machine numbers.
 */
export const plan = Effect.fnUntraced(
  function*(earlierFile: string, site: string, all: ReadonlyArray<Topology.Datacenter>, wanted: number) {
    const earlier = existsSync(earlierFile) ? (yield* Effect.orDie(Topology.load(earlierFile))).datacenters : undefined
    const slots = UsernameSlots.rangesOf(earlier?.map((one) => one.slots) ?? Array.from({ length: wanted }))
    const planned = all.map((one, i): Topology.Datacenter => ({ ...one, ...earlier?.[i], site, slots: slots[i] ?? [] }))
    return { planned, count: Math.max(wanted, slots.length) }
  }
)

interface Parts {
  readonly shared: LocalDatacenter.SharedParts
  readonly planned: ReadonlyArray<Topology.Datacenter>
  /** The lists from which topologies and the configurations of NATS are written. */
  readonly entries: Array<Topology.Datacenter>
  readonly linked: Array<string>
  /** Receives the lines of a split. */
  readonly onLine?: ((datacenter: string, member: string, line: string) => void) | undefined
}

const openSeconds = 120

const awaitOpen = (cell: LocalDatacenter.LocalDatacenter) =>
  Effect.flatMap(CellStore.make, (store) =>
    store.takesAccounts().pipe(
      Effect.filterOrFail((takes) => takes !== null),
      Effect.retry(Schedule.upTo(Schedule.spaced(250), { duration: openSeconds * 1_000 }))
    )).pipe(
      Effect.provide(
        Client.layer({
          url: Redacted.make(cell.cluster()!.postgresUrl),
          maxConnections: 1,
          applicationName: "rookery cluster"
        })
      ),
      Effect.mapError((cause) =>
        new Error(`${cell.name} has not caught up within ${openSeconds} s; its runner logs what it waits for`, {
          cause
        })
      )
    )

/** The address works until the scope ends. */
export const make = Effect.fnUntraced(function*({ entries, linked, onLine, planned, shared }: Parts) {
  const cellOf = (name: string) => shared.all.get(name)!
  /** A cell that is linked, but that the processes of the others do not know yet. */
  let joining: string | undefined
  const serving = [...linked]
  const target = () => {
    const fronts = serving.flatMap((name) => LocalDatacenter.anyFront(shared, name) ?? [])
    return fronts[Math.floor(Math.random() * fronts.length)]
  }
  const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  const { port } = yield* LinkProxy.start({ target, conditions })

  const prepareAll = Effect.suspend(() => Effect.forEach(linked, (name) => cellOf(name).prepare, { discard: true }))
  /** Restarts the NATS servers with the users of the next cell. */
  const linkNext = Effect.gen(function*() {
    const next = planned[linked.length]
    if (next === undefined) return yield* Effect.fail(new Error(`a local site has at most ${planned.length} cells`))
    linked.push(next.name)
    for (const name of linked.slice(0, -1)) yield* Effect.andThen(cellOf(name).stopNats, cellOf(name).startNats)
    return next
  })
  const link = Effect.fnUntraced(function*(members: LocalDatacenter.Members) {
    if (joining === undefined) {
      const next = yield* linkNext
      entries.push(next)
      joining = next.name
      yield* cellOf(joining).prepare
    }
    yield* cellOf(joining).start(members)
    return cellOf(joining)
  })
  const add = Effect.fnUntraced(function*(members: LocalDatacenter.Members) {
    const cell = yield* link(members)
    yield* prepareAll
    yield* awaitOpen(cell)
    serving.push(cell.name)
    joining = undefined
    return cell
  })
  const split = Effect.fnUntraced(function*(name: string) {
    if (joining !== undefined) return yield* Effect.fail(new Error(`${joining} is still joining the site`))
    const stopped = linked.find((one) => cellOf(one).cluster() === undefined)
    if (stopped !== undefined) {
      return yield* Effect.fail(new Error(`${stopped} is stopped, but a split needs all cells`))
    }
    const [from, to] = [cellOf(name), cellOf((yield* linkNext).name)]
    const members = from.members()
    yield* prepareAll
    const error = yield* LocalSplit.run({
      shared,
      from,
      to,
      handOut: (entry) => Effect.andThen(Effect.sync(() => entries.push(entry)), prepareAll),
      onLine: (line) => onLine?.(name, "split", line)
    })
    yield* from.stop
    yield* Effect.forEach(error === undefined ? [from, to] : [from], (half) => half.start(members), { concurrency: 2 })
    if (error !== undefined) {
      linked.pop()
      return yield* Effect.fail(error)
    }
    serving.push(to.name)
    return to
  })
  // A split that is interrupted would leave the cell sealed. Its own steps must still be able to end each other.
  const whole = (step: Step): Step => Effect.uninterruptible(Effect.flatMap(Effect.forkDetach(step), Fiber.join))
  const site: LocalSite = { url: `http://127.0.0.1:${port}`, link, add, split: (name) => whole(split(name)) }
  return site
})
