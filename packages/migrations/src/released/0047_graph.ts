/** Suggestions that people dismissed. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const dismissed = `
CREATE TABLE dismissed_suggestions (
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  target bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY,
  PRIMARY KEY (account, target)
)`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql.unsafe(dismissed)
  yield* sql.unsafe("CREATE INDEX dismissed_suggestions_of_target ON dismissed_suggestions (target)")
})
