/**
 * Filters of each account, as a list in JSON (domain/Filters.ts). A row stays when its last filter goes, so that
 * versions never repeat.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  sql.unsafe(`
    CREATE TABLE filters (
      account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
      version integer NOT NULL,
      list jsonb NOT NULL
    )`))
