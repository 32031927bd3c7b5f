/** Opens the embedded database as `rookery start` does, counts its starts there, and stops at the first input. */
import { PgClient } from "@effect/sql-pg"
import * as DataFolder from "@rookery/cluster/local/DataFolder"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { Effect, Redacted } from "effect"
import { Reactivity } from "effect/reactivity"
import { join } from "node:path"

const dataDir = process.env["DATA_DIR"]!

await Effect.gen(function*() {
  yield* DataFolder.lock(dataDir)
  // The loopback interface of a new network namespace is down.
  const settings = { listen_addresses: "", fsync: "off" }
  const { socketUrl } = yield* EmbeddedPostgres.start({ folder: join(dataDir, "postgres"), port: 5432, settings })
  const sql = yield* PgClient.make({ url: Redacted.make(socketUrl) })
  yield* sql`CREATE TABLE IF NOT EXISTS starts ()`
  yield* sql`INSERT INTO starts DEFAULT VALUES`
  console.log(`start ${(yield* sql`SELECT FROM starts`).length}.`)
  yield* Effect.promise(() => process.stdin.take(1).toArray())
}).pipe(Effect.scoped, Effect.provide(Reactivity.layer), Effect.runPromise).catch(({ message }) => {
  console.log(`refused: ${message}`)
  process.exitCode = 1
})
