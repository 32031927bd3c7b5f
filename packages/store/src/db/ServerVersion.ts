/** Checks the version of the Postgres server, before any other query. */
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Version 17 added `pg_c_utf8`, by which the schema sorts names, and `transaction_timeout`, which every session sets.
 */
const oldest = 17

export class ServerTooOld extends Schema.TaggedError<ServerTooOld>()("ServerTooOld", { found: Schema.String }) {
  override get message(): string {
    return `the Postgres server is version ${this.found}, and Rookery needs ${oldest} or newer: upgrade it, or name another server in DATABASE_URL`
  }
}

/**
 * Fails with `ServerTooOld`. Needs a connection without session settings, since an older server refuses those
 * (`operatorLayer`).
 */
export const requireVersion = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ number: string; text: string }>`
    SELECT current_setting('server_version_num') AS number, current_setting('server_version') AS text`
  if (Math.floor(Number(row!.number) / 10_000) < oldest) return yield* new ServerTooOld({ found: row!.text })
})
