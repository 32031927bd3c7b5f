/**
 * Safety mode keeps strangers away for a while, and changes no other setting. The SQL function `keeps_out` enforces it.
 * A part of `NotificationPolicyStore`.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { markerTimelines, numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { idMax } from "../db/Paging.ts"
import { int8s, operation, operations, type Sql, type Stored } from "../db/Statement.ts"
import { parentAuthorOf } from "../replies/ReplySql.ts"
import * as Holds from "./Holds.ts"

const rowsPerStep = 500
const stepsMax = 40

const followOfSender = uniqueLookup("follows", { follower: "n.account", followee: "n.from_account" })

/** Has the conditions of `keeps_out` inline: a call would run two statements for each of up to 20,000 rows. */
const isFromStranger = `NOT ${hasRow("account_roles", "account = n.from_account")}
  AND NOT ${hasRow(`${followOfSender} f`, "f.active")}`

/** The notifications to hold: those above an id that meet a condition. */
interface Selection {
  readonly above: Statement.Fragment
  readonly condition: string
  /** The search ends at a slice in which no row meets this condition. */
  readonly isInRange: string
}

/** Reading a conversation does not move the marker of notifications, so both must say that a message is unread. */
const unread = (sql: SqlClient.SqlClient, account: AccountId): Selection => ({
  above: sql`coalesce((
    SELECT last_read_id FROM markers
    WHERE account = ${account} AND timeline = ${markerTimelines.indexOf("notifications")}::smallint), 0)`,
  condition: `NOT n.dismissed AND ${Holds.ofConversation("unread")} IS NOT FALSE`,
  isInRange: "true"
})

const requestOfSender = uniqueLookup("notification_requests", { account: "n.account", from_account: "n.from_account" })

const isOfLastDay = "n.created_at > now() - interval '24 hours'"

const recent = (sql: SqlClient.SqlClient): Selection => ({
  above: sql`0`,
  condition: `CASE WHEN ${isOfLastDay} AND NOT n.filtered
    THEN NOT ${hasRow(`${requestOfSender} r`, "r.accepted")} AND NOT ${Holds.isInAnsweredChat} END`,
  isInRange: isOfLastDay
})

/** Returns a row with the next cursor if the slice was full and in range. */
const holdSlice = (sql: SqlClient.SqlClient, account: AccountId, which: Selection, before: bigint) => {
  const { above, condition, isInRange } = which
  const chosen = sql`SELECT n.account, n.id FROM slice n WHERE ${sql.literal(`${condition} AND ${isFromStranger}`)}`
  return sql<{ next: bigint }>`
    WITH slice AS MATERIALIZED (
      SELECT * FROM notifications WHERE account = ${account} AND id < ${before} AND id > ${above}
      ORDER BY id DESC LIMIT ${rowsPerStep}
    ), ${Holds.hold(sql, chosen)}
    SELECT min(id) AS next FROM slice n HAVING count(*) = ${rowsPerStep}::int AND bool_or(${sql.literal(isInRange)})`
}

const holdAll = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, name: string, account: AccountId, which: Selection) {
    let before: bigint = idMax
    for (let step = 0; step < stepsMax; step++) {
      const [full] = yield* operation(name, holdSlice(sql, account, which, before))
      if (full === undefined) return
      before = full.next
    }
  }
)

const notificationOfPost = uniqueLookup("notifications", {
  account: "reader.account",
  kind: "kinds.kind::smallint",
  object: "p.id",
  from_account: "p.author"
})

/**
 * An edit puts new text into notifications and conversations. This moves the posts to the requests of those mentioned,
 * answered or quoted people whose safety mode keeps the author out. `posts` selects ids. Call it in the edit's transaction: before
 * the edit, or after it with the people whom it no longer mentions.
 */
export const holdEdited = (
  sql: SqlClient.SqlClient,
  posts: Statement.Fragment,
  unmentioned: ReadonlyArray<bigint> = []
): Sql<void> => {
  const chosen = sql`
    SELECT k.account, k.id FROM (${posts}) AS edited (id), post_by_id(edited.id) p, LATERAL (
      SELECT account FROM post_mentions WHERE post_id = p.id UNION SELECT unnest(${int8s(unmentioned)})
      UNION SELECT ${sql.literal(parentAuthorOf("p", "p.reply_to"))}
      UNION SELECT o.author FROM quotes q, post_by_id(q.quoted) o WHERE q.post_id = p.id
    ) reader, (VALUES (${numberOf("mention")}::int), (${numberOf("quote")}::int)) AS kinds (kind),
      LATERAL ${sql.literal(notificationOfPost)} k
    WHERE keeps_out(reader.account, p.author)`
  return Effect.asVoid(sql`WITH ${Holds.hold(sql, chosen)} SELECT`)
}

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
    holdAll(sql, "NotificationPolicyStore.holdUnread", account, unread(sql, account)),
  /** The same for all that they sent in the last day. Accepted senders and answered chats stay. */
  holdRecent: (account: AccountId): Stored<void> =>
    holdAll(sql, "NotificationPolicyStore.holdRecent", account, recent(sql))
})
