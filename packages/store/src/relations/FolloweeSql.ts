/** SQL for all the accounts that somebody follows. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { SqlClient, Statement } from "effect/sql"

/**
 * An array of their ids, the latest followed first. The order makes Postgres read them from an index alone. Look them up
 * with `= ANY`, which reads each page of the other index once: a join descends that index for each of up to 7,500 follows.
 */
export const followeesOf = (sql: SqlClient.SqlClient, follower: AccountId): Statement.Fragment =>
  sql`ARRAY(SELECT followee FROM follows WHERE follower = ${follower} AND active ORDER BY id DESC)`
