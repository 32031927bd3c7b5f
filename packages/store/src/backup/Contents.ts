/** Says what a database has, for an operator who replaces it or tries a backup. It works with the schema of every release. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Option, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { schemaOf } from "../db/Migrate.ts"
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
