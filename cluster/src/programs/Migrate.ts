/** Updates a database to the schema of this version. */
import { type Configuration, load } from "@rookery/config/Load"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Blockers from "@rookery/store/db/Blockers"
import * as Client from "@rookery/store/db/Client"
import { checkShardCount, migrate, replaceSharedSettings, requireSchema, schemaOf } from "@rookery/store/db/Migrate"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { requireRights } from "@rookery/store/db/ServerChecks"
import { Console, Effect, Redacted } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { AdminError } from "../admin/AdminError.ts"
import * as database from "../admin/Database.ts"
import { awaitPostgres } from "../dependencies/AwaitPostgres.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import { enableReplication, requireOwnIds } from "../dependencies/OtherDatacenters.ts"
import { saveRows } from "../upgrade/BeforeMigration.ts"
import * as EarlierProcesses from "../upgrade/EarlierProcesses.ts"
import * as Derive from "./Derive.ts"

/** What a migrated database needs before runners and fronts start. */
export const forCluster = (configuration: Configuration) =>
  Effect.all([
    requireOwnIds(configuration),
    replaceSharedSettings(Derive.clusterWideSettings(configuration), DatabaseLock.LOCK),
    enableReplication(configuration)
  ], { discard: true })

export const program = Effect.scoped(Effect.gen(function*() {
  const configuration = yield* load
  const found = yield* database.find(configuration)
  const showRest = Effect.flatMap(
    SqlClient.SqlClient.use(OnlineChanges.report),
    Effect.forEach((line) => Console.log(line), { discard: true })
  )
  yield* withSettings(found.url, configuration, Effect.andThen(forCluster(configuration), showRest))
  yield* Console.log(`${found.what} is up to date`)
}))

const cannotMigrate = (error: Error) => {
  const reason = reasonOf(error)
  const todo = /permission denied|must be owner/.test(reason) ? ": the user of DATABASE_URL must own the database" : ""
  return Effect.fail(
    new AdminError({ message: `the migration of the database failed: ${error.message}: ${reason}${todo}` })
  )
}

/** Waits for the server, migrates, and checks that the database has the same shard count. Then runs `more`. */
export const on = <E = never>(
  url: string,
  retryPolicy: ReturnType<typeof Derive.retryPolicy>,
  shardsPerGroup: number,
  more: Effect.Effect<void, E, SqlClient.SqlClient> = Effect.void,
  before: Effect.Effect<void, AdminError | SqlError.SqlError, SqlClient.SqlClient> = Effect.void
) =>
  Effect.gen(function*() {
    // The migrator hides the error if it cannot create its own table.
    if ((yield* schemaOf) === undefined) yield* requireRights
    yield* EarlierProcesses.refuse
    yield* before
    yield* Effect.catchTag(migrate, "MigrationError", cannotMigrate)
    // Warns if the schema is newer.
    yield* requireSchema
    yield* checkShardCount(shardsPerGroup)
    yield* more
  }).pipe(
    Blockers.logDuring,
    (steps) => Effect.andThen(awaitPostgres(url, retryPolicy, "rookery migrate"), steps),
    Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery migrate" }))
  )

/** Like `on`, and first saves the rows of an embedded database. */
export const withSettings = <E>(
  url: string,
  configuration: Configuration,
  more: Effect.Effect<void, E, SqlClient.SqlClient>
) => {
  const before = configuration.databaseUrl === undefined ? saveRows(configuration) : Effect.void
  return on(url, Derive.retryPolicy(configuration), configuration.shardsPerGroup, more, before)
}
