/**
 * Copies the tables of restrictions from another datacenter, and puts them in force: in Postgres and in the caches of
 * the fronts. Fronts do this as well as runners, so that a read needs no runner of its own datacenter.
 */
import * as Barrier from "@rookery/bus/Barrier"
import { Bus } from "@rookery/bus/Bus"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Invalidations from "@rookery/entities/Invalidations"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { Array as Arrays, Effect, Schedule, Semaphore } from "effect"
import { ask, isLinkDown } from "../links/DatacenterCalls.ts"
import * as Positions from "../messages/Positions.ts"
import * as TableRequests from "../messages/requests/TableRequests.ts"
import type { Settings } from "../postgres/Settings.ts"
import * as TableRows from "../tables/TableRows.ts"
import { type Linked, nameOf } from "../Topology.ts"
import * as AccessChanges from "./AccessChanges.ts"
import * as PositionStore from "./PositionStore.ts"
import { NotCaughtUp, type Restrictions, unreachable } from "./Restrictions.ts"

/** How long a reader waits for a catch-up, and how long readers do not try again after a failure. Milliseconds. */
const readerMillis = 1_000

/** An empty page is not the last one while the sender commits a change of that table. So many in a row are a failure. */
const emptyPagesMax = 10

const invalidationIdsMax = 500

/** The time within which fronts drop what the change log names (I6), in milliseconds. */
const changeLogMillis = 3_000

/** The wait for the outbox stays well below `readerMillis`. Each check reads the whole table. */
const outboxChecks = Schedule.spaced(30).pipe(Schedule.upTo({ duration: 300 }))

/** The way in which the fronts of this datacenter learn of new restrictions. */
interface Fronts {
  readonly invalidate: (changed: TableRows.ChangedKeys) => Effect.Effect<void>
  /** Ends when a post that is applied later cannot overtake the changes so far. */
  readonly confirm: Effect.Effect<void>
}

/** If the bus does not answer, the fronts learn from the change log. */
const overBus = (bus: Bus["Service"]): Fronts => ({
  invalidate: Effect.fnUntraced(function*({ accountsChanged, relationsChanged }) {
    const inParts = (ids: ReadonlyArray<AccountId>) => Arrays.chunksOf([...new Set(ids)], invalidationIdsMax)
    for (const ids of inParts(accountsChanged)) yield* Invalidations.accountsChanged(bus, ids)
    for (const ids of inParts(relationsChanged)) yield* Invalidations.relationsChanged(bus, ids)
  }),
  confirm: Effect.flatMap(Barrier.shared(bus), (isPassed) => isPassed ? Effect.void : Effect.sleep(changeLogMillis))
})

interface Parts {
  readonly topology: Linked
  readonly fronts: Fronts
  /** Tells a runner that the outbox has new rows. Other processes leave those to the check for work. */
  readonly wake: (() => void) | undefined
  readonly rows: TableRows.TableRows
  readonly positions: PositionStore.PositionStore
  readonly access: AccessChanges.AccessChanges
}

/** Does for a copied page what its triggers cannot do. The work in Postgres also covers earlier pages. */
const enforce = Effect.fnUntraced(
  function*({ access, fronts, wake }: Parts, table: string, changed: TableRows.ChangedKeys) {
    const reviewed = table === "sanctions" ? yield* access.reviewFollowsOfLimited : []
    yield* fronts.invalidate({ ...changed, relationsChanged: [...changed.relationsChanged, ...reviewed] })
    if (table !== "access_changes") return
    for (let count = AccessChanges.rowsMax; count === AccessChanges.rowsMax;) {
      const applied = yield* access.applyNext
      count = applied.ids.length
      if (count === 0) return
      wake?.()
      yield* fronts.invalidate(applied)
      // The outbox tells the actors of a new member. Until then, their stream would miss the group's next post.
      if (wake !== undefined && applied.admitted.length > 0) {
        yield* Effect.repeat(access.areAnnounced(applied.admitted), {
          until: (are): boolean => are,
          schedule: outboxChecks
        })
      }
      yield* access.finish(applied.ids)
    }
  }
)

const noAnswer = ({ datacenter, reason }: { readonly datacenter: string; readonly reason: string }): NotCaughtUp =>
  new NotCaughtUp({ obstacle: unreachable, message: `${datacenter} does not send its restrictions (${reason})` })

const make = (parts: Parts): Restrictions => {
  const { positions, rows, topology } = parts
  const locks = new Map<number, Semaphore.Semaphore>()
  const lockOf = (origin: number): Semaphore.Semaphore =>
    locks.get(origin) ?? locks.set(origin, Semaphore.makeUnsafe(1)).get(origin)!
  /** When a reader's catch-up with each origin last failed, by `performance.now()`. */
  const failedAt = new Map<number, number>()

  const notCopied = (origin: number, table: string, reason: string): NotCaughtUp =>
    new NotCaughtUp({
      obstacle: table,
      message: `${table} cannot be copied from ${nameOf(topology, origin)}: ${reason}`
    })

  const copyPage: Restrictions["copyPage"] = Effect.fnUntraced(function*(origin, { name, position: after }) {
    const { restrictions: theirs, versions } = yield* Effect.mapError(
      ask(topology, origin, TableRequests.changes, { table: name, after }),
      (error) => isLinkDown(error) ? noAnswer(error) : notCopied(origin, name, error.reason)
    )
    if (theirs !== undefined && TableRequests.notifying.includes(name)) yield* catchUp(origin, theirs)
    const changed = yield* rows.apply(origin, name, versions)
    const position = versions.at(-1)?.position ?? after
    if (!Positions.tables.includes(name)) return { position, isLast: versions.length === 0 }
    yield* enforce(parts, name, changed)
    if (theirs === undefined) return yield* notCopied(origin, name, "its page does not say where the table ends")
    const end = Positions.at(theirs, name)
    const isLast = BigInt(position) >= end
    if (isLast) yield* Effect.andThen(parts.fronts.confirm, positions.saveComplete(origin, name, end))
    return { position, isLast }
  })

  /** Copies up to the last page, which is newer than any named position, even if a restore has taken the sender's positions back. */
  const copyTable = Effect.fnUntraced(function*(origin: number, name: string, from: string) {
    for (let position = from, emptyPages = 0; emptyPages < emptyPagesMax;) {
      const page = yield* Effect.catchTag(
        copyPage(origin, { name, position }),
        "StoreError",
        (error) => Effect.fail(notCopied(origin, name, reasonOf(error)))
      )
      if (page.isLast) return
      emptyPages = page.position === position ? emptyPages + 1 : 0
      position = page.position
    }
    return yield* notCopied(origin, name, "its last change has no position yet")
  })

  const behind = (origin: number, wanted: Positions.Positions) =>
    Effect.map(positions.completeTo(origin), (complete) => Positions.behind(complete, wanted))

  /** A table that fails does not hold up the others. */
  const copyTables = Effect.fnUntraced(function*(origin: number, wanted: Positions.Positions) {
    const names = yield* behind(origin, wanted)
    if (names.length === 0) return
    const cursors = new Map((yield* rows.cursors(origin)).map(({ name, position }) => [name, position]))
    const results = yield* Effect.forEach(
      names,
      (name) => Effect.exit(copyTable(origin, name, cursors.get(name)!))
    )
    yield* Effect.all(results, { discard: true })
  })

  const presentPositions = (origin: number): Effect.Effect<Positions.Positions, NotCaughtUp> =>
    Effect.mapBoth(ask(topology, origin, TableRequests.positions, {}), {
      onFailure: noAnswer,
      onSuccess: (heartbeat) => heartbeat.positions
    })

  const catchUp: Restrictions["catchUp"] = Effect.fnUntraced(function*(origin, named) {
    const wanted = named ?? (yield* presentPositions(origin))
    if ((yield* behind(origin, wanted)).length > 0) yield* lockOf(origin).withPermit(copyTables(origin, wanted))
  })

  const tryCatchUp: Restrictions["tryCatchUp"] = (origin, wanted) =>
    Effect.suspend(() => {
      const isPaused = performance.now() - (failedAt.get(origin) ?? -Infinity) < readerMillis
      if (isPaused) {
        return wanted ? Effect.map(behind(origin, wanted), ({ length }) => length === 0) : Effect.succeed(false)
      }
      return catchUp(origin, wanted).pipe(
        Effect.timeout(readerMillis),
        Effect.tapError(() => Effect.sync(() => failedAt.set(origin, performance.now()))),
        Effect.as(true)
      )
    }).pipe(Effect.catch((error) => Effect.as(Effect.logDebug("a private post waits for restrictions", error), false)))

  return {
    own: positions.present,
    completeTo: positions.completeTo,
    catchUp,
    tryCatchUp,
    copyPage
  }
}

const addWith = Effect.fnUntraced(
  function*<T extends Linked>(topology: T, fronts: Fronts, shardOf: Settings["shardOf"], wake?: () => void) {
    const restrictions = topology.restrictions ?? make({
      topology,
      fronts,
      wake,
      rows: yield* TableRows.make,
      positions: yield* PositionStore.make,
      access: yield* AccessChanges.make({ datacenters: topology.datacenters, shardOf })
    })
    return { ...topology, restrictions }
  }
)

/** Returns the topology with its `restrictions`, which all parts of a process share. */
export const addTo = Effect.fnUntraced(function*<T extends Linked>(topology: T, wake?: Parts["wake"]) {
  return yield* addWith(topology, overBus(yield* Bus), yield* ShardDirectory.makeShardOf, wake)
})

/** The same for a command, which has no bus. Fronts that are running learn of its changes from the change log. */
export const addForCommand = <T extends Linked>(
  topology: T,
  shardOf: Settings["shardOf"],
  fronts: "running" | "stopped"
) => {
  const confirm = fronts === "running" ? Effect.sleep(changeLogMillis) : Effect.void
  return addWith(topology, { invalidate: () => Effect.void, confirm }, shardOf)
}
