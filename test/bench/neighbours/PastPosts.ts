/** Measures how long it takes to limit one person's past posts, and another person's home reads meanwhile (I14). */
import { Duration, Effect, Schedule } from "effect"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import type { Bench, BenchOptions, Report } from "../harness/Bench.ts"
import { readBeside, readEveryMillis, summaryOf } from "./ReadBeside.ts"
import * as Server from "./Server.ts"
import * as TestData from "./TestData.ts"

interface Progress {
  readonly state: string
  readonly changed: number
}

const limitPast = (port: number, token: string): Effect.Effect<Progress> => {
  const call = (method: string, query = "") =>
    Effect.promise(async (signal) => {
      const headers = { authorization: `Bearer ${token}` }
      const response = await fetch(`http://127.0.0.1:${port}/api/x/audience/past${query}`, { method, headers, signal })
      if (!response.ok) throw new Error(`${method} audience/past: ${response.status} ${await response.text()}`)
      return await response.json() as Progress
    })
  return Effect.andThen(
    call("POST", "?visibility=private"),
    Effect.repeat(call("GET"), { until: ({ state }) => state === "done", schedule: Schedule.spaced("2 seconds") })
  )
}

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const posts = Math.ceil(100_000 * options.scale)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  yield* say("preparing the database")
  const testData = yield* TestData.prepare(options, undefined, posts)
  const server = yield* Server.start(testData, options)
  const reader = testData.people[0]!.token
  const alone = Effect.map(readBeside(server, reader, Effect.sleep(options.seconds * 1_000)), ({ reads }) => reads)

  yield* say("reading alone")
  const before = summaryOf(yield* alone)
  yield* say(`reading while ${posts} posts are limited`)
  const busy = yield* readBeside(server, reader, Effect.timed(limitPast(server.port, testData.abuser.token)))
  yield* say("reading alone again")
  const after = summaryOf(yield* alone)

  const during = summaryOf(busy.reads)
  const [duration, { changed }] = busy.result
  const perMinute = Math.round(changed / Duration.toMinutes(duration))
  // A server that has just started may still be indexing the old posts, which would flatter the result.
  const times = during.p99 / Math.min(before.p99, after.p99)
  return {
    tables: [{
      title: `Home reads while ${posts} posts are limited, at ${perMinute} a minute`,
      columns: ["phase", "seconds", "p50 ms", "p99 ms", "failed"],
      rows: Object.entries({ before, during, after }).map((
        [name, { failed, p50, p99, reads }]
      ) => [name, reads * readEveryMillis / 1_000, p50, p99, failed])
    }],
    charts: [],
    goals: [
      { what: "limited posts", goal: `${posts}`, measured: `${changed}`, isMet: changed === posts },
      {
        what: "home p99 relative to the better phase alone",
        goal: "< 3",
        measured: times.toFixed(2),
        isMet: times < 3
      },
      { what: "failed reads", goal: "0", measured: `${during.failed}`, isMet: during.failed === 0 }
    ],
    data: { posts, changed, perMinute, before, during, after }
  } satisfies Report
})

export const pastPosts: Bench = {
  name: "past-posts",
  about: "one person's home reads while another limits 100,000 past posts",
  options: {},
  run
}
