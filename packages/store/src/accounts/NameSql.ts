/** Finds accounts by their usernames, also by those that they had before a rename. */
import type { CurrentNames } from "@rookery/domain/accounts/CurrentNames"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Mention } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Sql, storable, texts } from "../db/Statement.ts"

/** SQL condition: the key is the former name of an account. Such a name stays taken, even if it leads nowhere. */
export const isFormerName = (key: string): string =>
  `EXISTS (SELECT FROM former_usernames f WHERE f.username_key = ${key})`

/** SQL for the id of the account that has the name with this key, or to which that former name leads. */
export const accountNamed = (sql: SqlClient.SqlClient, key: Statement.Fragment): Statement.Fragment => sql`coalesce(
  (SELECT id FROM accounts WHERE username_key = ${key}),
  (SELECT account FROM former_usernames WHERE username_key = ${key} AND redirects LIMIT 1))`

/**
 * A query for the active accounts that texts mention. `wanted` has the columns `post_id` and `key`. The result has
 * `post_id`, `account`, and the `username` by which the text names the account. A text with several names of one
 * account mentions it once.
 *
 * `before` is the JSON of the post's mentions before an edit. They keep their accounts, even if their names now lead
 * nowhere or to somebody else.
 */
export const mentioned = (
  sql: SqlClient.SqlClient,
  wanted: Statement.Fragment,
  before?: Statement.Fragment
): Statement.Fragment => {
  const kept = before === undefined ? sql.literal("") : sql`
    UNION ALL SELECT (e->>'id')::bigint, e->>'username', 0 FROM jsonb_array_elements(${before}) e
    WHERE lower(e->>'username') = w.key`
  return sql`
    SELECT DISTINCT ON (w.post_id, k.id) w.post_id, k.id AS account, k.username
    FROM (${wanted}) w CROSS JOIN LATERAL (
      SELECT id, username, 1 AS rank FROM accounts WHERE username_key = w.key ${kept}
      UNION ALL SELECT account, username, 2 FROM former_usernames WHERE username_key = w.key AND redirects
      ORDER BY rank LIMIT 1
    ) k WHERE (SELECT disabled_at IS NULL FROM accounts WHERE id = k.id) ORDER BY w.post_id, k.id, k.rank`
}

/** Returns whom a text with these names mentions. For an edit, `before` has the post's earlier mentions. */
export const mentionedBy = (
  sql: SqlClient.SqlClient,
  keys: ReadonlyArray<string>,
  before: ReadonlyArray<Mention>
): Sql<ReadonlyArray<Mention>> => {
  const wanted = sql`SELECT 0 AS post_id, unnest(${texts(keys.map(storable))}) AS key`
  const json = JSON.stringify(before.map(({ id, username }) => ({ id: String(id), username })))
  return sql<Mention>`SELECT account AS id, username FROM (${mentioned(sql, wanted, sql`${json}::text::jsonb`)}) n`
}

/**
 * A person who has moved to another datacenter has the name of their new account. A remote account whose profile has not
 * arrived is left out.
 */
export const currentNames = (sql: SqlClient.SqlClient, ids: ReadonlyArray<AccountId>): Sql<CurrentNames> =>
  Effect.map(
    sql<{ id: AccountId; username: string | null }>`
      SELECT i.id, CASE WHEN NOT a.gone THEN a.username ELSE (
        SELECT nullif(username, '') FROM accounts
        WHERE NOT gone AND id = (SELECT successor FROM account_moves WHERE former = i.id)
      ) END AS username
      FROM unnest(${int8s(ids)}) i (id)
      LEFT JOIN LATERAL (SELECT username, gone FROM accounts WHERE id = i.id OFFSET 0) a ON true
      WHERE NOT is_remote(i.id) OR a.gone OR a.username <> ''`,
    (rows) => new Map(rows.map(({ id, username }) => [id, username]))
  )
