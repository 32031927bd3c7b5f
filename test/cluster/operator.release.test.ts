/** Tests commands that use an actor if there is a runner, and otherwise write to the database. */
import { assert, describe, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { soon } from "./Actors.ts"
import { ask, makeToken } from "./One.ts"
import { startOperated } from "./OperatedCluster.ts"
import * as Program from "./Program.ts"

/** Returns an author's fan-out mode as stored in the database. */
const modeOf = (databaseUrl: string, name: string) =>
  Effect.gen(function*() {
    const account = yield* (yield* AccountStore).byUsername(name)
    const row = yield* (yield* AuthorStore).load(account!.id)
    return `${row!.override}: ${row!.mode}`
  }).pipe(Effect.provide(TestCluster.stores(databaseUrl, "test reader")))

/** Authors with two followers are pulled. Only the members have this setting, not the CLI. */
const setUp = Effect.gen(function*() {
  const { cluster, rookery, urls } = yield* startOperated({ FANOUT_PUSH_THRESHOLD: "2" })
  const setTo = (override: string) =>
    Effect.map(rookery("author", "star", "--fanout", override), ({ output }) => output)
  const becomes = (mode: string) => soon(modeOf(urls.DATABASE_URL, "star"), (now) => now === mode)
  return { cluster, urls, setTo, becomes }
})

describe("an author's fan-out", () => {
  it.live(
    "is changed by the author's actor if there is a runner, with the cluster's threshold and without losing posts",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { becomes, cluster, setTo, urls } = yield* setUp
        const [front] = yield* Effect.all([cluster.startFront(), cluster.startRunner()], { concurrency: 2 })
        const [star, one, two] = (yield* Effect.forEach(["star", "one", "two"], (name) => makeToken(urls, name))) as [
          string,
          string,
          string
        ]
        const { id } = (yield* ask(`${front.url}/api/v1/accounts/lookup?acct=star`, one)).body as {
          readonly id: string
        }
        for (const follower of [one, two]) yield* ask(`${front.url}/api/v1/accounts/${id}/follow`, follower, {})
        const isTold = (status: string) =>
          Effect.andThen(
            ask(`${front.url}/api/v1/statuses`, star, { status }),
            soon(ask(`${front.url}/api/v1/timelines/home`, one), ({ body }) => JSON.stringify(body).includes(status))
          )
        yield* becomes("auto: pull")
        assert.include(yield* setTo("push"), "star is set to push; now: pull\n")
        yield* becomes("push: push")
        yield* isTold("pushed")
        assert.include(yield* setTo("auto"), "star is set to auto; now: push\n")
        yield* becomes("auto: pull")
        yield* isTold("pulled")
      })),
    120_000
  )

  it.live(
    "is written to the database if there is no runner, and the next runner applies it",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { becomes, cluster, setTo, urls } = yield* setUp
        yield* makeToken(urls, "star")
        assert.include(yield* setTo("push"), "star is set to push; now: push\n")
        assert.include(yield* setTo("pull"), "star is set to pull; now: both push and pull, until the change is done\n")
        const runner = yield* cluster.startRunner()
        yield* becomes("pull: pull")
        yield* runner.stop
        assert.include(yield* setTo("auto"), "star is set to auto; now: both push and pull, until the change is done\n")
        yield* cluster.startRunner()
        yield* becomes("auto: push")
      })),
    120_000
  )
})

describe("deleting a post", () => {
  it.live(
    "uses the post's actor if there is a runner, and the actor notifies every front",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { cluster, rookery, urls } = yield* startOperated()
        const [front] = yield* Effect.all([cluster.startFront(), cluster.startRunner()], { concurrency: 2 })
        const ada = yield* makeToken(urls, "ada")
        const { id } = (yield* ask(`${front.url}/api/v1/statuses`, ada, { status: "soon gone" })).body as {
          readonly id: string
        }
        const status = Effect.map(ask(`${front.url}/api/v1/statuses/${id}`, ada), (answer) => answer.status)
        assert.strictEqual(yield* status, 200)
        // Without the actor, the CLI would have to notify the fronts over NATS, which it cannot reach here.
        const cutOff = (...args: ReadonlyArray<string>) =>
          Program.run("rookery", args, { ...urls, NATS_URL: "nats://127.0.0.1:1" })
        const { code, output } = yield* cutOff("posts", "delete", id, "--reason", "a test")
        assert.deepStrictEqual({ code, output }, { code: 0, output: `deleted ${id}: "soon gone"\n` })
        yield* soon(status, (answer) => answer === 404)
        const again = yield* rookery("posts", "delete", id)
        assert.strictEqual(again.code, 1)
        assert.include(again.output, `there is no post ${id}`)
      })),
    120_000
  )
})
