/** Who shows others that they are online. A part of `NotificationPolicyStore`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { operations } from "../db/Statement.ts"
import { followeesOf } from "../relations/FolloweeSql.ts"
import { isMuteActive } from "../relations/RelationRules.ts"

/**
 * Selects those in the array `people` for whom the SQL function `hears` accepts `other`. Each call of that function would
 * make four lookups.
 */
const hearing = (sql: SqlClient.SqlClient, people: Statement.Fragment, other: AccountId): Statement.Fragment => sql`
  SELECT unnest(${people}) WHERE EXISTS (SELECT FROM authors WHERE account = ${other} AND NOT disabled)
  EXCEPT SELECT target FROM blocks WHERE account = ${other}
  EXCEPT SELECT account FROM blocks WHERE target = ${other} AND account = ANY(${people})
  EXCEPT (SELECT account FROM mutes m WHERE account = ANY(${people}) AND target = ${other} AND notifications
    AND ${sql.literal(isMuteActive)} ORDER BY account)`

export const make = (sql: SqlClient.SqlClient) => operations("NotificationPolicyStore", {
  setPresenceShown: (account: AccountId, shown: boolean) =>
    Effect.asVoid(
      shown
        // Fronts of 0.11 hide whoever has a row in `presence_hidden`.
        ? sql`
          WITH cleared AS (DELETE FROM presence_hidden WHERE account = ${account})
          INSERT INTO presence_shown (account) VALUES (${account}) ON CONFLICT DO NOTHING`
        : sql`DELETE FROM presence_shown WHERE account = ${account}`
    ),
  presenceShown: (account: AccountId) =>
    Effect.map(sql`SELECT FROM presence_shown WHERE account = ${account}`, (rows) => rows.length > 0),
  /**
   * Followees of `account` who show their presence and have not blocked or muted `account`. Returns the latest
   * followed first, at most `limit`. Of remote ones, only their datacenter knows that. The `GROUP BY` replaces
   * a join, which would descend the index of accounts for each of them.
   */
  followeesShowingPresence: (account: AccountId, limit: number) => sql<{ id: AccountId; no: number; shard: number }>`
    WITH followed AS MATERIALIZED (SELECT ${followeesOf(sql, account)} AS ids),
    shown AS MATERIALIZED (SELECT account FROM presence_shown WHERE account = ANY((TABLE followed)::bigint[])),
    candidates AS MATERIALIZED (
      SELECT id, place FROM followed, unnest(ids) WITH ORDINALITY f (id, place)
      WHERE is_remote(id) OR id IN (${hearing(sql, sql`ARRAY(TABLE shown)`, account)})
    ), chosen AS MATERIALIZED (
      SELECT * FROM candidates WHERE id NOT IN (
        SELECT id FROM accounts WHERE id = ANY(ARRAY(SELECT id FROM candidates)) AND disabled_at IS NOT NULL)
      ORDER BY place LIMIT ${limit}
    )
    SELECT id, min(no) AS no, min(shard) AS shard FROM (
      SELECT id, no, shard, NULL AS place FROM accounts WHERE id = ANY(ARRAY(SELECT id FROM chosen))
      UNION ALL SELECT id, NULL, NULL, place FROM chosen
    ) halves GROUP BY id HAVING count(no) > 0 ORDER BY min(place)`
})
