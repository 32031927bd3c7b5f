/** Moves of accounts between datacenters. Unused with a single datacenter. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Both datacenters have a row. `finished` means that this one has done its part. In the new datacenter, `received`
 * collects a page of data that needs several messages.
 */
export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  sql.unsafe(`
    CREATE TABLE account_moves (
      former bigint PRIMARY KEY,
      successor bigint NOT NULL UNIQUE,
      username text NOT NULL,
      finished boolean NOT NULL DEFAULT false,
      received bytea NOT NULL DEFAULT ''
    )`))
