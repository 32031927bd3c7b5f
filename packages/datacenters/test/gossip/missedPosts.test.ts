import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Clock, Effect } from "effect"
import { Sharding } from "effect/cluster"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as RepairLoop from "../../src/gossip/RepairLoop.ts"
import { answer } from "../../src/links/DatacenterCalls.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as ReadRequests from "../../src/messages/requests/ReadRequests.ts"
import * as GossipFixture from "./GossipFixture.ts"

const [minute, hour] = [60_000, 3_600_000]

const digest = () => Effect.succeed({ count: 0, hash: 0n, isWhole: true })

const rounds = (count) => Effect.repeat(TestClock.adjust(defaults.repairMillis), { times: count - 1 })

const setUp = Effect.gen(function*() {
  yield* TestClock.setTime(Snowflake.epochMillis + 700 * 24 * hour)
  const links = LinksMemory.make(GossipFixture.names)
  const published = []
  let steps = 0
  const applied = []
  const east = yield* GossipFixture.make(links, 0, {
    digest,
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
    digest: ({ kind }) => (kind === "blocks" && steps++, digest()),
    placeholders: () => Effect.succeed([]),
    retention: Effect.succeed({ askedOwners: new Set([0]), rowsFrom: 0n, isSparse: true }),
    localNeeds: (_owner, _author, tag) => Effect.succeed({ authors: [], tags: tag === "" ? ["rooks"] : [] }),
    withoutRow: (ids) => Effect.succeed(ids.filter((id) => !applied.includes(id))),
    apply: (_origin, changes) => {
      applied.push(...changes.map(({ id }) => id))
      return Effect.succeed(GossipFixture.nothingApplied)
    }
  })
  const sharding = Sharding.Sharding.of({ registerSingleton: (_, run) => Effect.forkScoped(run) } as never)
  const start = RepairLoop.start(west, GossipFixture.noListener, GossipFixture.scanStore())
  yield* Effect.provideService(start, Sharding.Sharding, sharding)

  /** Publishes a post that is `age` old, and whose announcement does not arrive. */
  const lose = (age) =>
    Effect.map(Clock.currentTimeMillis, (now) => {
      published.push(GossipFixture.post(0, { id: GossipFixture.idOf(0, now - age), tags: ["rooks"] } as never))
      return published.at(-1).id
    })
  const stepsIn = (millis) => Effect.suspend(() => (steps = 0, Effect.map(TestClock.adjust(millis), () => steps)))
  return { applied, links, lose, stepsIn }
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

it.effect("after a lost stream, repair fetches such posts of all days before it rests again", () =>
  Effect.gen(function*() {
    const { applied, links, lose, stepsIn } = yield* setUp
    yield* stepsIn(6 * minute)
    const lost = [yield* lose(3 * hour), yield* lose(400 * 24 * hour)]
    links.wipe("east")
    yield* stepsIn(6 * minute)
    assert.deepStrictEqual(applied, lost)
    assert.isAtMost(yield* stepsIn(minute), 2)
  }))

it.effect("a fast round that ends early fetches such posts of all days", () =>
  Effect.gen(function*() {
    const { applied, links, lose, stepsIn } = yield* setUp
    yield* stepsIn(minute)
    const lost = yield* lose(400 * 24 * hour)
    links.cut("east", "west")
    links.heal("east", "west")
    yield* stepsIn(minute)
    assert.deepStrictEqual(applied, [lost])
  }))

it.effect.each([
  { what: "a lost post ends the rest", age: hour, isResting: false },
  { what: "a post that may be on its way does not end the rest", age: 0, isResting: true }
])("$what", ({ age, isResting }) =>
  Effect.gen(function*() {
    const { applied, lose, stepsIn } = yield* setUp
    yield* stepsIn(39 * defaults.repairMillis - 1_000)
    const lost = yield* lose(age)
    yield* stepsIn(10_000)
    assert.deepStrictEqual(applied, [lost])
    assert.strictEqual((yield* stepsIn(minute)) <= 2, isResting)
  }))
