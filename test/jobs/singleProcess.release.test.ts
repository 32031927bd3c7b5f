import { assert, it } from "@effect/vitest"
import { embeddedFolder } from "@rookery/cluster/admin/Database"
import { Effect } from "effect"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"
import * as ThrowingJobs from "./ThrowingJobs.ts"

it.live(
  "every job of the single process logs an exception, goes on, and is in the catalog and in `status`",
  () =>
    Effect.gen(function*() {
      const env = { DATA_DIR: yield* Program.folder, PORT: "0" }
      yield* preparePostgres(embeddedFolder(env.DATA_DIR))
      const one = yield* ThrowingJobs.start("one", env)
      const [, opsUrl] = yield* one.says(/Metrics, for operators: (http:\S+)\/metrics/, 180_000)
      const headings = ["Every process", "Fronts", "Runners", "One runner at a time", "The single process"]
      const names = yield* ThrowingJobs.assertAllGoOn(opsUrl!, headings.flatMap(ThrowingJobs.described))

      const { output } = yield* Program.run("rookery", ["status"], env)
      for (const name of names) assert.include(output, `\n  ${name} `)
      assert.match(output, /\n {2}poll-endings +\d+ s ago, 1 failure\n/)
      assert.notInclude(output, "OVERDUE")
      yield* ThrowingJobs.assertAllLogged(one, names)
    }),
  300_000
)
