/**
 * Schedules the comparisons with each other datacenter. Records of the last day are compared often, the newest most
 * often. A full scan runs through all records and never ends.
 *
 * After a link was down, the full scan runs fast for one round, since messages may have been lost. It does so too when
 * another runner takes over, since the progress of the last one is not stored, and after an upgrade. The fast round leaves out the kinds of
 * records that one digest shows to be the same, so on a small server it ends after its first step.
 */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { leadMillis } from "@rookery/store/internal/ids/IdSource"
import { Clock, Effect, Semaphore } from "effect"
import { LinkDown } from "../links/DatacenterLinks.ts"
import { forEachOther, nameOf, others } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import { buckets, type GossipKind, gossipKinds, type GossipRange } from "./GossipStore.ts"
import * as MissedPosts from "./MissedPosts.ts"
import * as Repair from "./Repair.ts"

const hour = 3_600_000
const day = 24 * hour

const byId: ReadonlyArray<GossipKind> = [
  "posts",
  "direct",
  "accounts",
  "counts",
  "accountCounts",
  "polls",
  "references"
]
const byBucket: ReadonlyArray<GossipKind> = ["follows", "answers", "blocks", "likes"]

const bucketParts = 64n

/** Margin for clock differences, and for tombstones that one datacenter deletes before the other. */
const tombstoneMarginMillis = day

/** The ranges of records that can be compared with `origin` at `time`, while new ids are ahead of it by `lead`. */
const rangesAt = ({ datacenters: { own }, settings }: GossipContext, origin: number, time: number, lead: number) => {
  const now = time + lead
  const deletedAfter = time - settings.tombstoneMillis + tombstoneMarginMillis
  const ranges = (kinds: ReadonlyArray<GossipKind>, from: bigint, to: bigint): ReadonlyArray<GossipRange> =>
    from >= to ? [] : kinds.map((kind) => ({ kind, origin, asker: own, from, to, deletedAfter }))
  const days = Math.ceil((now - Snowflake.epochMillis) / day) + 1

  /**
   * Ids created between `oldest` and `newest` milliseconds ago. Records younger than `graceMillis` are left out, since
   * their messages may still be on the way.
   */
  const between = (oldest: number, newest: number) =>
    ranges(byId, Snowflake.floorAt(now - oldest), Snowflake.floorAt(now - Math.max(newest, settings.graceMillis)))

  return {
    days,
    between,
    /**
     * Ids from a clock that is ahead of ours by more than `graceMillis`. Otherwise they would not be compared until our
     * clock reaches them.
     */
    ahead: () => ranges(byId, Snowflake.floorAt(now + settings.graceMillis), Snowflake.floorAt(now + day)),
    /** One step of the full scan: one day of ids, and a part of the buckets. */
    scanStep: (step: number) => {
      const ago = (step % days) * day
      const part = BigInt(step) % bucketParts
      const width = buckets / bucketParts
      return [...between(ago + day, ago), ...ranges(byBucket, part * width, (part + 1n) * width)]
    },
    /** The ids of that step's day. The newest day has no upper limit, since this check is not repeated soon. */
    dayOf: (step: number): readonly [from: bigint, to: bigint] => {
      const ago = (step % days) * day
      return [Snowflake.floorAt(now - ago - day), ago === 0 ? Snowflake.idMax : Snowflake.floorAt(now - ago)]
    },
    /** One range with all records, for each kind. */
    everything: () => [...between(days * day, 0), ...ranges(byBucket, 0n, buckets)]
  }
}

/** Normal number of unacknowledged messages. More is a backlog. */
const pendingMax = 128

/** Whether the link is up and has no backlog. A backlog probably contains most of the missing changes. */
const isQuiet = ({ links }: GossipContext, name: string): boolean => {
  const { connected, pending } = links.state(name)
  return connected && pending <= pendingMax
}

const isUnreachable = (error: unknown): boolean => error instanceof LinkDown || error instanceof DatacenterUnreachable

/** Repeats `round`, which returns its next pause. An unreachable datacenter is no failure. */
const repeat = <E>(name: string, what: string, everyMillis: number, round: Effect.Effect<number, E>) =>
  Jobs.run(
    { name, everyMillis, retryMillis: "backoff", failure: `${what} failed; retrying` },
    Effect.catch(Effect.map(round, Jobs.after), (error) => isUnreachable(error) ? Effect.void : Effect.fail(error))
  )

/** How often a pass waits for the end of a backlog before it runs anyway. */
const quietChecksMax = 40

const abilityChecksMax = 20
const abilityCheckMillis = 500

/** Runs one comparison at a time for each origin, so that two loops do not fetch the same records. */
type Compare = (pass: Repair.Pass, ranges: ReadonlyArray<GossipRange>) => Effect.Effect<void, Repair.RepairError>

const serialized = (turn: Semaphore.Semaphore): Compare => (pass, ranges) =>
  turn.withPermits(1)(Repair.compare(pass, ranges))

/**
 * Returns a check of whether comparisons with `origin` may begin. A new sparse datacenter would copy all posts of an
 * origin that has not said yet that it answers reads. That takes a second or two after the link is up. Origins of
 * earlier versions never say it, so the wait is limited.
 */
const readiness = (context: GossipContext, origin: number) => {
  let checks = 0
  return Effect.gen(function*() {
    if (checks >= abilityChecksMax) return true
    const { askedOwners, isSparse } = yield* context.gossip.retention
    if (!isSparse || askedOwners.has(origin)) checks = abilityChecksMax
    else if (context.links.state(nameOf(context, origin)).connected) checks++
    return checks >= abilityChecksMax
  })
}

/**
 * Skips `round` until `origin` is ready. The job runs meanwhile, so that monitoring lists the job while the link is
 * down.
 */
const whenReady = <E>(context: GossipContext, origin: number, round: Effect.Effect<number, E>) =>
  Effect.flatMap(readiness(context, origin), (isReady) => isReady ? round : Effect.succeed(abilityCheckMillis))

/** Compares all records with `origin` once, however many requests that takes. */
export const catchUp = Effect.fnUntraced(function*(context: GossipContext, listener: ApplyListener, origin: number) {
  const isReady = readiness(context, origin)
  while (!(yield* isReady)) yield* Effect.sleep(abilityCheckMillis)
  const { everything } = rangesAt(context, origin, yield* Clock.currentTimeMillis, yield* leadMillis)
  yield* Repair.compare({ ...Repair.pass(context, listener, origin), asksMax: Infinity }, everything())
})

const recent = (context: GossipContext, listener: ApplyListener, origin: number, compare: Compare) => {
  const name = nameOf(context, origin)
  let rounds = 0
  let waited = 0
  const round = Effect.gen(function*() {
    if (!isQuiet(context, name) && (waited++ < quietChecksMax || !context.links.state(name).connected)) {
      return context.settings.repairMillis
    }
    waited = 0
    const pass = Repair.pass(context, listener, origin)
    const now = yield* Clock.currentTimeMillis
    const { ahead, between } = rangesAt(context, origin, now, yield* leadMillis)
    yield* compare(pass, [...between(hour / 6, 0), ...ahead()])
    if (rounds % 4 === 0) yield* compare(pass, between(2 * hour, hour / 6))
    if (rounds % 40 === 0) yield* compare(pass, between(26 * hour, 2 * hour))
    if (rounds % 4 === 0) yield* Repair.placeholders(pass)
    // For a stream that was lost while its link seemed to be up. After a known outage, the full scan finds the posts
    // sooner.
    if (rounds % 40 === 39) yield* MissedPosts.fetch(pass, Snowflake.floorAt(now - 2 * hour), Snowflake.idMax)
    rounds++
    return context.settings.repairMillis
  })
  return repeat(
    `repair-recent:${name}`,
    `comparing recent records with ${name}`,
    context.settings.repairMillis,
    whenReady(context, origin, round)
  )
}

/** With more origins, each scan takes longer pauses, so that the total cost stays that of this many scans. */
const originsAtFullSpeed = 3

const fullScan = (context: GossipContext, listener: ApplyListener, origin: number, compare: Compare) => {
  const name = nameOf(context, origin)
  const { fastFullScanMillis, fullScanMillis } = context.settings
  let step = 0
  let fastSteps = 0
  /** The kinds that the fast round still compares. */
  let unsettled: ReadonlyArray<GossipKind> = []
  const isDue = ({ kind }: GossipRange): boolean => fastSteps === 0 || unsettled.includes(kind)
  let upSince: number | undefined
  let hadReferences = false
  let waited = 0
  const round = Effect.gen(function*() {
    const { connected, since } = context.links.state(name)
    if (!connected) return fullScanMillis
    const hasReferences = yield* context.gossip.readsReferences(origin)
    const { dayOf, days, everything, scanStep } = rangesAt(
      context,
      origin,
      yield* Clock.currentTimeMillis,
      yield* leadMillis
    )
    if (upSince !== since || hadReferences !== hasReferences) {
      upSince = since
      hadReferences = hasReferences
      step = 0
      fastSteps = Math.max(days, Number(bucketParts))
      unsettled = gossipKinds
    }
    if (fastSteps > 0 && !isQuiet(context, name) && waited++ < quietChecksMax) return fullScanMillis
    waited = 0
    const startedAt = performance.now()
    const pass = Repair.pass(context, listener, origin)
    yield* compare(pass, scanStep(step).filter(isDue))
    yield* MissedPosts.fetch(pass, ...dayOf(step))
    step++
    fastSteps = Math.max(0, fastSteps - 1)
    // After the newest day, which has most differences, and again after each turn through the buckets.
    if (fastSteps > 0 && step % Number(bucketParts) === 1) {
      const found = yield* Repair.differing(pass, everything().filter(isDue))
      unsettled = found.map(({ range }) => range.kind)
      if (unsettled.length === 0) fastSteps = 0
    }
    // Limits the load on the databases. A fast scan uses at most half of the time, a normal one a fifth.
    const took = performance.now() - startedAt
    const pause = fastSteps > 0 ? Math.max(fastFullScanMillis, took) : Math.max(fullScanMillis, 4 * took)
    return pause * Math.max(1, others(context).length / originsAtFullSpeed)
  })
  return repeat(
    `repair-all:${name}`,
    `comparing all records with ${name}`,
    fullScanMillis,
    whenReady(context, origin, round)
  )
}

export const start = (context: GossipContext, listener: ApplyListener) =>
  forEachOther(context, (origin) => {
    // Start with new state each time this runner gets the singleton.
    const loops = Effect.suspend(() => {
      const compare = serialized(Semaphore.makeUnsafe(1))
      return Effect.all([recent(context, listener, origin, compare), fullScan(context, listener, origin, compare)], {
        concurrency: "unbounded",
        discard: true
      })
    })
    return Jobs.onOneRunner(`gossip-repair-${nameOf(context, origin)}`, loops)
  })
