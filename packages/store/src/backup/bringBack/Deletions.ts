/** Finds in the present database what was deleted, and by whom. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { accountDeletions } from "@rookery/domain/moderation/Moderation"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { int8s, type Sql, texts } from "../../db/Statement.ts"
import { shownAction } from "../../moderation/ModerationStore.ts"
import { groupOf, isOpen } from "../../posts/AudienceSql.ts"
import { blockedText } from "../../relations/RelationRules.ts"

export interface Selection {
  /** Accounts and groups, whoever has deleted them. */
  readonly accounts: ReadonlyArray<AccountId>
  /** Authors whose posts return if they were deleted after `after`, whoever has deleted them. */
  readonly authors: ReadonlyArray<AccountId>
  readonly after: Date | undefined
  /** Also takes all that the log attributes to the staff, a command or an app after `after`. */
  readonly takesLogged: boolean
}

/** The moderators of groups write to the log too. Somebody whose role has ended counts, as an intruder's does. */
const isByStaff = `(l.actor IS NULL OR ${hasRow("account_roles", "account = l.actor")}
  OR ${hasRow("moderation_log", "account = l.actor AND action = 'change_role'")})`

/** Who has made the entry `l` of the log. */
const deleter = `CASE WHEN ${shownAction} = 'delete_own_account' THEN 'the member'
  WHEN l.app_name IS NOT NULL THEN 'the app ' || l.app_name
  WHEN ${shownAction} = 'delete_app_account' THEN 'its app'
  WHEN l.actor IS NULL THEN 'a command'
  ELSE coalesce((SELECT '@' || username FROM accounts WHERE id = l.actor), 'an account that is deleted too') END`

export interface DeletedAccount {
  readonly id: AccountId
  readonly logEntry: bigint
  readonly deletedAt: Date
  readonly deletedBy: string
  /** Its deletion has begun, and the server has yet to finish it. */
  readonly isUnfinished: boolean
}

export const accounts = (
  sql: SqlClient.SqlClient,
  selection: Selection
): Sql<ReadonlyArray<DeletedAccount>> => sql<DeletedAccount>`
  SELECT l.account AS id, l.id AS "logEntry", l.at AS "deletedAt", ${sql.literal(deleter)} AS "deletedBy",
    r.account IS NOT NULL AS "isUnfinished"
  FROM (
    SELECT DISTINCT ON (account) * FROM moderation_log l
    WHERE ${sql.literal(shownAction)} = ANY(${texts(accountDeletions)}) ORDER BY account, id DESC
  ) l LEFT JOIN account_removals r USING (account)
  WHERE (r.account IS NOT NULL OR NOT EXISTS (SELECT FROM accounts WHERE id = l.account))
    AND (l.account = ANY(${int8s(selection.accounts)}) OR ${selection.takesLogged} AND l.at > ${
      selection.after ?? null
    }::timestamptz
      AND CASE ${sql.literal(shownAction)} WHEN 'delete_own_account' THEN false
        WHEN 'delete_group' THEN ${sql.literal(isByStaff)} ELSE true END)
  ORDER BY l.id`

export interface DeletedPost {
  readonly id: PostId
  readonly author: AccountId
  readonly editedAt: Date | null
  /** As stored. */
  readonly visibility: number
  readonly deletedBy: string
  /** For a repost: its post, if that is deleted too. */
  readonly deletedOriginal: PostId | null
  readonly isRepost: boolean
  /** Why it cannot return. */
  readonly obstacle: string | null
}

/**
 * The posts of the selection, those that were deleted with `returning`, and the reposts that were deleted with any of
 * these. A post in a group needs both its author and its group, so it also counts if it was deleted with the one that
 * has returned earlier. An entry of the log counts only for the deletion of its own transaction, since a post can be deleted again.
 */
export const posts = (
  sql: SqlClient.SqlClient,
  { after, authors, takesLogged }: Selection,
  returning: ReadonlyArray<DeletedAccount>
): Sql<ReadonlyArray<DeletedPost>> => {
  const isThere = (account: string) =>
    sql.literal(`(${account} IN (SELECT id FROM returning_accounts) OR ${hasRow("accounts", `id = ${account}`)})`)
  return sql<DeletedPost>`
    WITH returning_accounts AS MATERIALIZED (
      SELECT l.account AS id, l.at, ${sql.literal(deleter)} AS deleted_by FROM moderation_log l
      WHERE l.id = ANY(${int8s(returning.map(({ logEntry }) => logEntry))})
    ), returned_earlier AS MATERIALIZED (
      SELECT account AS id, deleted_at, at FROM (
        SELECT account, action, at, lag(at) OVER (PARTITION BY account ORDER BY id) AS deleted_at FROM moderation_log l
        WHERE ${sql.literal(shownAction)} = ANY(${texts([...accountDeletions, "bring_back"])})
      ) l WHERE action = 'bring_back'
    ), deleted AS MATERIALIZED (
      SELECT p.id, p.author, ${
        sql.literal(groupOf("p"))
      } AS group_id, p.repost_of, p.edited_at, p.visibility, p.deleted_at,
        CASE WHEN l.id IS NOT NULL THEN ${sql.literal(deleter)} END AS logged_deleter,
        l.id IS NOT NULL AND (${sql.literal(groupOf("p"))} IS NULL OR ${sql.literal(isByStaff)}) AS is_logged
      FROM posts p LEFT JOIN moderation_log l ON l.action = 'delete_post' AND l.post_id = p.id AND l.at = p.deleted_at
      WHERE p.deleted_at >= least(${after ?? null}::timestamptz, (SELECT min(at) FROM returning_accounts),
        (SELECT min(deleted_at) FROM returned_earlier))
    ), chosen AS MATERIALIZED (
      SELECT d.id, d.deleted_at, r.deleted_by FROM deleted d JOIN returning_accounts r ON r.id = d.author AND d.deleted_at >= r.at
      UNION ALL
      SELECT d.id, d.deleted_at, r.deleted_by FROM deleted d JOIN returning_accounts r ON r.id = d.group_id AND d.deleted_at >= r.at
      UNION ALL
      SELECT d.id, d.deleted_at, r.deleted_by
      FROM deleted d CROSS JOIN LATERAL (VALUES (d.author, d.group_id), (d.group_id, d.author)) pair (one, other)
      JOIN returning_accounts r ON r.id = pair.one
      JOIN returned_earlier e ON e.id = pair.other AND d.deleted_at BETWEEN e.deleted_at AND e.at
      UNION ALL
      SELECT id, deleted_at, coalesce(logged_deleter, 'the author or an app') FROM deleted
      WHERE deleted_at > ${after ?? null}::timestamptz
        AND (${takesLogged} AND is_logged OR author IN (SELECT unnest(${int8s(authors)})))
    ), with_reposts AS (
      SELECT DISTINCT ON (id) * FROM (
        SELECT id, deleted_by FROM chosen
        UNION ALL SELECT d.id, c.deleted_by FROM deleted d JOIN chosen c ON c.id = d.repost_of AND d.deleted_at >= c.deleted_at
      ) c ORDER BY id, deleted_by
    )
    SELECT d.id, d.author, d.edited_at AS "editedAt", d.visibility, c.deleted_by AS "deletedBy",
      d.repost_of IS NOT NULL AS "isRepost", CASE WHEN o.deleted_at IS NOT NULL THEN o.id END AS "deletedOriginal",
      CASE WHEN NOT ${isThere("d.author")} THEN 'the author is deleted'
        WHEN d.group_id IS NOT NULL AND NOT ${isThere("d.group_id")} THEN 'the group is deleted'
        WHEN ${sql.literal(isBlocked("d.group_id", "d.author"))} THEN 'the author is banned from the group'
        WHEN d.repost_of IS NULL THEN NULL
        WHEN o.author <> d.author AND NOT ${sql.literal(isOpen("o"))} THEN 'the reposted post is no longer public'
        WHEN ${sql.literal(`${isBlocked("o.author", "d.author")} OR ${blockedText("o.author", "d.author")}`)}
          THEN 'a block stands between the two authors'
        WHEN ${
          sql.literal(hasRow("reposts", "account = d.author AND post_id = o.id"))
        } THEN 'the post was reposted again'
      END AS obstacle
    FROM with_reposts c JOIN deleted d USING (id) LEFT JOIN LATERAL post_by_id(d.repost_of) o ON true ORDER BY d.id`
}

/** Either may be deleted. */
const isBlocked = (
  account: string,
  target: string
): string => `${hasRow("blocks", `account = ${account} AND target = ${target}`)}
  OR ${hasRow("ended_relations", `(subject, target, kind) = (${account}, ${target}, 'block')`)}`
