/**
 * Finds outbox rows that no runner processes, and sends each to the actor that should. It also renews the claims of
 * long fan-outs, with their progress.
 *
 * Rows are processed on the runner that holds their owner's shard. When a runner gains a shard, it releases the claims
 * of the previous runner. Other claims expire.
 */
import { Bus } from "@rookery/bus/Bus"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { outboxOldestSeconds, outboxRows, outboxSwept } from "@rookery/observe/Metrics"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { type OutboxRow, OutboxStore } from "@rookery/store/outbox/OutboxStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Clock, Effect, Latch } from "effect"
import { ShardId, Sharding } from "effect/cluster"
import * as Invalidations from "../Invalidations.ts"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"
import * as BacklogPace from "./BacklogPace.ts"
import type { OutboxClaims } from "./OutboxClaims.ts"

type Needs = OutboxClaims & NotificationDelivery.Needs

/** Maximum urgent rows that one runner has sent to actors and that are not finished. */
const dispatchedMax = 512

/** Tasks for the UserTimeline actor. The Author actor gets the others. */
const readerTasks: ReadonlySet<OutboxRow["task"]["_tag"]> = new Set(["Edge", "Relation", "Unlocked"])

const leaveForLater = (error: unknown): Effect.Effect<void> =>
  Effect.logDebug("an outbox row is left for another try", error)

/** The post that the row deletes, if it can have reposts. */
const deletedBy = ({ task }: OutboxRow): PostId | undefined =>
  task._tag === "Removed" && task.repostOf === null ? task.postId : undefined

const dispatch = (runner: Needs, bus: Bus["Service"], row: OutboxRow): Effect.Effect<unknown, unknown> => {
  if (row.task._tag === "Notify") return NotificationDelivery.deliver(runner, [row])
  if (row.task._tag === "NotifyMany") {
    return NotificationDelivery.deliverMany(runner, row.id, row.task.notifications, row.progress)
  }
  if (row.task._tag === "Account") return invalidateAccount(runner, bus, row, row.task)
  const resumed = readerTasks.has(row.task._tag)
    ? runner.actors.userTimeline(String(row.owner)).ResumeEdge({ outboxId: row.id })
    : runner.actors.author(String(row.owner)).Resume({ outboxId: row.id })
  return Effect.timeout(resumed, runner.settings.claimMillis)
}

type AccountTask = Extract<OutboxRow["task"], { readonly _tag: "Account" }>

/** Tells the fronts what changed with an account. The process that changed it may have died, or have no bus. */
const invalidateAccount = (
  runner: Needs,
  bus: Bus["Service"],
  { id, owner }: OutboxRow,
  { accounts = [], posts }: AccountTask
) =>
  Invalidations.accountsChanged(bus, [owner, ...accounts]).pipe(
    Effect.andThen(posts === undefined ? Effect.void : Invalidations.postsChanged(bus, posts)),
    Effect.andThen(runner.finishOutboxRow(id))
  )

/** Returns the work for each of the rows that were claimed together. */
const workFor = Effect.fnUntraced(function*(runner: Needs, bus: Bus["Service"], rows: ReadonlyArray<OutboxRow>) {
  outboxSwept.value += rows.length
  // One call serves all deletions of the claim. Other rows do not wait for it.
  const deletions = yield* Effect.cached(
    (yield* OutboxStore).finishDeletions(rows.flatMap((row) => deletedBy(row) ?? []))
  )
  return rows.map((row) =>
    (deletedBy(row) === undefined ? Effect.void : deletions).pipe(
      Effect.andThen(dispatch(runner, bus, row)),
      Effect.catch(leaveForLater)
    )
  )
})

/**
 * Claims urgent rows and sends them to actors in parallel, so that a stuck row does not delay others. It claims only as
 * many rows as it may send.
 */
const makeSweep = (runner: Needs, bus: Bus["Service"]) => {
  let dispatched = 0
  let isFull = false
  const release = Effect.sync(() => {
    dispatched--
    // More rows are waiting in the outbox. Claim them now, not at the next sweep.
    if (isFull && dispatched <= dispatchedMax / 2) {
      isFull = false
      wake(runner)
    }
  })
  const claimOnce = Effect.gen(function*() {
    const free = dispatchedMax - dispatched
    if (free === 0) return false
    const rows = yield* (yield* OutboxStore).claimUrgent(free, runner.settings.claimMillis)
    dispatched += rows.length
    for (const work of yield* workFor(runner, bus, rows)) runner.runFork(Effect.ensuring(work, release))
    isFull = rows.length === free
    return isFull
  })
  return Effect.asVoid(Effect.repeat(claimOnce, { while: (mayBeMore) => mayBeMore }))
}

/** Begins the next slice of the backlog, if its pause is over. The sweep goes on meanwhile. */
const makeBacklogSweep = (runner: Needs, bus: Bus["Service"]) => {
  const pace = BacklogPace.make()
  let dueAt = 0
  const resume = Effect.sync(() => {
    dueAt = 0
    wake(runner)
  })
  return Effect.gen(function*() {
    const now = Number(yield* Clock.monotonicTimeNanos) / 1e6
    if (now < dueAt) return
    const rows = yield* (yield* OutboxStore).claimBacklog(pace.size(), runner.settings.claimMillis)
    // Each post in a group wakes the sweep, and should not pay for this statement.
    dueAt = rows.length === 0 ? now + runner.settings.sweepMillis / 2 : Infinity
    if (rows.length === 0) return
    const finished = yield* Latch.make()
    const slice = Effect.all(yield* workFor(runner, bus, rows), { concurrency: "unbounded", discard: true })
    runner.runFork(Effect.ensuring(slice, finished.open))
    runner.runFork(Effect.ensuring(pace.after(rows.length, finished.await), resume))
  })
}

/** Returns the shards that this runner gained since the last call. */
const makeGained = ({ directory: { shardCount } }: Needs, sharding: Sharding.Sharding["Service"]) => {
  let previous = new Set<number>()
  return (): ReadonlyArray<number> => {
    const current = new Set<number>()
    for (let shard = 1; shard <= shardCount; shard++) {
      if (sharding.hasShardId(ShardId.make(ShardDirectory.group, shard))) current.add(shard)
    }
    const gained = [...current].filter((shard) => !previous.has(shard))
    previous = current
    return gained
  }
}

/**
 * Releases the claims on rows of gained shards. If this runner already processes such a row, the next claim notices it
 * and does nothing. Rows that this runner has finished are deleted first, or they would be processed again.
 */
const makeTakeover = (runner: Needs, sharding: Sharding.Sharding["Service"]) => {
  const gained = makeGained(runner, sharding)
  let pending: ReadonlyArray<number> = []
  return Effect.gen(function*() {
    pending = [...pending, ...gained()]
    if (pending.length === 0) return
    yield* runner.deleteFinishedOutboxRows
    yield* (yield* OutboxStore).releaseClaims(pending)
    pending = []
    wake(runner)
  })
}

/** Maximum claims that the store renews in one write. */
const renewedMax = 512

const keepClaims = (runner: Needs) =>
  Effect.gen(function*() {
    const outbox = yield* OutboxStore
    const rows = Array.from(runner.driving, ([id, progress]) => ({ id, progress }))
    for (let at = 0; at < rows.length; at += renewedMax) {
      yield* outbox.saveProgress(rows.slice(at, at + renewedMax), runner.settings.claimMillis)
    }
  })

const measureMillis = 5_000

const measure = Effect.gen(function*() {
  const backlog = yield* (yield* OutboxStore).backlog
  outboxRows.value = backlog.rows
  outboxOldestSeconds.value = backlog.oldestMillis / 1_000
  return backlog.rows > 0 ? Jobs.after(measureMillis) : undefined
})

/** Starts a sweep now. Call it after writing outbox rows that no runner processes yet. */
export const wake = (runner: Pick<OutboxClaims, "outboxDue">): void => {
  runner.outboxDue.openUnsafe()
}

export const start = (runner: Needs) =>
  Effect.gen(function*() {
    const bus = yield* Bus
    const sweep = Effect.andThen(makeSweep(runner, bus), makeBacklogSweep(runner, bus))
    const takeOver = makeTakeover(runner, yield* Sharding.Sharding)
    const { claimMillis, sweepMillis } = runner.settings
    yield* Jobs.start(
      {
        name: "outbox-sweep",
        everyMillis: sweepMillis,
        when: PendingWork.dueIn("outbox", "claimed_until"),
        isDelayed: true,
        due: runner.outboxDue,
        failure: "the outbox sweep failed; retrying"
      },
      sweep
    )
    yield* Jobs.start(
      {
        name: "outbox-takeover",
        everyMillis: sweepMillis,
        isDelayed: true,
        failure: "taking over outbox rows failed; retrying"
      },
      takeOver
    )
    yield* Jobs.start(
      {
        name: "outbox-claims",
        everyMillis: Math.floor(claimMillis / 3),
        failure: "renewing outbox claims failed; retrying"
      },
      keepClaims(runner)
    )
    yield* Jobs.start(
      {
        name: "outbox-backlog",
        everyMillis: measureMillis,
        when: PendingWork.outboxRows,
        failure: "measuring the outbox failed; retrying"
      },
      measure
    )
  })
