/** Who shows others that they are online. A part of `NotificationPolicyStore`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations } from "../db/Statement.ts"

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
   * followed first, at most `limit`. Of remote ones, only their datacenter knows that.
   */
  followeesShowingPresence: (account: AccountId, limit: number) => sql<{ id: AccountId; no: number; shard: number }>`
    SELECT a.id, a.no, a.shard FROM follows f JOIN accounts a ON a.id = f.followee
    WHERE f.follower = ${account} AND f.active AND a.disabled_at IS NULL
      AND (a.remote OR (EXISTS (SELECT FROM presence_shown WHERE account = a.id) AND hears(a.id, ${account})))
    ORDER BY f.id DESC LIMIT ${limit}`
})
