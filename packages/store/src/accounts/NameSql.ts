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

interface NameRow {
  readonly id: AccountId
  /** Null for a deleted account. Empty for a remote account whose profile has not arrived. */
  readonly username: string | null
}

const nameOf = (id: string): string => `(
  SELECT CASE WHEN NOT coalesce(a.gone, NOT is_remote(${id})) THEN coalesce(a.username, '') END
  FROM (SELECT) one LEFT JOIN accounts a ON a.id = ${id})`

const known = (rows: ReadonlyArray<NameRow>): CurrentNames =>
  new Map(rows.filter(({ username }) => username !== "").map(({ id, username }) => [id, username]))

/** The most moves of one person that are followed. */
const movesMax = 100

const latestNames = (
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<AccountId>
): Sql<ReadonlyArray<NameRow>> => sql<NameRow>`
  WITH RECURSIVE moved (id, account, moves) AS (
    SELECT id, id, 0 FROM unnest(${int8s(ids)}) id
    UNION ALL SELECT id, (SELECT successor FROM account_moves WHERE former = account), moves + 1 FROM moved
    WHERE account IS NOT NULL AND moves < ${movesMax}
  )
  SELECT DISTINCT ON (id) id, username FROM (
    SELECT id, moves, ${sql.literal(nameOf("moved.account"))} AS username,
      (SELECT disabled_at IS NULL FROM accounts WHERE accounts.id = moved.account) IS TRUE AS active
    FROM moved WHERE account IS NOT NULL
  ) named ORDER BY id, username IS NULL, active DESC, moves DESC`

/**
 * A move to another datacenter gives a person a new account. Returns the name of each person's newest one that exists.
 * Active accounts come first, since a new account is disabled during the move, and mentions do not reach it.
 */
export const namesAfterMoves = (sql: SqlClient.SqlClient, ids: ReadonlyArray<AccountId>): Sql<CurrentNames> =>
  Effect.map(latestNames(sql, ids), known)

interface FoundName extends NameRow {
  /** Whether the name belongs to another account, to which the person has moved. */
  readonly isMoved: boolean
}

/**
 * A deleted account has the name of the account to which its person has moved, if any. A remote account whose profile has
 * not arrived is left out.
 */
export const findNames = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, ids: ReadonlyArray<AccountId>) {
  const rows = yield* sql<NameRow>`SELECT i.id, ${sql.literal(nameOf("i.id"))} AS username FROM unnest(${
    int8s(ids)
  }) i (id)`
  const deleted = rows.filter(({ username }) => username === null).map(({ id }) => id)
  const moved = deleted.length === 0 ? [] : yield* latestNames(sql, deleted)
  const found: ReadonlyArray<FoundName> = [
    ...rows.filter(({ username }) => username !== null).map(({ id, username }) => ({ id, username, isMoved: false })),
    ...moved.map(({ id, username }) => ({ id, username, isMoved: username !== null }))
  ]
  return found.filter(({ username }) => username !== "")
})

export const currentNames = (sql: SqlClient.SqlClient, ids: ReadonlyArray<AccountId>): Sql<CurrentNames> =>
  Effect.map(findNames(sql, ids), known)

export interface CurrentLogin {
  /** The account's current username if a former one was typed, and otherwise what was typed. */
  readonly login: string
  /** Whether a former name without a redirect was typed. Strangers must not learn whose name that was. */
  readonly isHidden: boolean
}

/** Resolves the username or e-mail address that somebody typed, with its `key`. A renamed person may not know their new name. */
export const currentLogin = (sql: SqlClient.SqlClient, typed: string, key: string): Sql<CurrentLogin> =>
  Effect.map(
    typed.includes("@") ? Effect.succeed([]) : sql<CurrentLogin>`
      SELECT a.username AS login, NOT f.redirects AS "isHidden" FROM former_usernames f JOIN accounts a ON a.id = f.account
      WHERE f.username_key = ${key} AND NOT a.gone AND a.username <> ''
        AND NOT EXISTS (SELECT FROM accounts WHERE username_key = ${key} AND NOT gone) LIMIT 1`,
    ([row]) => row ?? { login: typed, isHidden: false }
  )
