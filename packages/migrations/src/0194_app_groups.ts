/** The groups that apps own, and the switches of apps. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.all([
    sql`CREATE TABLE app_groups (app bigint, id_hash text, external_id text, account bigint, PRIMARY KEY (app, id_hash))`,
    sql`CREATE INDEX app_groups_of_account ON app_groups (account)`,
    sql`SELECT replicate_table('app_groups')::text`,
    sql`CREATE TABLE app_switches (app bigint, name text, PRIMARY KEY (app, name))`,
    sql`SELECT replicate_table('app_switches')::text`
  ], { discard: true }))
