/**
 * Loads a generated graph into an empty database in bulk: accounts, follows, counters, old posts and access tokens. The
 * result equals what the actors would write in hours.
 */
import { PgClient } from "@effect/sql-pg"
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import * as Client from "@rookery/store/db/Client"
import { int2s, int8s, texts } from "@rookery/store/db/Statement"
import * as Import from "@rookery/store/graph/BulkImport"
import type { StoreError } from "@rookery/store/StoreError"
import { shardOf } from "@rookery/testkit/databases/AccountShard"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Redacted } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { hash } from "node:crypto"

export interface LoadedGraph {
  /** Account ids and local numbers, by index in the graph. */
  readonly ids: BigInt64Array
  readonly nos: Uint32Array
}

/** Inserts old posts, oldest first. `authors` has the index of each post's author. */
export type OldPosts = (
  posts: ReadonlyArray<Import.ImportPost>,
  authors: ReadonlyArray<number>,
  loaded: LoadedGraph
) => Effect.Effect<unknown, StoreError | SqlError.SqlError, SqlClient.SqlClient>

export interface LoadOptions {
  /** By default, old posts are plain text without interactions. */
  readonly oldPosts?: OldPosts | undefined
  /** Number of old posts for the account with this index. */
  readonly postsPerAccount: (index: number) => number
  /** Access token for the account with this index. Undefined for none. */
  readonly token?: (index: number) => string | undefined
  /** Makes the text of a post. By default all have nearly the same. */
  readonly text?: (random: Seeded.Seeded) => string
  readonly seed: number
}

/** Higher than the machine numbers that processes lease. */
const machineFrom = 900
const chunkRows = 10_000
/** Old posts are between this age and one hour old, so that they do not mix with the posts of the bench. */
const historyMillis = 5 * 86_400_000
const hourMillis = 3_600_000
const textBytes = 140

const idAt = (millis: number, counter: number): bigint =>
  Snowflake.make(millis, machineFrom + ((counter >> 12) & 63), counter & Snowflake.sequenceMax)

const chunked = <A, E, R>(count: number, insert: (from: number, to: number) => Effect.Effect<A, E, R>) =>
  Effect.forEach(
    Array.from({ length: Math.ceil(count / chunkRows) }, (_, i) => i * chunkRows),
    (from) => insert(from, Math.min(count, from + chunkRows))
  )

const range = (from: number, to: number): Array<number> => Array.from({ length: to - from }, (_, i) => from + i)

/** Returns the username of the account with this index. */
export const usernameOf = (index: number): string => `b${index}`

/** Not with today's import, which reads tables that the database of the previous release lacks. */
const insertAccounts = Effect.fnUntraced(function*(ids: BigInt64Array) {
  const sql = yield* SqlClient.SqlClient
  const nos = new Uint32Array(ids.length)
  const chunks = yield* chunked(ids.length, (from, to) => {
    const [own, names] = [[...ids.subarray(from, to)], range(from, to).map(usernameOf)]
    return sql<{ no: number; username: string }>`
      WITH made AS (
        INSERT INTO accounts (id, shard, username, username_key)
        SELECT * FROM unnest(${int8s(own)}, ${int2s(own.map((id) => shardOf(id)))}, ${texts(names)}, ${texts(names)})
        RETURNING id, no, username
      ), authors AS (INSERT INTO authors (account, no) SELECT id, no FROM made
      ), readers AS (INSERT INTO readers (account) SELECT id FROM made)
      SELECT no, username FROM made`
  })
  for (const { no, username } of chunks.flat()) nos[Number(username.slice(1))] = no
  return nos
})

const insertFollows = (ids: BigInt64Array, graph: FollowGraph) => {
  let follower = 0
  return chunked(graph.followees.length, (from, to) =>
    Import.importEdges(
      range(from, to).map((edge) => {
        while (graph.starts[follower + 1]! <= edge) follower++
        return { follower: ids[follower] as AccountId, followee: ids[graph.followees[edge]!] as AccountId }
      })
    ))
}

/** Inserts posts in the order of their times, so that tables and indexes look like those of a real server. */
const insertPosts = ({ ids, nos }: LoadedGraph, options: LoadOptions) => {
  const random = Seeded.make(options.seed)
  const authors: Array<number> = []
  for (let i = 0; i < ids.length; i++) for (let n = options.postsPerAccount(i); n > 0; n--) authors.push(i)
  for (let i = authors.length - 1; i > 0; i--) {
    const other = random.int(i + 1)
    ;[authors[i], authors[other]] = [authors[other]!, authors[i]!]
  }
  const start = Date.now() - historyMillis
  const step = (historyMillis - hourMillis) / Math.max(1, authors.length)
  const insert: OldPosts = options.oldPosts ?? Import.importPosts
  return chunked(authors.length, (from, to) =>
    insert(
      range(from, to).map((i) => ({
        id: idAt(start + Math.floor(i * step), i) as PostId,
        author: ids[authors[i]!] as AccountId,
        authorNo: nos[authors[i]!] as LocalNo,
        text: options.text?.(random) ??
          `old post ${i} `.padEnd(textBytes, "the quick brown fox jumps over the lazy dog ")
      })),
      authors.slice(from, to),
      { ids, nos }
    ))
}

export const insertTokens = (
  sql: SqlClient.SqlClient,
  ids: BigInt64Array,
  token: (index: number) => string | undefined
) =>
  Effect.gen(function*() {
    const rows = yield* sql<{ id: bigint }>`
      INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes)
      VALUES ('bench', 'none', 'bench', '{}', 'read write follow') RETURNING id`
    yield* chunked(ids.length, (from, to) => {
      const own = range(from, to).filter((i) => token(i) !== undefined)
      const hashes = own.map((i) => hash("sha256", token(i)!, "hex"))
      return sql`
        INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
        SELECT t.hash, ${rows[0]!.id}, t.account, 'read write follow', now()
        FROM unnest(${texts(hashes)}, ${int8s(own.map((i) => ids[i]!))}) AS t (hash, account)`
    })
  })

/** Sets the fan-out mode of authors whose followers exceed the threshold, and updates the planner's statistics. */
const setFanoutModes = (sql: SqlClient.SqlClient) =>
  Effect.gen(function*() {
    yield* sql`
      UPDATE authors SET mode = ${FanoutMode.modes.indexOf("pull")}::int, heading = 1
      WHERE followers >= ${FanoutMode.defaultThreshold.promoteAt}::int`
    yield* Autovacuum.withHousekeeping(sql)
  })

export const loadGraph = (postgresUrl: string, graph: FollowGraph, options: LoadOptions) =>
  Effect.gen(function*() {
    const sql = yield* PgClient.PgClient
    const start = Date.now() - historyMillis - graph.accounts
    const ids = BigInt64Array.from(range(0, graph.accounts), (i) => idAt(start + (i >> 4), i))
    const loaded: LoadedGraph = { ids, nos: yield* insertAccounts(ids) }
    yield* insertFollows(ids, graph)
    yield* insertPosts(loaded, options)
    if (options.token !== undefined) yield* insertTokens(sql, ids, options.token)
    yield* setFanoutModes(yield* SqlClient.SqlClient)
    return loaded
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "rookery bench" })))
