/** A sample of the objects that the media store must have. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { states } from "./MediaRows.ts"

const rowsMax = 50

/** One key for each stored upload among the newest rows. */
export const keys = Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ key: string }>`
    SELECT objects[1] AS key FROM (SELECT objects, state FROM media ORDER BY id DESC LIMIT ${
      sql.literal(`${rowsMax}`)
    }) newest
    WHERE state NOT IN (${states.pending}, ${states.expired}) AND cardinality(objects) > 0`).pipe(
  Effect.map((rows) => rows.map(({ key }) => key))
)
