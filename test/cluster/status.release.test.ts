/** Tests `rookery status` with a cluster, with a single process, and without any server. */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { soon } from "./Actors.ts"
import { ask, makeToken, startOne } from "./One.ts"
import { startOperated } from "./OperatedCluster.ts"
import * as Program from "./Program.ts"

/** Adds up the numbers before `word` in all lines that start with `start`. */
const sumOf = (text: string, start: string, word: string): number =>
  text.split("\n").filter((line) => line.startsWith(start))
    .reduce((sum, line) => sum + Number(new RegExp(`(\\d+) ${word}`).exec(line)?.[1]), 0)

describe("status", () => {
  it.live(
    "shows a cluster's runners, fronts, shards, resident timelines and backlog, and a runner that is frozen",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { cluster, rookery, urls } = yield* startOperated()
        const shown = Effect.map(rookery("status"), ({ output }) => output)
        const runners = yield* Effect.all([cluster.startRunner(), cluster.startRunner()], { concurrency: 2 })
        const front = yield* cluster.startFront()
        const reader = yield* makeToken(urls, "reader")
        yield* ask(`${front.url}/api/v1/timelines/home`, reader)
        const text = yield* soon(
          shown,
          (output) =>
            sumOf(output, "runner ", "shards") === 127 && sumOf(output, "runner ", "resident timelines") === 1 &&
            output.includes("backlog: 0 rows")
        )
        for (const { clusterPort, opsUrl } of runners) {
          assert.match(
            text,
            new RegExp(
              `^runner +127\\.0\\.0\\.1:${clusterPort} +healthy +heartbeat [\\d.]+ s ago +[1-9]\\d* shards .* ${opsUrl}$`,
              "m"
            )
          )
        }
        assert.match(text, new RegExp(`^front +127\\.0\\.0\\.1:${front.clusterPort} +healthy .* ${front.opsUrl}$`, "m"))
        assert.match(text, /^1 accounts, 0 posts$/m)
        assert.match(text, /^feature level: \d+ \([\d.]+\)$/m)
        assert.notInclude(text, "single process")

        const [frozen] = runners
        yield* frozen.kill("SIGSTOP")
        assert.match(yield* shown, new RegExp(`^runner +127\\.0\\.0\\.1:${frozen.clusterPort} +silent `, "m"))
        yield* soon(
          Effect.sync(front.logs),
          (logs) =>
            logs.split("\n").some((line) =>
              line.includes(Logs.names.runnerSilent) && line.includes(`:${frozen.clusterPort}`)
            )
        )

        yield* Effect.forEach(runners, ({ stop }) => stop, { concurrency: 2 })
        yield* rookery("author", "reader", "--fanout", "pull")
        const without = yield* shown
        assert.notMatch(without, /^runner .* healthy/m)
        assert.match(without, /^fan-out backlog: 1 rows/m)
      })),
    120_000
  )

  it.live(
    "shows the shards and resident timelines of a single process, and reports if it does not answer",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const env = { DATA_DIR: yield* Program.folder }
        const { one, opsUrl, url } = yield* startOne(env.DATA_DIR)
        const reader = yield* makeToken(env, "reader")
        const status = Effect.map(Program.run("rookery", ["status"], env), ({ output }) => output)
        assert.include(
          yield* status,
          `a single process serves this database: 127 shards  0 resident timelines ${opsUrl}\n`
        )
        yield* ask(`${url}/api/v1/timelines/home`, reader)
        assert.include(yield* status, "127 shards  1 resident timelines")
        one.kill("SIGSTOP")
        assert.include(yield* status, `127 shards  ? resident timelines (${opsUrl}/metrics does not answer)\n`)
        one.kill("SIGKILL")
        yield* one.ended
        assert.include(yield* status, "nothing serves this database\n")
      })),
    120_000
  )
})
