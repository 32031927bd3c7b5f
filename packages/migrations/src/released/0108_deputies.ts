/** What lets two cells decide about usernames and addresses while a third is unavailable (docs/operations/cells.md). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // The cells that have begun to copy what this one has given out.
  "CREATE TABLE deputies (cell smallint PRIMARY KEY, since timestamptz NOT NULL DEFAULT now())",
  // How far this cell has copied the others. `part` is null at the end.
  `CREATE TABLE deputy_copies (
     cell smallint PRIMARY KEY, epoch text NOT NULL, restored_at bigint NOT NULL, part text, after text,
     last_app bigint NOT NULL)`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
