/** Conditions for visible notifications, and the conversion of their rows. */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Notification from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { int2s } from "../db/Statement.ts"
import { hearsGroupOf } from "../groups/GroupSql.ts"
import { awaits } from "../groups/ImportantPosts.ts"
import { postWith } from "../posts/RecentPosts.ts"
import type { ShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import * as ReactionSql from "../reactions/ReactionSql.ts"
import { isWaitingMessage } from "./Holds.ts"
import * as MergedKinds from "./MergedKinds.ts"
import type { NotificationFilter, NotificationRow } from "./NotificationTypes.ts"

export interface StoredNotification {
  readonly id: bigint
  readonly account: AccountId
  readonly kind: number
  readonly from: AccountId
  readonly fromNo: LocalNo
  readonly object: bigint
  readonly groupKey: string | null
  readonly createdAt: Date
  readonly emoji?: string | null
  readonly isImportant?: boolean
}

/** The emoji of the like that a notification is about, as it is now. */
export const emojiColumn = (about: string, from: string): string =>
  `CASE WHEN ${about}.kind = ${Notification.numberOf("favourite")} THEN ${
    ReactionSql.emojiOf(from, `${about}.object`)
  } END AS emoji`

const mention = Notification.numberOf("mention")
const status = Notification.numberOf("status")
const ofNewPosts = (["mention", "quote", "status"] as const).map(Notification.numberOf).join(", ")

/** Whether a notification tells of a post that is important now. */
export const importantColumn = (about: string): string =>
  `${about}.kind IN (${ofNewPosts}) AND marking_of(${about}.object) IS NOT NULL AS "isImportant"`

/** Columns of `notifications n`, with the kind and the object of the row `about`. */
export const columnsAbout = (about: string): string => `
  n.id, n.account, ${about}.kind, ${about}.object, n.from_account AS "from", n.group_key AS "groupKey",
  (SELECT w.no FROM authors w WHERE w.account = n.from_account) AS "fromNo", n.created_at AS "createdAt",
  ${emojiColumn(about, "n.from_account")}, ${importantColumn(about)}`

export const notificationColumns = columnsAbout("n")

export const objectOf = (object: bigint): PostId | null => object <= 0n ? null : object as PostId

/** What is no post is stored with its id negated. */
export const subjectOf = (object: bigint): { readonly subject?: bigint } => object < 0n ? { subject: -object } : {}

export const notificationOf = (row: StoredNotification): NotificationRow => ({
  id: row.id,
  account: row.account,
  kind: Notification.kindOf(row.kind)!,
  from: row.from,
  fromNo: row.fromNo,
  object: objectOf(row.object),
  ...subjectOf(row.object),
  ...row.emoji && { emoji: row.emoji },
  ...row.isImportant && { isImportant: true },
  // Mastodon's apps expect every mention to stand alone.
  groupKey: (row.kind === mention ? null : row.groupKey) ?? `ungrouped-${row.id}`,
  createdAt: row.createdAt.getTime()
})

export const kindNumbers = (kinds: ReadonlyArray<Notification.NotificationKind>) =>
  int2s(kinds.map(Notification.numberOf))

/** Whether the owner of `n` has any row of a kind, as the CTE `ownerOf` names them. */
type OwnerHas = (rows: "blocks" | "blockers" | "mutes" | "muted_threads") => string

/**
 * A CTE for statements that check many notifications of one person. Most people block and mute nobody, and then need
 * no such lookups for each notification.
 */
export const ownerOf = (
  sql: SqlClient.SqlClient,
  account: AccountId
): Statement.Fragment => sql`owner AS MATERIALIZED (SELECT
    EXISTS (SELECT FROM blocks WHERE account = ${account}) AS blocks,
    EXISTS (SELECT FROM blocks WHERE target = ${account}) AS blockers,
    EXISTS (SELECT FROM mutes WHERE account = ${account}) AS mutes,
    EXISTS (SELECT FROM conversation_mutes WHERE account = ${account}) AS muted_threads)`

const knownOwner: OwnerHas = (rows) => `(SELECT ${rows} FROM owner)`
const anyOwner: OwnerHas = () => "true"

const isMutedThread = "account = n.account AND thread = coalesce(p.conversation, p.id) AND created_at <= n.created_at"

/** The post of `n` still exists, its group is not silenced, and the owner had not muted its conversation before. */
const hasObject = (
  has: OwnerHas
): string => `(n.object = 0 OR EXISTS (SELECT FROM ${
  postWith("n.object", "id, author, conversation, deleted_at, parts")
} p WHERE p.deleted_at IS NULL AND ${hearsGroupOf("n.account", "p")}
  AND NOT (${has("muted_threads")} AND ${hasRow("conversation_mutes", isMutedThread)})))`

const isActiveMute = "notifications AND (expires_at IS NULL OR expires_at > now())"

/** The SQL function `hears` for the two people of `n`. A call would set up these lookups again for each row. */
const hearsSender = (has: OwnerHas): string => `(NOT is_remote(n.account)
  AND ${hasRow("authors", "account = n.from_account AND NOT disabled")}
  AND NOT (${has("blocks")} AND ${hasRow("blocks", "account = n.account AND target = n.from_account")})
  AND NOT (${has("blockers")} AND ${hasRow("blocks", "account = n.from_account AND target = n.account")})
  AND NOT (${has("mutes")} AND ${
    hasRow("mutes", `account = n.account AND target = n.from_account AND ${isActiveMute}`)
  }))`

const ofGroupRoles = (["group.owner", "group.moderator"] as const).map(Notification.numberOf).join(", ")
const alwaysShown = Notification.kindsWith("isAlwaysShown").map(Notification.numberOf).join(", ")

/**
 * The sender of `n` is neither blocked nor muted, and its post still exists. People are also notified of the end of
 * their own polls. Blocks and mutes do not apply to notifications for or from the staff (`0061_reports`). Those
 * about groups and decided reports have their own rules (`0107_group_events`). An appeal has the rules of a sign-up.
 * The failure of a scheduled post shows until the post is deleted or gets a new time. So does a hold or a rejection.
 */
const allowedWith = (has: OwnerHas, objectCondition = hasObject(has)): string => `CASE
  WHEN n.kind IN (${alwaysShown}) THEN true
  WHEN n.kind = ${Notification.numberOf("review.approval")}
    THEN CASE WHEN n.object < 0 THEN ${hasRow("scheduled_posts", "id = -n.object")} ELSE ${objectCondition} END
  WHEN n.kind = ${Notification.numberOf("admin.appeal")}
    THEN shows_staff_notification(n.account, ${Notification.numberOf("admin.sign_up")}::smallint, 0, n.from_account)
  WHEN n.kind IN (${Notification.unpublishedKinds.map(Notification.numberOf).join(", ")})
    THEN ${hasRow("scheduled_posts", "id = -n.object AND attempt_at IS NULL")}
  WHEN n.kind IN (${ofGroupRoles}) THEN shows_group_role(n.account, -n.object)
  WHEN n.kind >= ${Notification.numberOf("group.invitation")} THEN shows_own_notification(n.account, n.kind, -n.object)
  WHEN n.object < 0 THEN shows_staff_notification(n.account, n.kind, -n.object, n.from_account)
  ELSE (n.account = n.from_account OR ${hearsSender(has)}) AND ${objectCondition} END`

export const allowedCondition = allowedWith(anyOwner)

/** The person may see `n` in their list. */
export const visibleCondition = `NOT n.dismissed AND ${allowedCondition}`

/** The same in a statement that has `ownerOf`. */
export const visibleToOwner = `NOT n.dismissed AND ${allowedWith(knownOwner)}`

/** `allowedCondition` for a notification whose post is that of a newer, allowed one. It needs `ownerOf`. */
export const senderAllowedForOwner = allowedWith(knownOwner, "true")

/** `n` is in a group of replies, so its post says nothing about the rest of its group. */
export const isGroupedReply = `(n.kind = ${mention} AND n.group_key IS NOT NULL)`

/** The part of `allowedCondition` that concerns the post of `n`. It needs `ownerOf`. */
export const postAllowedForOwner = `(n.object < 0 OR ${hasObject(knownOwner)})`

/** `n` is about no post, or about one that the viewer may see. */
export const hasVisiblePost = (sql: SqlClient.SqlClient, to: ShownTo | undefined): Statement.Fragment =>
  to === undefined ? sql`true` : sql`(n.object <= 0 OR (true ${onlyVisible(sql, to, "n.object")}))`

/**
 * `n` is no grouped reply, or its owner may see the reply. The caller of a page checks only the newest post of a group, so
 * a hidden reply would hide the others. It needs `ownerOf`.
 */
export const isNoHiddenReply = (
  sql: SqlClient.SqlClient,
  viewer: AccountId
): Statement.Fragment => sql`(NOT ${sql.literal(isGroupedReply)}
    OR ${sql.literal(postAllowedForOwner)} AND ${hasVisiblePost(sql, { viewer, context: "named" })})`

/** `n` has another kind than `status`, or tells of an important post that its owner has not acknowledged. */
export const isNoOrdinaryPost = `(n.kind <> ${status} OR ${awaits("n.object", "n.account")})`

/** Apps open a notification request with this filter, so it selects the held messages that the request counts. */
export const opensRequest = ({ from, includeFiltered }: NotificationFilter): boolean =>
  from !== undefined && includeFiltered

/** `n` belongs to the account and matches the filter. */
export const matchesFilter = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  filter: NotificationFilter,
  isVisible: string = visibleCondition
): Statement.Fragment => sql`n.account = ${account} AND ${MergedKinds.matches(sql, filter)}
    AND (${filter.from ?? null}::bigint IS NULL OR n.from_account = ${filter.from ?? null}::bigint)
    AND (${filter.includeFiltered} OR NOT n.filtered)
    AND ${sql.literal(opensRequest(filter) ? `(${isVisible} OR ${isWaitingMessage})` : isVisible)}
    ${sql.literal(filter.withoutOrdinaryPosts === true ? `AND ${isNoOrdinaryPost}` : "")}`

/** The group key of the notification `n`. */
export const keyOf = (
  sql: SqlClient.SqlClient,
  grouped: ReadonlyArray<Notification.NotificationKind>
): Statement.Fragment => sql`CASE WHEN n.group_key IS NOT NULL AND n.kind = ANY(${
  kindNumbers(grouped)
}) THEN n.group_key
    ELSE 'ungrouped-' || n.id END`
