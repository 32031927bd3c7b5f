/** Columns of accounts, and their conversion. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Invisible from "@rookery/domain/text/Invisible"
import type { SqlClient } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import type { AccountRow } from "./AccountTypes.ts"
import { allFollowers } from "./FollowerSql.ts"

export interface Row extends Omit<Required<AccountRow>, "custom" | "disabledAt" | "lastStatusAt"> {
  readonly custom: string | null
  readonly disabledAt: Date | null
  readonly lastStatusAt: Date | null
}

/** Maximum usernames in one profile that become links. */
const namedMax = 50

/** SQL for the usernames in a profile that belong to accounts. Most profiles have no `@`, and cost no query. */
const named = `CASE WHEN a.note !~ '[@\uff20]' AND a.fields::text !~ '[@\uff20]' THEN '{}' ELSE ARRAY(
    SELECT DISTINCT k.username FROM (
      SELECT lower(m[1]) FROM regexp_matches(a.note || ' ' || a.fields::text, '[@\uff20]([A-Za-z0-9_]+)', 'g') m LIMIT ${namedMax}
    ) n (key), LATERAL (
      SELECT username FROM accounts WHERE username_key = n.key AND disabled_at IS NULL
      UNION ALL SELECT username FROM former_usernames f
      WHERE username_key = n.key AND redirects AND (SELECT disabled_at IS NULL FROM accounts WHERE id = f.account) LIMIT 1
    ) k
  ) END`

/** NULL for a person. The posts of a group are their authors' own, so its row in `authors` does not count them. */
const ofGroup = (aggregate: string): string =>
  `CASE WHEN g.account IS NOT NULL THEN (SELECT ${aggregate} FROM group_counts WHERE group_id = a.id) END`
const lastPostTime = `to_timestamp(((max(last_post) >> 22) + ${Snowflake.epochMillis}) / 1000.0)`

const columns = `
  a.id, a.no, a.shard, a.username, a.display_name AS "displayName", a.note, a.locked, a.bot, a.remote,
  g.account IS NOT NULL AS "isGroup",
  coalesce(o.role IN ('admin', 'owner'), false) AS admin, CASE WHEN o.role IN ('moderator', 'owner') THEN o.role END AS role,
  x.sensitized IS TRUE AS sensitized, x.limited IS TRUE AS limited, x.frozen IS TRUE AS frozen,
  a.disabled_at IS NOT NULL AND (SELECT u.pending FROM sign_ups u WHERE u.account = a.id) IS TRUE AS pending,
  a.discoverable, a.fields, a.custom, a.default_privacy AS "defaultPrivacy", a.default_sensitive AS "defaultSensitive",
  coalesce(a.default_quote_policy, 'public') AS "defaultQuotePolicy", a.replies_as_comments IS TRUE AS "repliesAsComments",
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
  LEFT JOIN account_roles o ON o.account = a.id LEFT JOIN restrictions x ON x.account = a.id
  LEFT JOIN LATERAL (SELECT account FROM groups WHERE account = a.id LIMIT 1) g ON true`

/** The accounts are `a`. */
export const selectAccounts = `SELECT ${columns} FROM ${tables}`

/** Only the counters of the accounts of this datacenter among `ids`. Each table is scanned once for all accounts. */
export const selectOwnCounters = (sql: SqlClient.SqlClient, ids: ReadonlyArray<AccountId>) => {
  const isWanted = sql`account = ANY(${int8s(ids)})`
  return sql<Pick<AccountRow, "id" | "followers" | "following" | "statuses" | "lastStatusAt">>`
    SELECT a.id, a.followers, a.following, coalesce(g.statuses, a.statuses) AS statuses,
      millis_of(coalesce(g.last_status_at, a.last_status_at))::float8 AS "lastStatusAt"
    FROM (
      SELECT account AS id, max(followers) AS followers, max(following) AS following, max(statuses) AS statuses,
        max(last_status_at) AS last_status_at, bool_or(is_group) AS is_group
      FROM (
        SELECT account, followers + followers_elsewhere AS followers, NULL::int AS following, statuses, last_status_at,
          false AS is_group
        FROM authors WHERE ${isWanted}
        UNION ALL SELECT account, NULL, following - private_groups, NULL, NULL, false FROM readers WHERE ${isWanted}
        UNION ALL SELECT account, NULL, NULL, NULL, NULL, true FROM groups WHERE ${isWanted}
      ) parts GROUP BY account
    ) a CROSS JOIN LATERAL (
      SELECT sum(posts)::int AS statuses, ${sql.literal(lastPostTime)} AS last_status_at
      FROM group_counts WHERE a.is_group AND group_id = a.id
    ) g WHERE a.following IS NOT NULL`
}

/** Copies field by field, which gives all accounts one shape. Spreading so many costs more than the query. */
const usualOf = (row: Row): AccountRow => ({
  id: row.id,
  no: row.no,
  shard: row.shard,
  username: row.username,
  displayName: Invisible.emptyIfBlank(row.displayName),
  note: row.note,
  locked: row.locked,
  bot: row.bot,
  remote: row.remote,
  isGroup: row.isGroup,
  admin: row.admin,
  role: row.role,
  sensitized: row.sensitized,
  limited: row.limited,
  frozen: row.frozen,
  pending: row.pending,
  discoverable: row.discoverable,
  fields: row.fields,
  defaultPrivacy: row.defaultPrivacy,
  defaultSensitive: row.defaultSensitive,
  defaultQuotePolicy: row.defaultQuotePolicy,
  ...row.repliesAsComments && { repliesAsComments: true },
  defaultLanguage: row.defaultLanguage,
  avatar: row.avatar,
  header: row.header,
  indexable: row.indexable,
  hideCollections: row.hideCollections,
  showMedia: row.showMedia,
  showMediaReplies: row.showMediaReplies,
  showFeatured: row.showFeatured,
  avatarDescription: row.avatarDescription,
  headerDescription: row.headerDescription,
  attributionDomains: row.attributionDomains,
  named: row.named,
  followers: row.followers,
  following: row.following,
  privateGroups: row.privateGroups,
  statuses: row.statuses,
  disabledAt: row.disabledAt?.getTime() ?? null,
  lastStatusAt: row.lastStatusAt?.getTime() ?? null
})

export const accountOf = (row: Row): AccountRow =>
  row.custom === null ? usualOf(row) : { ...usualOf(row), custom: row.custom }
