/** The other datacenters that an app has chosen for its accounts. Their fronts take its keys, and exports ask them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.andThen(
    sql`CREATE TABLE app_datacenters (app bigint, datacenter smallint, PRIMARY KEY (app, datacenter))`,
    Effect.asVoid(sql`SELECT replicate_table('app_datacenters')::text`)
  ))
