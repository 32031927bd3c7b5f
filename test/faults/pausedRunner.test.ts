/** Tests that a runner which was paused while its shards moved away does not answer with old data (I11). */
import { assert, describe, it } from "@effect/vitest"
import * as Client from "@rookery/testkit/Client"
import { draft } from "@rookery/testkit/Drafts"
import { Effect, Fiber, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { newest } from "../oracle/Perform.ts"
import * as Scenario from "../oracle/Scenario.ts"
import * as Fixture from "./Fixture.ts"
import * as StaleClient from "./StaleClient.ts"

/** Enough people that both runners own some. */
const people = 16
const env = { SHARD_LOCK_EXPIRATION_MILLIS: "3000", SHARD_LOCK_REFRESH_MILLIS: "1000", LOG_LEVEL: "Warn" }
const takeoverMillis = 20_000
/** Messages for each person that wait in the socket of the paused runner. */
const readsEach = 5

/** Sets up follows, a post that everybody has read from memory, and a client that sends all messages to one runner. */
const setUp = (fixture: Fixture.Fixture) =>
  Effect.gen(function*() {
    const still = yield* fixture.startRunner()
    yield* fixture.startRunner()
    const client = yield* Client.make({ attemptMillis: 2_000, patienceMillis: takeoverMillis })
    const scenario = yield* Scenario.make(client, "stale", people)
    const [author, liker, ...readers] = scenario.people as [
      Scenario.TestPerson,
      Scenario.TestPerson,
      ...Array<Scenario.TestPerson>
    ]
    yield* Effect.forEach(readers, (reader) => client.setFollow(reader.id, author.id, true), { concurrency: 4 })
    const before = yield* client.publish(author.id, "before", draft("news"))
    for (const reader of readers) assert.strictEqual((yield* client.home(reader, newest(5)))[0]?.id, before.id)
    const context = yield* StaleClient.make(still)
    const direct = yield* Effect.provideContext(Client.make({ attemptMillis: 1_000, patienceMillis: 10 }), context)
    const held = yield* Effect.filter(readers, (reader) => Effect.isSuccess(direct.skeleton(reader, newest(5))), {
      concurrency: "unbounded"
    })
    return { author, before, client, direct, held, liker, still }
  })

describe("a runner that is paused until its lease expires", () => {
  it.live(
    "refuses reads instead of returning old data, loses no writes, and brings no undone like back",
    () =>
      Fixture.withFixture(env, (fixture) =>
        Effect.gen(function*() {
          const { author, before, client, direct, held, liker, still } = yield* setUp(fixture)
          assert.isAbove(held.length, 0)
          const posts = yield* Effect.forEach(
            Array.from({ length: people }, (_, i) => `liked ${i}`),
            (key) => client.publish(liker.id, key, draft(key))
          )
          // This client waits for the next owner, as a front does.
          const patient = yield* Client.make({ attemptMillis: takeoverMillis, patienceMillis: takeoverMillis })
          const setLikes = (liked: boolean) =>
            Effect.forEach(posts, ({ id }) => patient.setLike(liker.id, id, liked), { concurrency: "unbounded" })
          yield* setLikes(false)
          yield* still.kill("SIGSTOP")
          yield* setLikes(true)
          yield* setLikes(false)
          const during = yield* client.publish(author.id, "during", draft("news"))
          // When the other runner shows the post to everybody, it has taken over all shards.
          yield* Effect.forEach(held, (reader) => client.home(reader, newest(5)), { concurrency: 4 }).pipe(
            Effect.repeat({
              until: (pages) => pages.every((page) => page[0]?.id === during.id),
              times: 100,
              schedule: Schedule.spaced(100)
            })
          )
          const reads = Array.from({ length: readsEach }, () => held).flat()
          const asking = yield* Effect.forkChild(Effect.forEach(
            reads,
            (reader) => Effect.exit(direct.skeleton(reader, newest(5))),
            { concurrency: "unbounded" }
          ))
          yield* Effect.sleep(300)
          yield* still.kill("SIGCONT")
          const answers = yield* Fiber.join(asking)
          const answered = answers.filter((exit) => exit._tag === "Success")
          console.log(`${reads.length} reads at the paused runner: ${answered.length} answered, the rest refused`)
          const stale = answered.filter((exit) => exit.value[0]?.id !== during.id)
          assert.strictEqual(stale.length, 0)

          const after = yield* client.publish(author.id, "after", draft("news"))
          const ids = [after.id, during.id, before.id]
          const home = (reader: Scenario.TestPerson) =>
            Effect.map(client.home(reader, newest(5)), (page) => page.map(({ id }) => id)).pipe(
              Effect.repeat({ until: (page) => page.length === ids.length, times: 100, schedule: Schedule.spaced(100) })
            )
          for (const reader of held) assert.deepStrictEqual(yield* home(reader), ids)
          assert.isEmpty(yield* (yield* SqlClient.SqlClient)`SELECT FROM likes`)
        })),
    180_000
  )
})
