/**
 * Reads a person's notifications by group or by kind, without passing those of other groups and kinds. Each is one range
 * of an index. These are ordered by `id + 0`: for the order of `id`, a generic plan may filter through the primary key.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"
import type * as IndexBuild from "../db/online/IndexBuild.ts"
import { texts } from "../db/Statement.ts"

/** A withdrawn notification comes back if its cause is repeated. Any other dismissed one only prevents a new one. */
export const mayShow = "(withdrawn OR (NOT dismissed))"

/** The range of the replies in all of a person's groups. */
export const groupedReplies = `(kind = ${numberOf("mention")}) AND (group_key IS NOT NULL)`

export const indexOfReplies: IndexBuild.Definition = {
  name: "notifications_grouped_replies",
  table: "notifications",
  shape: `USING btree (account, filtered, ((id + 0))) WHERE (${groupedReplies} AND (NOT dismissed))`
}

export const indexes: ReadonlyArray<IndexBuild.Definition> = [{
  name: "notifications_of_group",
  table: "notifications",
  shape:
    `USING btree (account, group_key, dismissed, filtered, ((id + 0))) WHERE ((group_key IS NOT NULL) AND ${mayShow})`,
  replaces: "notifications_grouped"
}, {
  name: "notifications_single",
  table: "notifications",
  shape:
    "USING btree (account, kind, ((merged IS NULL)), filtered, ((id + 0))) WHERE ((group_key IS NULL) AND (NOT dismissed))"
}, indexOfReplies]

export interface Owner {
  readonly account: AccountId
  readonly includeFiltered: boolean
}

interface Part {
  /** Exclusive bounds of the ids. */
  readonly above?: Statement.Fragment | bigint
  readonly below?: Statement.Fragment | bigint
  readonly oldestFirst?: boolean
  /** A condition on `n`, which is checked only until there are enough rows. */
  readonly where?: Statement.Fragment
  readonly limit: number
}

/** A subquery for the first rows of `range`: one group, one `kind` and `merged` without a group, or `groupedReplies`. */
export const read = (
  sql: SqlClient.SqlClient,
  { account, includeFiltered }: Owner,
  range: string,
  { above, below, limit, oldestFirst = false, where }: Part
): Statement.Fragment => {
  const direction = sql.literal(oldestFirst ? "ASC" : "DESC")
  const rows = (isFiltered: string) => sql`(
    SELECT * FROM (
      SELECT * FROM notifications WHERE account = ${account} AND ${sql.literal(`${range} AND filtered = ${isFiltered}`)}
        AND NOT dismissed ${above === undefined ? sql`` : sql`AND id + 0 > ${above}`}
        ${below === undefined ? sql`` : sql`AND id + 0 < ${below}`}
      ORDER BY id + 0 ${direction} OFFSET 0
    ) n WHERE ${where ?? sql`true`} LIMIT ${limit})`
  return includeFiltered
    ? sql`(SELECT n.* FROM (VALUES (false), (true)) half (is_filtered), LATERAL ${rows("half.is_filtered")} n
        ORDER BY n.id ${direction} LIMIT ${limit})`
    : rows("false")
}

/** The size of a group, up to `limit`. The order makes Postgres count in the index. */
export const count = (
  sql: SqlClient.SqlClient,
  { account, includeFiltered }: Owner,
  range: Statement.Fragment,
  limit: number | null
): Statement.Fragment => sql`
  SELECT count(*)::int AS size FROM (
    SELECT FROM notifications WHERE account = ${account} AND ${range} AND NOT dismissed AND filtered <= ${includeFiltered}
    ORDER BY filtered LIMIT ${limit}::int) n`

/** Selects the keys of the person's groups that begin with one of the prefixes, at most `limit`, with one lookup for each. */
export const groupKeys = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  prefixes: ReadonlyArray<string>,
  limit: number
): Statement.Fragment => sql`
  WITH RECURSIVE found (prefix, key) AS (
    SELECT prefix, prefix FROM unnest(${texts(prefixes)}) prefix UNION ALL
    SELECT prefix, next.group_key FROM found, LATERAL (
      SELECT group_key FROM notifications WHERE account = ${account} AND group_key > found.key AND ${
        sql.literal(mayShow)
      }
      ORDER BY group_key LIMIT 1) next
    WHERE starts_with(next.group_key, prefix)
  ) SELECT key FROM found WHERE key <> prefix LIMIT ${limit}`
