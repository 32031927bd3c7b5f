import * as Client from "@rookery/store/internal/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"

/** Runs one statement on a connection of its own, so that the database can be copied or dropped afterwards. */
export const query = <A extends object>(url: string, text: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe<A>(text)).pipe(
    Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery bench" }))
  )
