import { assert, it } from "@effect/vitest"
import { startTime } from "@rookery/cluster/servers/ProcessIdentity"
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import { get } from "node:http"
import { join } from "node:path"
import { preparePostgres } from "../cluster/Templates.ts"
import { childrenOf, makeOperator } from "./Operator.ts"

/** Each request has its own connection, so the kernel chooses its front. */
const statusesAt = (url, count) =>
  Effect.promise(() =>
    Promise.all(
      Array.from(
        { length: count },
        () =>
          new Promise((resolve) =>
            get(`${url}/health`, { agent: false }, (response) => resolve(response.resume().statusCode))
              .on("error", (error) => resolve(error.code))
          )
      )
    )
  )

it.live.runIf(process.platform === "linux")(
  "--fronts replaces a frozen front, and only that one",
  () =>
    Effect.gen(function*() {
      const { folder, start, url } = yield* makeOperator
      yield* preparePostgres(join(folder, ".data/postgres"))
      const server = yield* start("npx rookery start --fronts 2", { WEB_APP: "false" })
      const members = (kind) =>
        childrenOf(server.pid).filter((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").endsWith(`\0${kind}\0`))
      const [[frozen, other], runners] = [members("front"), members("runner")]
      assert.lengthOf(runners, 1)

      process.kill(frozen, "SIGSTOP")
      // Those that wait for the frozen front end with it.
      assert.sameMembers([...new Set(yield* Effect.timeout(statusesAt(url, 40), 60_000))], [200, "ECONNRESET"])
      yield* server.says(/frozen for 15 s, and killed[^]*was restarted/, 120_000)

      assert.isUndefined(startTime(frozen))
      assert.lengthOf(members("front"), 2)
      assert.include(members("front"), other)
      assert.deepStrictEqual(members("runner"), runners)
      assert.deepStrictEqual([...new Set(yield* statusesAt(url, 40))], [200])
      yield* server.stop
    }),
  400_000
)
