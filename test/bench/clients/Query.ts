import * as Client from "@rookery/store/db/Client"
import { Context, Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"

/** Opens a small pool until the scope closes. */
export const connect = (url: string) =>
  Effect.map(
    Layer.build(Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery bench" })),
    Context.get(SqlClient.SqlClient)
  )

/** Runs one statement on a connection of its own, so that the database can be copied or dropped afterwards. */
export const query = <A extends object>(url: string, text: string) =>
  Effect.scoped(Effect.flatMap(connect(url), (sql) => sql.unsafe<A>(text)))
