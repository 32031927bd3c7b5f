import { assert, it } from "@effect/vitest"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { migrate } from "@rookery/store/db/Migrate"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import { connect } from "../bench/clients/Query.ts"
import * as Program from "../cluster/Program.ts"
import * as History from "./History.ts"

it.live(
  "ten years are replaced with the shipped settings, and with too few locks the error names the setting",
  () =>
    Effect.gen(function*() {
      const [data, folder] = [yield* Program.folder, yield* Program.folder]
      const file = join(data, "backup")
      const start = (settings = {}) => EmbeddedPostgres.start({ folder, settings: { fsync: "off", ...settings } })
      const rookery = (url, ...args) => Program.run("rookery", args, { DATA_DIR: data, DATABASE_URL: url })

      yield* Effect.scoped(Effect.gen(function*() {
        const { url } = yield* start({ max_connections: "50", max_locks_per_transaction: "64" })
        const sql = yield* connect(url)
        yield* Effect.provideService(migrate, SqlClient.SqlClient, sql)
        yield* History.addPartitions(sql, { months: 120, members: 0, posts: 0 }, Date.now())
        assert.include((yield* rookery(url, "backup", file)).output, "wrote and checked")
        assert.include(
          (yield* rookery(url, "restore", file, "--replace", "--exact")).output,
          "raise max_locks_per_transaction"
        )
      }))
      const { code, output } = yield* rookery((yield* start()).url, "restore", file, "--replace", "--exact")
      assert.strictEqual(code, 0, output)
    }),
  600_000
)
