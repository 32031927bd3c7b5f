/** Finds accounts by what the accounts of a spam wave share. It reads only posts that everybody may read. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Invisible from "@rookery/domain/text/Invisible"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { type CursorQuery, newestFirst, pageBy } from "../../db/Paging.ts"
import { int8s, operations, type Sql } from "../../db/Statement.ts"
import { isPerson } from "../../groups/GroupSql.ts"
import { isOpen } from "../../posts/AudienceSql.ts"
import { isUndecided } from "../../signUp/Applications.ts"
import { isOwnRow } from "../../timelines/AuthorIndexes.ts"

export const statuses = ["active", "pending", "unconfirmed", "suspended"] as const

/** An account must meet all given conditions. Only its own datacenter can check `emailDomain` and `posted`. */
export interface Filter {
  readonly status?: (typeof statuses)[number] | undefined
  readonly name?: string | undefined
  readonly emailDomain?: string | undefined
  /** A valid address or network. */
  readonly ip?: string | undefined
  /** Milliseconds since 1970. */
  readonly joinedAfter?: number | undefined
  readonly joinedBefore?: number | undefined
  readonly posted?: string | undefined
  readonly batch?: bigint | undefined
}

export interface Standing {
  readonly id: AccountId
  readonly role: Role
  readonly isPerson: boolean
  readonly isEstablished: boolean
  /** Somebody has let the account in. A wave can come that way too, so the staff decides whether that counts. */
  readonly isAdmitted: boolean
  readonly ownsGroup: boolean
  readonly openReports: number
}

export interface Excerpt {
  readonly id: PostId
  readonly author: AccountId
  readonly text: string
}

/** The search index would miss parts of links, and authors who opt out of it. So posts are scanned, up to these limits. */
const postsOfServerMax = 100_000
const postsOfAccountMax = 100

const excerptCharacters = 300

const decision = "SELECT FROM sign_up_decisions d WHERE d.account = a.id"

const hasStatus: Readonly<Record<(typeof statuses)[number], string>> = {
  active: "a.disabled_at IS NULL AND x.suspended_at IS NULL",
  pending: isUndecided,
  unconfirmed: `u.pending AND NOT u.confirmed AND NOT EXISTS (${decision} AND NOT d.approved)`,
  suspended: "(a.disabled_at IS NOT NULL OR x.suspended_at IS NOT NULL) AND u.pending IS NOT TRUE"
}

const invisible = `'[${Invisible.postgresClass}]'`

const postText = "concat_ws(' ', nullif(spoiler, ''), text)"

const newestPosts = (condition: string, limit: number, order: string = "id DESC"): string => `(
  SELECT id, author, ${postText} AS text FROM posts WHERE ${condition} AND deleted_at IS NULL AND ${isOpen()}
  ORDER BY ${order} LIMIT ${limit}) p`

/** With a plain equality, the planner may filter a whole archived month in the order of its primary key. */
const newestPostsOf = (author: string, condition: string = "true"): string =>
  newestPosts(`author = ANY(ARRAY[${author}]) AND ${isOwnRow} AND ${condition}`, postsOfAccountMax, "author, id DESC")

/** Ignores case, invisible characters, and look-alike forms such as mathematical letters. */
const folded = (
  sql: SqlClient.SqlClient,
  text: Statement.Fragment
): Statement.Fragment => sql`lower(CASE WHEN ${text} !~ '[^ -~]' THEN ${text}
    ELSE normalize(regexp_replace(${text}, ${sql.literal(invisible)}, '', 'g'), NFKC) END COLLATE pg_c_utf8)`

/** A `part` without visible characters is in no text. */
const contains = (sql: SqlClient.SqlClient, column: string, part: string): Statement.Fragment =>
  sql`strpos(${folded(sql, sql.literal(column))}, (SELECT nullif(${folded(sql, sql`${part}::text`)}, ''))) > 0`

const hasDomain = (sql: SqlClient.SqlClient, domain: string): Statement.Fragment =>
  sql.or(
    EmailSpellings.formsOf(`@${domain}`).flatMap((form) => [form, `.${form.slice(1)}`]).map((end) =>
      sql`right(coalesce(a.email, u.email), length(${end}::text)) = ${end}::text`
    )
  )

const hasPosted = (sql: SqlClient.SqlClient, part: string, { joinedAfter }: Filter): Statement.Fragment => {
  const matches = contains(sql, "p.text", part)
  if (joinedAfter === undefined) {
    const posts = sql.literal(newestPosts("true", postsOfServerMax))
    return sql`a.id = ANY(ARRAY(SELECT DISTINCT author FROM ${posts} WHERE ${matches}))`
  }
  const posts = sql.literal(newestPostsOf("a.id", "id > a.id"))
  return sql`EXISTS (SELECT FROM ${posts} WHERE ${matches})`
}

/** Ids end in 2094. */
const idAt = (millis: number): bigint => PastIds.floorAt(Math.max(0, Math.min(millis, Date.UTC(2090, 0))))

const given = <A>(value: A | undefined, condition: (value: A) => Statement.Fragment): Array<Statement.Fragment> =>
  value === undefined ? [] : [condition(value)]

const conditionsOf = (sql: SqlClient.SqlClient, filter: Filter): ReadonlyArray<Statement.Fragment> => [
  // Placeholders and remains of accounts of other datacenters.
  sql`a.username <> '' AND NOT a.gone`,
  // Groups have a list of their own.
  ...filter.name !== undefined || filter.status === "suspended" ? [] : [sql.literal(isPerson("a.id"))],
  ...given(filter.status, (status) => sql.literal(hasStatus[status])),
  ...given(filter.name, (part) => sql.or([contains(sql, "a.username", part), contains(sql, "a.display_name", part)])),
  ...given(filter.emailDomain, (domain) => hasDomain(sql, domain)),
  ...given(filter.ip, (network) => sql`u.ip <<= ${network}::text::inet`),
  ...given(filter.joinedAfter, (millis) => sql`a.id >= ${idAt(millis)}`),
  ...given(filter.joinedBefore, (millis) => sql`a.id < ${idAt(millis)}`),
  ...given(filter.posted, (part) => hasPosted(sql, part, filter)),
  ...given(filter.batch, (id) => sql`a.id = ANY(ARRAY(SELECT unnest(accounts) FROM account_batches WHERE id = ${id}))`)
]

/** Few accounts wait, and an index of `sign_ups` has only those. A range of `accounts` could be read whole. */
const pagedColumnOf = ({ status }: Filter): string =>
  status === "pending" || status === "unconfirmed" ? "u.account" : "a.id"

const createdAt = `to_timestamp(((who >> 22) + ${Snowflake.epochMillis}) / 1000.0)`

const establishedAge = "now() - interval '72 hours'"

/**
 * Only age, roles and the staff's vouching count, unlike in `is_newcomer`: a wave can also come through an invitation, or
 * be approved by mistake. Vouching is an approval without a mail. An applicant does not become established by waiting.
 */
const isEstablished = `NOT ${hasRow("sign_ups", "account = who AND NOT approved")}
  AND (${createdAt} <= ${establishedAge}
    OR ${hasRow("sign_ups", `account = who AND created_at <= ${establishedAge}`)}
    OR ${hasRow("sign_up_decisions", "account = who AND approved AND NOT mail")}
    OR ${hasRow("account_roles", "account = who")})`

/**
 * Any member can make a group's join link, so a sign-up with `group_only` was not invited. An account without a
 * sign-up was created by the operator, an import or an app. But the sign-up of a new remote account may still be on its way.
 */
const isAdmitted = `${hasRow("sign_ups", "account = who AND (vouched OR invited_by IS NOT NULL AND NOT group_only)")}
  OR ${hasRow("sign_up_decisions", "account = who AND approved")}
  OR NOT ${
    hasRow("sign_ups", "account = who")
  } AND (NOT is_remote(who) OR ${createdAt} <= now() - interval '5 minutes')`

export const make = (sql: SqlClient.SqlClient) => operations("AccountSearch", {
  /** Newest first. */
  find: (filter: Filter, query: CursorQuery): Sql<ReadonlyArray<AccountId>> =>
    Effect.map(
      sql<{ id: AccountId }>`
        SELECT a.id FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id LEFT JOIN restrictions x ON x.account = a.id
        WHERE ${sql.and(conditionsOf(sql, filter))} AND ${pageBy(sql, pagedColumnOf(filter), query)}`,
      (rows) => newestFirst(query, rows.map(({ id }) => id))
    ),
  /** Newest first. */
  standings: (ids: ReadonlyArray<AccountId>): Sql<ReadonlyArray<Standing>> => sql<Standing>`
    SELECT who AS id, coalesce((SELECT role FROM account_roles WHERE account = who), 'none') AS role,
      ${sql.literal(isPerson("who"))} AS "isPerson",
      ${sql.literal(isEstablished)} AS "isEstablished", ${sql.literal(isAdmitted)} AS "isAdmitted",
      ${sql.literal(hasRow("group_roles", "account = who AND role = 'owner'"))} AS "ownsGroup",
      (SELECT count(*)::int FROM reports WHERE target = who AND resolved_at IS NULL) AS "openReports"
    FROM unnest(${int8s(ids)}) who ORDER BY who DESC`,
  /** For each account of this datacenter, its newest post that contains `part`, or else its newest post with a text. */
  excerpts: (ids: ReadonlyArray<AccountId>, part: string): Sql<ReadonlyArray<Excerpt>> => sql<Excerpt>`
    SELECT e.* FROM unnest(${int8s(ids)}) who, LATERAL (
      SELECT id, author, left(text, ${excerptCharacters}::int) AS text
      FROM ${sql.literal(newestPostsOf("who"))}
      WHERE text <> '' ORDER BY ${contains(sql, "p.text", part)} DESC, id DESC LIMIT 1
    ) e WHERE NOT is_remote(who)`
})
