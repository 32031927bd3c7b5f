/** Reservations of usernames that must be unique across datacenters. Unused with a single datacenter. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Names that this datacenter decides. `home` is the number of the datacenter that owns the account. `state` is 0 for
 * reserved and 1 for confirmed.
 */
const claims = `
CREATE TABLE username_claims (
  key text PRIMARY KEY,
  home smallint NOT NULL,
  account bigint NOT NULL,
  state smallint NOT NULL DEFAULT 0,
  expires_at timestamptz NOT NULL
)`

/**
 * Accounts that this datacenter is about to create. Without this row the creation fails, so deleting the row abandons
 * it.
 */
const attempts = [
  `
CREATE TABLE username_attempts (
  account bigint PRIMARY KEY,
  started_at timestamptz NOT NULL DEFAULT now()
)`,
  "CREATE INDEX username_attempts_age ON username_attempts (started_at)"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([claims, ...attempts], (text) => sql.unsafe(text), { discard: true })
})
