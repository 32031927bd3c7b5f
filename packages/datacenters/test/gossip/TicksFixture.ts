/** Two datacenters whose repair runs on the test clock, and the losses that it must find. */
import { assert } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { IdSource } from "@rookery/store/ids/IdSource"
import { Clock, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipFixture from "./GossipFixture.ts"

export const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
export const same = { count: 0, hash: 0n, isWhole: true }
export const other = { count: 1, hash: 7n, isWhole: true }
export const start = Snowflake.epochMillis + 700 * day + 57 * minute

const has = ({ from, to }, key) => from <= key && key < to
/** A bucket that is compared soon after this time. */
export const bucketAt = (time) => BigInt(Math.ceil(time / 45_000) % 64) * buckets / 64n

/**
 * The west repairs from the east, and has ended its first full scan. `west.digestOf` decides what differs. The east's
 * ids are ahead of the west's by `skew`.
 */
export const setUp = Effect.fnUntraced(
  function*({ isEastOld = false, isWestRolling = false, rowsFrom, skew = 0 } = {}) {
    yield* TestClock.setTime(start)
    const links = LinksMemory.make(GossipFixture.names)
    const store = { ...GossipFixture.scanStore(), isOnOneRunner: () => Effect.sync(() => !west.isRolling) }
    const clock = yield* Clock.Clock
    const west = {
      digestOf: (_range, _now) => same,
      scanMillis: (_spans) => 0,
      fetched: [],
      changes: [],
      polls: [],
      placeholders: Effect.succeed([]),
      imports: 0,
      isRolling: isWestRolling
    }
    let compared = []
    const digests = GossipFixture.digestsOf((range) => {
      compared.push(range)
      return west.digestOf(range, clock.currentTimeMillisUnsafe())
    })
    const context = yield* GossipFixture.make(links, 1, {
      ...digests,
      scan: (spans) => Effect.delay(digests.scan(spans), west.scanMillis(spans)),
      outdated: (posts) => Effect.succeed(posts.flatMap(({ id, version }) => version === null ? [id] : [])),
      placeholders: () => Effect.suspend(() => west.placeholders),
      outdatedPolls: (polls) => Effect.succeed(polls.map(({ id }) => id)),
      ...rowsFrom && {
        retention: Effect.succeed({ askedOwners: new Set([0]), rowsFrom, isSparse: true }),
        localNeeds: () => Effect.succeed({ authors: [], tags: [] })
      }
    })
    const east = yield* GossipFixture.make(links, 0, {
      ...GossipFixture.digestsOf(() => same),
      changes: (range) => Effect.sync(() => (west.fetched.push(range.kind), [])),
      pollVersions: () => Effect.succeed(west.polls),
      changedPosts: (from, newest, limit) =>
        Effect.map(
          Clock.currentTimeMillis,
          (now) =>
            west.changes.map((change, i) => ({ ...change, position: ["0", `${i}`] })).filter(({ at }, i) =>
              (typeof from === "number" ? at >= now - from : i > Number(from[1])) && at < now - newest
            ).slice(0, limit)
        )
    })
    yield* OwnerAnswers.start(east)
    const eastStore = { ...GossipFixture.scanStore(), imports: () => Effect.sync(() => `${west.imports}`) }
    const startEast = Effect.flatMap(GossipFixture.repairLoops(east, eastStore), Effect.forkScoped).pipe(
      Effect.provideService(IdSource, { timeMillis: () => clock.currentTimeMillisUnsafe() + skew })
    )
    const eastLoops = isEastOld ? undefined : yield* startEast
    const loops = yield* GossipFixture.repairLoops(context, store, isWestRolling ? "gossip-repair-east" : undefined)
    let fiber = yield* Effect.forkScoped(loops)

    /** Lets the time pass, and returns the parts of the buckets that were compared in it, and how often all of them. */
    const during = Effect.fnUntraced(function*(millis) {
      compared = []
      yield* TestClock.adjust(millis)
      const blocks = compared.filter(({ kind }) => kind === "blocks")
      const parts = blocks.filter(({ from, to }) => to - from < buckets).map(({ from }) => from)
      return { parts, fullScans: blocks.length - parts.length }
    })
    const restart = Effect.fnUntraced(function*(meanwhile = Effect.void) {
      yield* Fiber.interrupt(fiber)
      yield* meanwhile
      fiber = yield* Effect.forkScoped(Effect.delay(loops, 1))
    })
    const { fullScans } = yield* during(minute + 1)
    if (skew === 0) assert.strictEqual(fullScans, 1)
    return { during, east, eastLoops, links, restart, startEast, store, west }
  }
)

/** The kind differs, at one key or at all, until the west has fetched it. */
export const lose = (west, kind, key?) => {
  west.digestOf = (range) =>
    range.kind === kind && (key === undefined || has(range, key)) && !west.fetched.includes(kind) ? other : same
}

/** The east changes a post that is `age` old, and the west does not hear of it. */
export const loseChange = Effect.fnUntraced(function*(west, age) {
  const at = yield* Clock.currentTimeMillis
  const id = GossipFixture.idOf(0, at - age)
  west.changes.push({ id, version: null, recipients: null, mentioned: [], at })
  lose(west, "posts", id)
})
