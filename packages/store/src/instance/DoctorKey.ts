/**
 * A key with which `rookery doctor` proves to a front that both use the same database. It is a pair of advisory locks,
 * so nothing is stored, and it ends with the session even if the doctor is killed.
 */
import { Effect, type Scope } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { hash, randomBytes } from "node:crypto"

/** With only 64 bits, somebody could search for a key that names one of the locks that servers hold. */
const locksOf = (key: string): readonly [bigint, bigint] => {
  const digest = hash("sha256", key, "buffer")
  return [digest.readBigInt64BE(0), digest.readBigInt64BE(8)]
}

/** Makes a key that is valid until the scope closes. */
export const hold: Effect.Effect<string, SqlError.SqlError, SqlClient.SqlClient | Scope.Scope> = Effect.gen(
  function*() {
    const key = randomBytes(32).toString("base64url")
    const connection = yield* (yield* SqlClient.SqlClient).reserve
    yield* connection.executeValues("SELECT pg_advisory_lock($1)::text, pg_advisory_lock($2)::text", locksOf(key))
    // The server notices the end of a session only after a moment. If this fails, that end releases them.
    const unlock = connection.executeValues("SELECT pg_advisory_unlock_all()::text", [])
    yield* Effect.addFinalizer(() => Effect.ignore(Effect.timeout(unlock, "1 second")))
    return key
  }
)

export const isHeld = (sql: SqlClient.SqlClient, key: string): Effect.Effect<boolean, SqlError.SqlError> => {
  const [one, other] = locksOf(key)
  return Effect.map(
    sql<{ isFree: boolean }>`
      SELECT pg_try_advisory_xact_lock_shared(${one}) OR pg_try_advisory_xact_lock_shared(${other}) AS "isFree"`,
    ([row]) => !row!.isFree
  )
}
