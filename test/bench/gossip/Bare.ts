/**
 * Inserts the same posts into a plain table, as a baseline. There are no announcements, counters, hashtags or fan-out,
 * and no check for existing posts.
 */
import type { ReplicatedPost } from "@rookery/datacenters/messages/ReplicatedChange"
import { bools, int2s, int4s, int8s } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Table } from "../harness/Table.ts"

export interface BareFigure {
  /** Rows in one INSERT, which is also one transaction. */
  readonly rows: number
  /** Parallel connections. */
  readonly connections: number
  readonly postsPerSecond: number
}

/**
 * The first uses one transaction for each post on all connections of the pool. The others use as many rows and
 * connections as our largest transactions.
 */
const ways = [
  { rows: 1, connections: 8, postsMax: 20_000 },
  { rows: 5_000, connections: 1, postsMax: Number.POSITIVE_INFINITY },
  { rows: 5_000, connections: 2, postsMax: Number.POSITIVE_INFINITY }
]

const insert = (sql: SqlClient.SqlClient, posts: ReadonlyArray<ReplicatedPost>) => sql`
    INSERT INTO bare_posts (id, author, author_no, version, visibility, sensitive, reply_to, reply_to_author, repost_of, conversation)
    SELECT id, author, 1, version, visibility, sensitive, reply_to, reply_to_author, repost_of, conversation
    FROM unnest(${int8s(posts.map((post) => post.id))}, ${int8s(posts.map((post) => post.author))},
      ${int4s(posts.map((post) => post.version))}, ${int2s(posts.map((post) => post.visibility))},
      ${bools(posts.map((post) => post.sensitive))}, ${int8s(posts.map((post) => post.replyTo))},
      ${int8s(posts.map((post) => post.replyToAuthor))}, ${int8s(posts.map((post) => post.repostOf))},
      ${int8s(posts.map((post) => post.conversation))})
    AS i (id, author, version, visibility, sensitive, reply_to, reply_to_author, repost_of, conversation)`

const measureWay = (posts: ReadonlyArray<ReplicatedPost>, { connections, rows }: (typeof ways)[number]) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    // Same columns and indexes as `posts`, but no triggers and partitions.
    yield* sql.unsafe("CREATE TABLE bare_posts (LIKE posts INCLUDING DEFAULTS INCLUDING INDEXES)")
    const parts = Array.from(
      { length: Math.ceil(posts.length / rows) },
      (_, i) => posts.slice(i * rows, (i + 1) * rows)
    )
    const start = performance.now()
    yield* Effect.forEach(parts, (part) => insert(sql, part), { concurrency: connections, discard: true })
    const seconds = (performance.now() - start) / 1_000
    yield* sql.unsafe("DROP TABLE bare_posts")
    return { rows, connections, postsPerSecond: Math.round(posts.length / seconds) } satisfies BareFigure
  })

/** Measures all variants, one after the other, on the database that received the announcements. */
export const measure = (posts: ReadonlyArray<ReplicatedPost>) =>
  Effect.forEach(ways, (way) => measureWay(posts.slice(0, way.postsMax), way))

export const bareTable = (figures: ReadonlyArray<BareFigure>): Table => ({
  title:
    "Postgres alone: the same posts inserted into a table with the same indexes, from objects in memory to the commit",
  columns: ["connections", "rows in a transaction", "posts/s"],
  rows: figures.map((figure) => [figure.connections, figure.rows, figure.postsPerSecond])
})
