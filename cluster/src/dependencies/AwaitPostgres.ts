/** Waits for Postgres when a program starts. Fails if the server's version is too old. */
import * as Client from "@rookery/store/db/Client"
import { requireVersion } from "@rookery/store/db/ServerVersion"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { awaitDependency, type RetryPolicy } from "./AwaitDependency.ts"

/** Uses a separate connection, since an old server rejects the session settings of the pool. */
export const awaitPostgres = (url: string, retryPolicy: RetryPolicy, applicationName: string) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* awaitDependency({ name: "Postgres", setting: "DATABASE_URL", url, probe: sql`SELECT 1`, retryPolicy })
    yield* requireVersion
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName })))
