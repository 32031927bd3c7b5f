/** Who shows others that they are online. A part of `NotificationPolicyStore`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations } from "../db/Statement.ts"

/** Fronts of 0.10 know only `presence_hidden`. So a row there counts too, and each choice is written to both tables. */
const isShown = (account: string): string => `(EXISTS (SELECT FROM presence_shown WHERE account = ${account})
  AND NOT EXISTS (SELECT FROM presence_hidden WHERE account = ${account}))`

export const make = (sql: SqlClient.SqlClient) => operations("NotificationPolicyStore", {
  setPresenceShown: (account: AccountId, shown: boolean) => {
    const [from, to] = shown ? ["presence_hidden", "presence_shown"] : ["presence_shown", "presence_hidden"]
    return Effect.asVoid(sql`
      WITH cleared AS (DELETE FROM ${sql(from)} WHERE account = ${account})
      INSERT INTO ${sql(to)} (account) VALUES (${account}) ON CONFLICT DO NOTHING`)
  },
  presenceShown: (account: AccountId) =>
    Effect.map(
      sql`SELECT FROM (SELECT ${account}::bigint AS id) a WHERE ${sql.literal(isShown("a.id"))}`,
      (rows) => rows.length > 0
    ),
  /**
   * Followees of `account` who show their presence and have not blocked or muted `account`. Returns the latest
   * followed first, at most `limit`. Of remote ones, only their datacenter knows that.
   */
  followeesShowingPresence: (account: AccountId, limit: number) => sql<{ id: AccountId; no: number; shard: number }>`
    SELECT a.id, a.no, a.shard FROM follows f JOIN accounts a ON a.id = f.followee
    WHERE f.follower = ${account} AND f.active AND a.disabled_at IS NULL
      AND (a.remote OR (${sql.literal(isShown("a.id"))} AND hears(a.id, ${account})))
    ORDER BY f.id DESC LIMIT ${limit}`
})
