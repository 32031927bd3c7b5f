/**
 * Decides when background work happens. Replication stands still between two calls of `settle`, so a read right after a
 * write meets the worst case in every run, and not only on a busy machine.
 */
import { vi } from "@effect/vitest"
import * as Jobs from "@rookery/observe/Jobs"
import * as JobStates from "@rookery/observe/JobStates"
import type { Condition } from "@rookery/observe/WorkCheck"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import { setTimeout } from "node:timers/promises"

const anyRow = (table: string): Condition => ({ sql: `EXISTS (SELECT FROM ${table})` })

/** `settle` runs these jobs while any database shows their condition. */
const settling: ReadonlyArray<readonly [Condition, ...Array<string>]> = [
  [PendingWork.outboxRows, "outbox-sweep"],
  [anyRow("gossip_marks, gossip_datacenters"), "gossip-counters"],
  [anyRow("gossip_outbox"), "gossip-send"],
  [PendingWork.replicatedTables, "replicated-tables", "watched-tables", "announcements"],
  [PendingWork.instanceSettings, "settings-exchange", "settings-reload"],
  [PendingWork.backfills, "remote-backfill"],
  [PendingWork.sanctions, "sanctions"],
  [PendingWork.accountBatches, "account-batches"],
  [PendingWork.newcomerReviews, "newcomer-reviews"],
  [PendingWork.accountRemovals, "account-removals"],
  [PendingWork.pastLimits, "past-limits"],
  [PendingWork.inviterFollows, "inviter-follows"],
  [PendingWork.groupJoins, "group-joins"],
  [anyRow("mails"), "mail"],
  [anyRow("link_jobs"), "link-previews"],
  [anyRow("push_messages"), "push"],
  [PendingWork.webhookDeliveries, "webhooks"]
]

/** The story runs these itself. */
const periodic = [
  "remote-search-text",
  "search-index",
  "trends",
  "graph-job",
  "view-counts",
  "poll-endings",
  "keyword-flags",
  "remote-account-ranks",
  "split-sweep"
] as const
export type Periodic = typeof periodic[number]

/** Repair would hide what replication forgets. The others would only cost time. */
const never = [
  "repair-recent",
  "repair-hourly",
  "repair-older",
  "repair-all",
  "remote-expiry",
  "gossip-tombstones",
  "home-check",
  "cache-audit"
]

/** The change log is read only when all has settled, so that it cannot stand in for a missing message. */
const held = new Set(["change-log", ...settling.flatMap(([, ...jobs]) => jobs), ...periodic, ...never])

const kindOf = (name: string) => name.split(":")[0]!

export const patience = { timeout: 30_000, interval: 2 }

const running = (kind: string) => JobStates.running().filter(({ name }) => kindOf(name) === kind)

export const started = (kind: string, count: number) => vi.waitUntil(() => running(kind).length === count, patience)

/** Provide `aroundRounds` to the servers. Their jobs then wait for `run`. */
export const holdJobs = () => {
  const waiting = new Set<{ readonly kind: string; readonly begin: () => Promise<void> }>()
  const aroundRounds: typeof Jobs.AroundRounds.Service = (name, round) => {
    if (!held.has(kindOf(name))) return round
    const turn = Effect.callback<() => void>((resume) => {
      const begin = () => new Promise<void>((end) => resume(Effect.succeed(end)))
      const job = { kind: kindOf(name), begin }
      waiting.add(job)
      return Effect.sync(() => void waiting.delete(job))
    })
    const rounds = Effect.repeat(round, { while: (next) => next instanceof Jobs.Pause && next.millis === 0 })
    return Effect.as(Effect.flatMap(Jobs.idle(turn), (end) => Effect.ensuring(rounds, Effect.sync(end))), Jobs.after(0))
  }
  /** Lets all jobs of this kind do their work, in all cells. */
  const run = async (kind: string) => {
    const ready = () => [...waiting].filter((job) => job.kind === kind)
    const all = running(kind)
    for (const { due } of all) due.openUnsafe()
    await vi.waitUntil(() => ready().length === all.length, patience)
    await Promise.all(ready().map((job) => (waiting.delete(job), job.begin())))
  }
  return { aroundRounds, run }
}

/** Some requests wait for replication, so that the next read shows them. Others seldom take this long. */
const linkMillis = 100

/** Sends changes to other cells if the request is slow. */
export const replicateDuring = async <A>(run: (kind: string) => Promise<void>, request: Promise<A>): Promise<A> => {
  const ended = request.then(() => true, () => true)
  while (!await Promise.race([ended, setTimeout(linkMillis, false)])) await run("gossip-send")
  return request
}

/**
 * Caches read `performance.now()`. Until the scope closes, it almost stands still, so that nothing expires between a
 * write and the next read. Returns a function that moves it forward.
 */
export const holdCacheClock = Effect.acquireRelease(
  Effect.sync(() => {
    const real = performance.now.bind(performance)
    const start = real()
    let skipped = 0
    performance.now = () => start + skipped + (real() - start) / 1_000
    return (millis: number) => void (skipped += millis)
  }),
  () => Effect.sync(() => Reflect.deleteProperty(performance, "now"))
)

/** The counters of a remote account beside a post can be this old. */
const countersMillis = 31_000

interface Parts {
  readonly run: (kind: string) => Promise<void>
  readonly skip: (millis: number) => void
  /** Returns the first row of a query from each database. */
  readonly query: (sql: string) => Promise<ReadonlyArray<ReadonlyArray<unknown>>>
  readonly hasMessagesUnderWay: () => boolean
}

/** Returns a function that waits until all that follows from earlier requests has happened everywhere. */
export const makeSettle = ({ hasMessagesUnderWay, query, run, skip }: Parts) => {
  const conditions = `SELECT ${settling.map(([{ sql }]) => `(${sql})::text`).join()}`
  const versions: Array<string> = []
  const work = async () => {
    const wasQuiet = !hasMessagesUnderWay()
    const rows = await query(conditions)
    const due = settling.flatMap(([{ isVersion }, ...jobs], i) => {
      const [before, now] = [versions[i], versions[i] = rows.map((row) => row[i]).join()]
      return (isVersion ? now !== before : now.includes("true")) ? jobs : []
    })
    for (const job of due) await run(job)
    return wasQuiet && !hasMessagesUnderWay() ? due : [...due, "links"]
  }
  return async () => {
    const deadline = Date.now() + patience.timeout
    for (let round = 0, left = await work(); left.length > 0; round++, left = await work()) {
      if (Date.now() > deadline) throw new Error(`this work does not end: ${left.join(", ")}`)
      if (round > 3) await setTimeout(2 * round)
    }
    skip(countersMillis)
    await run("change-log")
  }
}
