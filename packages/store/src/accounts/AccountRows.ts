/** Columns of accounts, and their conversion. */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import { isGroup } from "../groups/GroupSql.ts"
import type { AccountRow } from "./AccountTypes.ts"
import { allFollowers } from "./FollowerSql.ts"

export interface Row extends Omit<AccountRow, "custom" | "disabledAt" | "lastStatusAt"> {
  readonly custom: string | null
  readonly disabledAt: Date | null
  readonly lastStatusAt: Date | null
}

/** Maximum usernames in one profile that become links. */
const namedMax = 50

/** SQL for the usernames in a profile that belong to accounts. Most profiles have no `@`, and cost no query. */
const named = `CASE WHEN a.note !~ '[@\uff20]' AND a.fields::text !~ '[@\uff20]' THEN '{}' ELSE ARRAY(
    SELECT k.username FROM accounts k WHERE k.disabled_at IS NULL AND k.username_key = ANY(ARRAY(
      SELECT lower(m[1]) FROM regexp_matches(a.note || ' ' || a.fields::text, '[@\uff20]([A-Za-z0-9_]+)', 'g') m LIMIT ${namedMax}
    ))
  ) END`

/** NULL for a person. The posts of a group are their authors' own, so its row in `authors` does not count them. */
const ofGroup = (aggregate: string): string => `(SELECT ${aggregate} FROM group_counts WHERE group_id = a.id)`
const lastPostTime = `to_timestamp(((max(last_post) >> 22) + ${Snowflake.epochMillis}) / 1000.0)`

const columns = `
  a.id, a.no, a.shard, a.username, a.display_name AS "displayName", a.note, a.locked, a.bot, a.remote,
  ${isGroup("a.id")} AS "isGroup",
  coalesce(o.role IN ('admin', 'owner'), false) AS admin, CASE WHEN o.role IN ('moderator', 'owner') THEN o.role END AS role,
  x.sensitized IS TRUE AS sensitized, x.limited IS TRUE AS limited, x.frozen IS TRUE AS frozen,
  a.disabled_at IS NOT NULL AND (SELECT u.pending FROM sign_ups u WHERE u.account = a.id) IS TRUE AS pending,
  a.discoverable, a.fields, a.custom, a.default_privacy AS "defaultPrivacy", a.default_sensitive AS "defaultSensitive",
  coalesce(a.default_quote_policy, 'public') AS "defaultQuotePolicy",
  a.default_language AS "defaultLanguage", a.avatar, a.header, coalesce(a.disabled_at, x.suspended_at) AS "disabledAt",
  a.indexable, a.hide_collections AS "hideCollections", a.show_media AS "showMedia", a.show_media_replies AS "showMediaReplies",
  a.show_featured AS "showFeatured", a.avatar_description AS "avatarDescription", a.header_description AS "headerDescription",
  a.attribution_domains AS "attributionDomains", ${named} AS named,
  ${allFollowers("a")} AS followers,
  coalesce(r.following - r.private_groups, w.following_elsewhere) AS following,
  coalesce(r.private_groups, 0) AS "privateGroups",
  coalesce(${ofGroup("sum(posts)::int")}, w.statuses) AS statuses,
  coalesce(${ofGroup(lastPostTime)}, w.last_status_at) AS "lastStatusAt"`

/** Roles and sanctions have tables of their own, which also hold those of other datacenters' accounts. */
const tables = `accounts a JOIN authors w ON w.account = a.id LEFT JOIN readers r ON r.account = a.id
  LEFT JOIN account_roles o ON o.account = a.id LEFT JOIN restrictions x ON x.account = a.id`

/** The accounts are `a`. */
export const selectAccounts = `SELECT ${columns} FROM ${tables}`

export const accountOf = ({ custom, ...row }: Row): AccountRow => ({
  ...row,
  ...custom !== null && { custom },
  disabledAt: row.disabledAt?.getTime() ?? null,
  lastStatusAt: row.lastStatusAt?.getTime() ?? null
})
