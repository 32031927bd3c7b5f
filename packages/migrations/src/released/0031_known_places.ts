/**
 * Adds devices and networks of earlier logins. From there, owners can log in even while somebody else guesses their
 * password.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE known_places (
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    place_hash text NOT NULL,
    seen_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (account, place_hash)
  )`,
  "CREATE INDEX known_places_time ON known_places (seen_at)"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
