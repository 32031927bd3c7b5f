/** Waits for Postgres when a program starts. Fails if Rookery cannot work with the server. */
import * as Client from "@rookery/store/db/Client"
import * as ServerChecks from "@rookery/store/db/ServerChecks"
import { requireVersion } from "@rookery/store/db/ServerVersion"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { awaitDependency, type RetryPolicy } from "./AwaitDependency.ts"

/**
 * Uses separate connections, since an old server rejects the session settings of the pool. Unless `onlyReads` is set,
 * it waits until the server takes writes and all earlier ones are durable. So a command that finds its work done cannot
 * report something that a failover would lose.
 */
export const awaitPostgres = (
  url: string,
  retryPolicy: RetryPolicy,
  applicationName: string,
  { onlyReads = false }: { readonly onlyReads?: boolean } = {}
) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const dependency = { name: "Postgres", setting: "DATABASE_URL", url, retryPolicy }
    yield* awaitDependency({ ...dependency, probe: sql`SELECT 1` })
    yield* requireVersion
    yield* ServerChecks.requireUtf8
    yield* ServerChecks.requireSessions
    if (!onlyReads) yield* awaitDependency({ ...dependency, probe: ServerChecks.requireWrites })
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName })))
