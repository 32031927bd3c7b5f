/** The progress of the sweep after a split. A cell is split only when no process of 0.11 runs. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
  CREATE TABLE split_sweep (
    other smallint PRIMARY KEY,
    last_version bigint NOT NULL,
    step text NOT NULL,
    position bigint,
    has_changed boolean NOT NULL DEFAULT false
  )`)
