/** A Postgres for one bench with default settings, so every commit is written to disk. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { run } from "@rookery/scripts/testing/ChildProgram"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { Effect, Redacted } from "effect"
import { join } from "node:path"
import { temporaryFolder } from "./harness/TemporaryFolder.ts"

const settingsOf = (url: string) => ({ url: Redacted.make(url), maxConnections: 8, applicationName: "bench" })

const migrateWith = (checkout: string, url: string) =>
  Effect.flatMap(
    run({
      script: join(checkout, "scripts/bootstrap.mjs"),
      args: ["rookery", "migrate"],
      cwd: checkout,
      env: { DATABASE_URL: url },
      isShown: false
    }),
    ({ code, output }) =>
      code === 0 ? Effect.void : Effect.fail(new Error(`${checkout} could not migrate:\n${output.trimEnd()}`))
  )

/**
 * Starts a database that lasts until the scope closes. It has the schema of `checkout`, by default of this one. Its
 * files are deleted at the end, unless they are in `keptFolder`.
 */
export const postgresFor = Effect.fnUntraced(function*(checkout?: string, keptFolder?: string) {
  const folder = keptFolder ?? (yield* temporaryFolder)
  const server = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres") })
  if (checkout === undefined) yield* Effect.provide(migrate, Client.operatorLayer(settingsOf(server.url)))
  else yield* migrateWith(checkout, server.url)
  return server
})

export const postgres = postgresFor()

/** Starts the same database, and returns the layer of its connection pool. */
export const database = Effect.map(postgres, ({ url }) => Client.layer(settingsOf(url)))
