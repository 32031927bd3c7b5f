/**
 * Safety mode keeps strangers away for a while, and changes no other setting. The SQL function `keeps_out` enforces it.
 * A part of `NotificationPolicyStore`.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { markerTimelines, numberOf } from "@rookery/domain/internal/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { idMax } from "../db/Paging.ts"
import { operation, operations, type Sql, type Stored } from "../db/Statement.ts"

const rowsPerStep = 500
const stepsMax = 40

/** The kinds to which a notification policy applies. */
const filterable =
  (["favourite", "reblog", "follow", "follow_request", "mention", "quote", "group.invitation"] as const)
    .map(numberOf)

const followOfSender = uniqueLookup("follows", { follower: "n.account", followee: "n.from_account" })

/** Has the conditions of `keeps_out` inline: a call would run two statements for each of up to 20,000 rows. */
const isFromStranger = `n.kind IN (${filterable.join()}) AND NOT n.filtered AND NOT n.dismissed
  AND (${numberOf("status")} = ANY(n.merged)) IS NOT TRUE AND n.from_account <> n.account
  AND NOT ${hasRow("account_roles", "account = n.from_account")}
  AND NOT ${hasRow(`${followOfSender} f`, "f.active")}`

/** The conversation of the owner of `n`, if `n` tells of a message. */
const conversationOf = `(
  SELECT v.id, v.unread FROM conversation_posts t, LATERAL (SELECT * FROM conversations WHERE id = t.conversation OFFSET 0) v
  WHERE n.kind = ${numberOf("mention")} AND t.post_id = n.object AND v.account = n.account LIMIT 1)`

/** CTEs that take the messages of `chosen` out of their conversations. Other participants' messages may still be unread. */
const holdMessages = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    taken AS (
      DELETE FROM conversation_posts WHERE ctid = ANY(ARRAY(
        SELECT (SELECT ctid FROM conversation_posts WHERE conversation = c.conversation AND post_id = c.object)
        FROM chosen c WHERE c.conversation IS NOT NULL))
    ), shortened AS (
      UPDATE conversations v SET unread = cardinality(v.people) > 1, last_post = (
        SELECT post_id FROM conversation_posts
        WHERE conversation = ANY(ARRAY[v.id]) AND post_id NOT IN (SELECT object FROM chosen WHERE conversation IS NOT NULL)
        ORDER BY conversation DESC, post_id DESC LIMIT 1)
      WHERE v.id = ANY(ARRAY(SELECT conversation FROM chosen))
    )`

/**
 * Returns a row with the next cursor if the slice was full. Reading a conversation does not move the marker of
 * notifications, so both must say that a message is unread.
 */
const holdSlice = (sql: SqlClient.SqlClient, account: AccountId, before: bigint) => sql<{ next: bigint }>`
    WITH slice AS MATERIALIZED (
      SELECT ctid AS address, * FROM notifications WHERE account = ${account} AND id < ${before} AND id > coalesce((
        SELECT last_read_id FROM markers
        WHERE account = ${account} AND timeline = ${markerTimelines.indexOf("notifications")}::smallint), 0)
      ORDER BY id DESC LIMIT ${rowsPerStep}
    ), chosen AS MATERIALIZED (
      SELECT n.address, n.id, n.from_account, n.object, v.id AS conversation
      FROM slice n LEFT JOIN LATERAL ${sql.literal(conversationOf)} v ON true
      WHERE ${sql.literal(isFromStranger)} AND v.unread IS NOT FALSE
    ), held AS (
      UPDATE notifications SET filtered = true WHERE ctid = ANY(ARRAY(SELECT address FROM chosen))
    ), requested AS (
      INSERT INTO notification_requests (account, from_account)
      SELECT ${account}::bigint, from_account FROM chosen GROUP BY from_account ORDER BY max(id)
      ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
    ), ${holdMessages(sql)}
    SELECT min(id) AS next FROM slice HAVING count(*) = ${rowsPerStep}::int`

export const make = (sql: SqlClient.SqlClient) => ({
  ...operations("NotificationPolicyStore", {
    /** Undefined while safety mode is off. */
    safetyModeEnd: (account: AccountId): Sql<Date | undefined> =>
      Effect.map(
        sql<{ at: Date }>`SELECT ends_at AS at FROM safety_modes WHERE account = ${account} AND ends_at > now()`,
        ([row]) => row?.at
      ),
    startSafetyMode: (account: AccountId, hours: number): Sql<void> =>
      Effect.asVoid(sql`
        INSERT INTO safety_modes VALUES (${account}, now() + ${hours}::int * interval '1 hour')
        ON CONFLICT (account) DO UPDATE SET ends_at = excluded.ends_at`),
    endSafetyMode: (account: AccountId): Sql<void> =>
      Effect.asVoid(sql`DELETE FROM safety_modes WHERE account = ${account}`)
  }),
  /** Moves the unread notifications and messages of those whom safety mode keeps out to the requests, newest first. */
  holdUnread: (account: AccountId): Stored<void> =>
    Effect.gen(function*() {
      let before: bigint = idMax
      for (let step = 0; step < stepsMax; step++) {
        const [full] = yield* operation("NotificationPolicyStore.holdUnread", holdSlice(sql, account, before))
        if (full === undefined) return
        before = full.next
      }
    })
})
