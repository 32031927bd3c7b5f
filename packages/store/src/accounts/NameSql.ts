/** Finds accounts by their usernames, also by those that they had before a rename. */
import type { SqlClient, Statement } from "effect/sql"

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
