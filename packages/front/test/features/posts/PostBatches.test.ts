import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { Refused, Unavailable } from "@rookery/protocol/Errors"
import * as PostBatches from "@rookery/protocol/PostBatches"
import { type NewPost, type Outcome, Publisher } from "@rookery/protocol/Publisher"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { draft } from "@rookery/testkit/Drafts"
import { Effect, Layer, Schedule } from "effect"
import { ShardingConfig, TestRunner } from "effect/cluster"
import { withFront } from "../../fixtures/FrontFixture.ts"

const postOf = (author: number, requestKey: string): NewPost => ({
  author: AccountId.make(BigInt(author)),
  requestKey,
  draft: draft("hello")
})

/** The request key chooses what the runner does. */
const outcomes: Record<string, Outcome> = {
  refused: new Refused({ reason: "no" }),
  busy: new Unavailable({ reason: "busy" }),
  moved: null
}

/** Runs `use` with a runner that has all shards. `messages` has the request keys of each message. */
const withRunner = <A, E>(
  use: (send: (post: NewPost) => Effect.Effect<unknown>, messages: Array<Array<string>>) => Effect.Effect<A, E>
) => {
  const messages: Array<Array<string>> = []
  const runner = Publisher.toLayer(
    {
      Shards: () => Effect.succeed(Array.from({ length: ShardingConfig.defaults.shardsPerGroup }, (_, i) => i + 1)),
      PublishAll: ({ payload }) => {
        const keys = payload.posts.map((post) => post.requestKey)
        messages.push(keys)
        return keys.includes("crash") ? Effect.die("crash") : Effect.succeed(keys.map((key) => outcomes[key]!))
      }
    },
    { disableFatalDefects: true }
  )
  return Effect.gen(function*() {
    const batches = yield* PostBatches.make(yield* ShardDirectory.make, 30_000)
    const send = (post: NewPost) => Effect.catch(batches(post), (error) => Effect.succeed(error._tag))
    assert.isUndefined(yield* send(postOf(1, "refused")), "the runner is not known yet")
    yield* Effect.repeat(send(postOf(1, "refused")), {
      until: (tag) => tag === "Refused",
      schedule: Schedule.spaced(5)
    })
    messages.length = 0
    return yield* use(send, messages)
  }).pipe(
    Effect.scoped,
    Effect.provide(Layer.provideMerge(runner, Layer.merge(TestRunner.layer, ShardingConfig.layerDefaults)))
  )
}

describe("posts for one runner", () => {
  it.live("share a message, and each has its own outcome", () =>
    withRunner((send, messages) =>
      Effect.gen(function*() {
        const keys = Object.keys(outcomes)
        const results = yield* Effect.forEach(keys, (key, i) => send(postOf(i + 1, key)), { concurrency: "unbounded" })
        assert.deepStrictEqual([results, messages], [["Refused", undefined, undefined], [keys]])
        assert.isUndefined(yield* send(postOf(3, "refused")), "the shard has moved, and its runner is not known")
      })
    ))

  it.live("are left to their authors' actors if the message fails", () =>
    withRunner((send) => Effect.map(send(postOf(1, "crash")), (result) => assert.isUndefined(result))))

  it.live("are published once for each key, whichever way the first request took", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const send = (key: number) =>
          Effect.map(
            client.ok("POST", "/api/v1/statuses", {
              token: ann.token,
              json: { status: `${key}` },
              headers: { "idempotency-key": `${key}` }
            }),
            (status): string => status.id
          )
        const first = yield* Effect.forEach([1, 2, 3], send)
        assert.deepStrictEqual(yield* Effect.forEach([1, 2, 3], send, { concurrency: 3 }), first)
        const home = yield* client.ok("GET", "/api/v1/timelines/home", { token: ann.token })
        assert.deepStrictEqual(home.map((status: { id: string }) => status.id), first.toReversed())
      })
    ))
})
