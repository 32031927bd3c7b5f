import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Clock, Effect } from "effect"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import { answer } from "../../src/links/DatacenterCalls.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as ReadRequests from "../../src/messages/requests/ReadRequests.ts"
import * as GossipFixture from "./GossipFixture.ts"

const [minute, hour] = [60_000, 3_600_000]

const same = { count: 0, hash: 0n, isWhole: true }

const rounds = (count) => Effect.repeat(TestClock.adjust(defaults.repairMillis), { times: count - 1 })

const setUp = Effect.gen(function*() {
  yield* TestClock.setTime(Snowflake.epochMillis + 700 * 24 * hour)
  const links = LinksMemory.make(GossipFixture.names)
  const published = []
  let fullScans = 0
  const applied = []
  const east = yield* GossipFixture.make(links, 0, {
    ...GossipFixture.digestsOf(() => same),
    postsOf: (ids) => Effect.succeed(published.filter(({ id }) => ids.includes(id)))
  })
  yield* OwnerAnswers.start(east)
  yield* answer(
    east,
    ReadRequests.followed,
    ({ maxId, sinceId }) =>
      Effect.succeed({ ids: published.map(({ id }) => id).filter((id) => id > sinceId && id < maxId) })
  )
  const west = yield* GossipFixture.make(links, 1, {
    ...GossipFixture.digestsOf((
      { from, kind, to }
    ) => (kind === "blocks" && to - from === buckets && fullScans++, same)),
    retention: Effect.succeed({ askedOwners: new Set([0]), rowsFrom: 0n, isSparse: true }),
    localNeeds: (_owner, _author, tag) => Effect.succeed({ authors: [], tags: tag === "" ? ["rooks"] : [] }),
    withoutRow: (ids) => Effect.succeed(ids.filter((id) => !applied.includes(id))),
    apply: (_origin, changes) => {
      applied.push(...changes.map(({ id }) => id))
      return Effect.succeed(GossipFixture.nothingApplied)
    }
  })
  yield* Effect.forkScoped(yield* GossipFixture.repairLoops(west))

  /** Publishes a post that is `age` old, and whose announcement does not arrive. */
  const lose = (age) =>
    Effect.map(Clock.currentTimeMillis, (now) => {
      published.push(GossipFixture.post(0, { id: GossipFixture.idOf(0, now - age), tags: ["rooks"] } as never))
      return published.at(-1).id
    })
  const fullScansIn = (millis) =>
    Effect.suspend(() => (fullScans = 0, Effect.map(TestClock.adjust(millis), () => fullScans)))
  return { applied, links, lose, fullScansIn }
})

it.effect("repair fetches the lost post of a followed hashtag, although the link was never down", () =>
  Effect.gen(function*() {
    const { applied, lose } = yield* setUp
    // The full scan has passed the newest day by then, and comes back to it only after all others.
    yield* rounds(2)
    const lost = yield* lose(0)
    yield* rounds(20)
    assert.deepStrictEqual(applied, [])
    yield* rounds(20)
    assert.deepStrictEqual(applied, [lost])
  }))

it.effect("after a lost stream, repair fetches such posts of all days", () =>
  Effect.gen(function*() {
    const { applied, links, lose, fullScansIn } = yield* setUp
    yield* fullScansIn(6 * minute)
    const lost = [yield* lose(3 * hour), yield* lose(400 * 24 * hour)]
    links.wipe("east")
    yield* fullScansIn(6 * minute)
    assert.deepStrictEqual(applied, lost)
    assert.strictEqual(yield* fullScansIn(minute), 0)
  }))

it.effect("a fast round that ends early fetches such posts of all days", () =>
  Effect.gen(function*() {
    const { applied, links, lose, fullScansIn } = yield* setUp
    yield* fullScansIn(minute)
    const lost = yield* lose(400 * 24 * hour)
    links.cut("east", "west")
    links.heal("east", "west")
    yield* fullScansIn(minute)
    assert.deepStrictEqual(applied, [lost])
  }))

it.effect.each([
  { what: "a lost post starts a full scan", age: 9 * minute, fullScans: 1 },
  { what: "a post that may be on its way starts none", age: 0, fullScans: 0 }
])("$what", ({ age, fullScans }) =>
  Effect.gen(function*() {
    const { applied, lose, fullScansIn } = yield* setUp
    yield* fullScansIn(40 * defaults.repairMillis - 1_000)
    const lost = yield* lose(age)
    assert.strictEqual(yield* fullScansIn(10_000), fullScans)
    assert.deepStrictEqual(applied, [lost])
  }))
