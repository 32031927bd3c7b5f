/**
 * Tests what client apps see through a front during faults. They may be asked to retry, but must get no other errors.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import * as Client from "@rookery/testkit/Client"
import { draft } from "@rookery/testkit/Drafts"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Fiber, Schedule } from "effect"
import { inject } from "vitest"
import * as Scenario from "../oracle/Scenario.ts"
import { env, faults } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"
import * as Visitors from "./Visitors.ts"

const people = 6
const seed = inject("oracleSeed")
/** Live events must arrive within this time after the cluster has recovered. */
const liveEventMillis = 2_000
const settleMillis = 30_000
/** Pause between two faults. */
const calmMillis = 1_000

/** Everybody posts and reads until `done`. Returns the ids of acknowledged posts. */
const busy = (visitors: ReadonlyArray<Visitors.Visitor>, front: string, done: () => boolean) =>
  Effect.gen(function*() {
    const acknowledged: Array<string> = []
    const live = (visitor: Visitors.Visitor, n: number) =>
      Effect.gen(function*() {
        for (let round = 0; !done(); round++) {
          acknowledged.push(yield* Visitors.post(visitor, front, `post ${round} of ${n}`))
          yield* Visitors.home(visitor, front, 40)
        }
      })
    yield* Effect.forEach(visitors, live, { concurrency: "unbounded", discard: true })
    return acknowledged
  })

const descending = (ids: ReadonlyArray<string>): ReadonlyArray<string> =>
  [...ids].sort((a, b) => (BigInt(a) > BigInt(b) ? -1 : 1))

/** Repeats `check` until it passes. Fails with its last error when the time is over. */
const soon = <E, R>(millis: number, check: Effect.Effect<void, E, R>) =>
  Effect.retry(check, Schedule.upTo(Schedule.spaced("200 millis"), { duration: millis }))

const tallyOf = (visitors: ReadonlyArray<Visitors.Visitor>): Readonly<Record<string, number>> => {
  const tally: Record<string, number> = {}
  for (const { answers } of visitors) {
    for (const [status, count] of answers) tally[status] = (tally[status] ?? 0) + count
  }
  return tally
}

interface Scene {
  readonly front: string
  readonly client: Client.Client
  readonly scenario: Scenario.Scenario
  readonly visitors: ReadonlyArray<Visitors.Visitor>
  /** Ids that each person's stream has delivered. */
  readonly streams: ReadonlyArray<ReadonlySet<string>>
}

/** Creates people who follow each other, each with a token and an open stream. */
const setUp = (front: string) =>
  Effect.gen(function*() {
    const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 })
    const scenario = yield* Scenario.make(client, "visitor", people)
    const visitors = yield* Effect.forEach(scenario.people, ({ id }) => Visitors.signIn(id))
    const followAll = (reader: Scenario.TestPerson) =>
      Effect.forEach(
        scenario.people.filter((person) => person !== reader),
        ({ id }) => client.setFollow(reader.id, id, true)
      )
    yield* Effect.forEach(scenario.people, followAll, { concurrency: people, discard: true })
    const streams = yield* Effect.forEach(visitors, (visitor) => Visitors.listen(visitor, front))
    return { front, client, scenario, visitors, streams } satisfies Scene
  })

/** Causes every fault in turn while everybody posts and reads. Returns the ids of acknowledged posts, newest first. */
const throughFaults = (fixture: Fixture.Fixture, { front, visitors }: Scene) =>
  Effect.gen(function*() {
    let done = false
    const load = yield* Effect.forkChild(busy(visitors, front, () => done))
    const random = Seeded.make(seed)
    for (const fault of Object.values(faults)) {
      yield* Effect.sleep(calmMillis)
      yield* fault(fixture, random)
    }
    done = true
    return descending(yield* Fiber.join(load))
  })

const timelineIsWhole = (front: string, visitor: Visitors.Visitor, acknowledged: ReadonlyArray<string>) =>
  Effect.gen(function*() {
    const ids = yield* Visitors.home(visitor, front, 40)
    if (ids.length === acknowledged.length && ids.every((id, n) => id === acknowledged[n])) return
    const missing = acknowledged.filter((id) => !ids.includes(id))
    const tooMuch = ids.filter((id, n) => !acknowledged.includes(id) || ids.indexOf(id) !== n)
    yield* Scenario.violated("a timeline over HTTP has every acknowledged post once (I1, I2)", { missing, tooMuch })
  })

/**
 * Checks that streams which were open during the faults deliver new posts. A stream may miss a post while the front
 * searches for moved shards. The timeline has it, but this check then needs another post.
 */
const streamsDeliver = ({ client, scenario, streams }: Scene) =>
  Effect.gen(function*() {
    const posts: Array<string> = []
    yield* soon(
      settleMillis,
      Effect.gen(function*() {
        const post = yield* client.publish(scenario.people[0]!.id, `after all ${posts.length}`, draft("after all"))
        posts.push(String(post.id))
        yield* Effect.sleep(liveEventMillis)
        const deaf = streams.flatMap((received, n) => received.has(String(post.id)) ? [] : [n])
        if (deaf.length > 0) yield* Scenario.violated("an open stream delivers a post (I1)", { deaf, posts })
      })
    )
    return posts.length
  })

describe("client apps", () => {
  it.live(
    "post and read during every fault with no error except 503, and receive posts afterwards",
    () =>
      Fixture.withFixture({ ...env, LOG_LEVEL: "Info" }, (fixture) =>
        Effect.gen(function*() {
          const [front] = yield* Effect.all([fixture.startFront(), fixture.startRunner(), fixture.startRunner()], {
            concurrency: 3
          })
          const scene = yield* setUp(front.url)
          const acknowledged = yield* throughFaults(fixture, scene)
          console.log(`${acknowledged.length} posts acknowledged, answers by status`, tallyOf(scene.visitors))
          assert.isAbove(acknowledged.length, people)
          yield* soon(
            settleMillis,
            Effect.forEach(
              scene.visitors,
              (visitor) => timelineIsWhole(front.url, visitor, acknowledged),
              { concurrency: 2, discard: true }
            )
          )
          assert.include(
            front.logs(),
            Logs.names.memberEnded,
            "the front revalidates its caches when a runner is killed"
          )
          const posts = yield* streamsDeliver(scene)
          console.log(`every open stream delivered the ${posts === 1 ? "first" : `${posts}th`} post after the faults`)
        })),
    180_000
  )
})
