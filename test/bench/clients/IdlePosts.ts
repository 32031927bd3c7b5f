/** Measures how long a post takes on an idle server: until it is acknowledged, and until a follower can read it. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { firstIdIn, homeOf } from "../load/Requests.ts"
import type { Data } from "./Data.ts"

/** Medians in milliseconds, from the start of the request. */
export interface IdlePosts {
  readonly acknowledged: number
  readonly readable: number
}

const posts = 80
/** Time between two posts, in milliseconds. All work for a post ends within it. */
const pauseMillis = 60

export const measure = Effect.fnUntraced(function*(port: number, { graph, people }: Data, seed: number) {
  const connection = yield* Effect.acquireRelease(
    Effect.sync(() => HttpConnection.open(port)),
    ({ close }) => Effect.sync(close)
  )
  const firstIdOf = (request: Buffer) =>
    Effect.callback<bigint, Error>((resume) =>
      connection.send(request, (answer) =>
        resume(
          answer?.status === 200
            ? Effect.succeed(BigInt(firstIdIn(answer.body)))
            : Effect.fail(new Error(`a request got status ${answer?.status}`))
        ))
    )
  const random = Seeded.make(seed)
  const [acknowledged, readable] = [Histogram.make(), Histogram.make()]
  for (let i = 0; i < posts; i++) {
    const follower = random.int(people.length)
    const author = people[graph.followees[graph.starts[follower]!]!]!
    const newest = firstIdOf(homeOf(port, people[follower]!.token).bytes)
    yield* Effect.andThen(newest, Effect.sleep(pauseMillis))
    const body = JSON.stringify({ status: `post ${i} on an idle server` })
    const start = performance.now()
    const id = yield* firstIdOf(HttpConnection.request("POST", "/api/v1/statuses", "127.0.0.1", author.token, body))
    Histogram.record(acknowledged, performance.now() - start)
    yield* Effect.timeout(Effect.repeat(newest, { until: (first) => first >= id }), "5 seconds")
    Histogram.record(readable, performance.now() - start)
  }
  return {
    acknowledged: Histogram.percentile(acknowledged, 0.5),
    readable: Histogram.percentile(readable, 0.5)
  } satisfies IdlePosts
}, Effect.scoped)
