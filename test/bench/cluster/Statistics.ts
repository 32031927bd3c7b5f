import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Updates the planner's statistics of the tables that likes fill. Plans that were made for an empty table read a whole
 * index, until autovacuum analyzes it up to a minute later. Without this, a result would depend on that moment.
 */
export const analyzeLikes = (postgresUrl: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`ANALYZE likes, notifications, post_counts`).pipe(
    Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "bench" }))
  )
