/** Says what a database has, for an operator who replaces it or tries a backup. It works with the schema of every release. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { accountDeletions } from "@rookery/domain/moderation/Moderation"
import { Effect, Option, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { schemaOf } from "../db/Migrate.ts"
import { int8s, texts } from "../db/Statement.ts"
import { states } from "../media/MediaRows.ts"

/** Runs a query, unless this schema lacks its table. */
const from = <A>(table: string, query: Effect.Effect<ReadonlyArray<A>, SqlError.SqlError>) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    return (yield* sql`SELECT WHERE to_regclass(${table}) IS NOT NULL`).length === 0 ? [] : yield* query
  })

export interface Summary {
  readonly schema: string
  /** Undefined until the owner has named the server. */
  readonly title: string | undefined
  readonly accounts: number
  /** Of the newest account or post, in milliseconds since 1970. */
  readonly newestAt: number | undefined
}

/** Undefined if the database has no tables of Rookery. */
export const summary = Effect.gen(function*() {
  const [sql, schema] = [yield* SqlClient.SqlClient, yield* schemaOf]
  if (schema === undefined) return undefined
  const [named] = yield* from("instance_settings", sql<{ title: string | null }>`SELECT title FROM instance_settings`)
  const [row] = yield* sql<{ accounts: number; newest: bigint | null }>`
    SELECT (SELECT count(*) FROM accounts WHERE NOT gone)::float8 AS accounts,
      greatest((SELECT max(id) FROM posts), (SELECT max(id) FROM accounts)) AS newest`
  const { accounts, newest } = row!
  const newestAt = newest === null ? undefined : Snowflake.millisOf(newest)
  const found: Summary = { schema, title: named?.title ?? undefined, accounts, newestAt }
  return found
})

/** Counts the accounts and posts that were made from this time on, and are not deleted. */
export const madeSince = Effect.fnUntraced(function*(millis: number) {
  const sql = yield* SqlClient.SqlClient
  const first = Snowflake.floorAt(millis)
  const [row] = yield* sql<{ accounts: number; posts: number }>`
    SELECT (SELECT count(*) FROM accounts WHERE id >= ${first} AND NOT gone)::float8 AS accounts,
      (SELECT count(*) FROM posts WHERE id >= ${first} AND deleted_at IS NULL)::float8 AS posts`
  return row!
})

export interface Deletions {
  readonly accounts: ReadonlyArray<bigint>
  readonly posts: ReadonlyArray<bigint>
}

/** A backup reads its snapshot a moment before it notes its time, and on another machine's clock. */
const marginMillis = 3_600_000

/**
 * The accounts that this database has deleted, and the posts that it has deleted since a backup of this time. A missing
 * account proves nothing: the database may itself come from an earlier backup.
 */
export const deletionsSince = Effect.fnUntraced(function*(millis: number) {
  const sql = yield* SqlClient.SqlClient
  type Row = { readonly id: bigint }
  const moved = yield* from("account_moves", sql<Row>`SELECT former AS id FROM account_moves`)
  const deleted = [
    ...yield* from("retired_usernames", sql<Row>`SELECT account AS id FROM retired_usernames`),
    ...yield* from("account_removals", sql<Row>`SELECT account AS id FROM account_removals`),
    // It still knows those whose names were freed.
    ...yield* sql<Row>`
      SELECT account AS id FROM moderation_log WHERE action = ANY(${texts(accountDeletions)}) AND account IS NOT NULL`
  ]
  const posts = yield* sql<Row>`SELECT id FROM posts WHERE deleted_at >= ${new Date(millis - marginMillis)}`
  const accounts = new Set(deleted.map(({ id }) => id))
  for (const { id } of moved) accounts.delete(id)
  const found: Deletions = { accounts: [...accounts], posts: posts.map(({ id }) => id) }
  return found
})

/** Those that this database has, and is not deleting. Posts of these accounts are left out, since they go with them. */
export const stillHere = Effect.fnUntraced(function*(deletions: Deletions) {
  const sql = yield* SqlClient.SqlClient
  const accounts = yield* sql<{ username: string }>`
    SELECT username FROM accounts a WHERE id = ANY(${int8s(deletions.accounts)}) AND NOT remote
      AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id) ORDER BY username_key`
  const posts = yield* sql<{ id: bigint }>`
    SELECT id FROM posts WHERE id = ANY(${int8s(deletions.posts)}) AND deleted_at IS NULL AND repost_of IS NULL
      AND NOT is_remote(id) AND author <> ALL(${int8s(deletions.accounts)}) ORDER BY id`
  return { usernames: accounts.map(({ username }) => username), posts: posts.map(({ id }) => id) }
})

const mediaPerPage = 1_000

/** The keys of the files that posts and profiles need. */
export const mediaKeys = Stream.paginate(-1n, (after) =>
  Effect.map(
    SqlClient.SqlClient.use((sql) => sql<{ id: bigint; objects: ReadonlyArray<string> }>`
      SELECT id, objects FROM media WHERE id > ${after} AND state NOT IN (${states.pending}, ${states.expired})
      ORDER BY id LIMIT ${mediaPerPage}`),
    (rows) =>
      [
        rows.flatMap(({ objects }) => objects),
        rows.length < mediaPerPage ? Option.none() : Option.some(rows.at(-1)!.id)
      ] as const
  ))
