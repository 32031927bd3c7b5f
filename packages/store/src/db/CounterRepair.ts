/** Recounts denormalized counters from the rows, and corrects wrong counters, while the server takes writes. */
import { Effect, Option, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import { isComment, isInGroup, isOpen } from "../posts/AudienceSql.ts"
import * as ReactionSql from "../reactions/ReactionSql.ts"
import { isOwnRow } from "../timelines/AuthorIndexes.ts"
import { int8s, type Sql } from "./Statement.ts"

const idsPerStep = 1_000

interface Counters {
  readonly kind: "account" | "post" | "poll"
  /** Query for the ids to check, as `id`. */
  readonly ids: string
  readonly table: string
  readonly key: string
  /** Whether a missing row means that all counters are 0. */
  readonly isSparse?: true
  /** The right value of each column, for the id `i.id` and the row `c`. */
  readonly columns: Readonly<Record<string, string>>
  /** For counters without an index to count by. The query `ids` then also returns the correct values. */
  readonly correctAll?: (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) => Sql<unknown>
}

const countOf = (rows: string): string => `(SELECT count(*) FROM ${rows})`

/** Each datacenter counts the actions of local accounts, and reports the counts to the other datacenters. */
const elsewhere = (column: string): string => `(
  SELECT coalesce(sum(e.${column}), 0) FROM post_counts_elsewhere e
  WHERE e.post_id = i.id AND e.datacenter NOT IN (SELECT number FROM gossip_datacenters WHERE own))`

const openPosts = `posts p WHERE p.deleted_at IS NULL AND ${isOpen("p")} AND ${isOwnRow}`
const unreportedLikes = "remote_likes l WHERE l.post_id = i.id AND l.active AND l.place IS NOT NULL AND l.counted"
/** Comments and replies in a private group count, since all who see the post see the replies. */
export const isCountedReply = `p.reply_to = i.id AND p.deleted_at IS NULL
  AND (${isOpen("p")} OR ${isInGroup("p")} OR ${isComment("p")})`
const countedReplies = `posts p WHERE ${isCountedReply} AND NOT is_remote(p.id)`
const ownReposts = "reposts r WHERE r.post_id = i.id AND NOT is_remote(r.account)"

/** SQL for what the people of this datacenter have added to the counters of the post `i.id`. */
export const ownShare = {
  likes: countOf("likes l WHERE l.post_id = i.id AND NOT is_remote(l.account)"),
  replies: countOf(countedReplies),
  reposts: countOf(`${ownReposts} AND NOT r.private`),
  privateReposts: countOf(`${ownReposts} AND r.private`)
}

const validVotes = "poll_votes v WHERE v.post_id = i.id AND v.ballot = c.ballot"
const ownAccounts = "SELECT id FROM accounts WHERE NOT remote"

/** No index finds the bookmarks of a post, so this counts all in one scan. */
const wrongBookmarks = `
  SELECT post_id AS id, sum(counted) AS counted, sum(stored) AS stored FROM (
    SELECT post_id, 1 AS counted, 0 AS stored FROM bookmarks
    UNION ALL SELECT post_id, 0, bookmarks FROM post_counts WHERE bookmarks <> 0
  ) b GROUP BY post_id HAVING CASE WHEN sum(counted) <> sum(stored)
    THEN EXISTS (SELECT FROM posts p WHERE p.id = post_id AND p.deleted_at IS NULL) END`

/**
 * Adds the difference between the rows and the counter. Concurrent writes do not change that difference, so the scan
 * locks no row. The advisory lock keeps two repairs from both adding the difference.
 */
const correctBookmarks = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>): Sql<unknown> =>
  sql.withTransaction(Effect.andThen(
    sql`SELECT 1 FROM pg_advisory_xact_lock(hashtextextended('repair of bookmarks', 0))`,
    sql`
      INSERT INTO post_counts AS c (post_id, bookmarks)
      SELECT id, counted - stored FROM (${sql.literal(wrongBookmarks)}) w WHERE id = ANY(${int8s(ids)}) ORDER BY id
      ON CONFLICT (post_id) DO UPDATE SET bookmarks = c.bookmarks + excluded.bookmarks`
  ))

const all: ReadonlyArray<Counters> = [{
  kind: "account",
  ids: "SELECT id FROM accounts",
  table: "authors",
  key: "account",
  columns: { followers: countOf("follows WHERE followee = i.id AND active AND NOT is_remote(follower)") }
}, {
  kind: "account",
  ids: ownAccounts,
  table: "authors",
  key: "account",
  columns: {
    followers_elsewhere: countOf("follows WHERE followee = i.id AND active AND is_remote(follower)"),
    statuses: countOf(`${openPosts} AND p.author = i.id`)
  }
}, {
  kind: "account",
  ids: ownAccounts,
  table: "readers",
  key: "account",
  columns: {
    following: countOf("follows WHERE follower = i.id AND active"),
    private_groups: countOf(`follows WHERE follower = i.id AND active AND ${isPrivateGroup("followee")}`)
  }
}, {
  kind: "post",
  ids: "SELECT id FROM posts WHERE deleted_at IS NULL",
  table: "post_counts",
  key: "post_id",
  isSparse: true,
  columns: {
    likes: `${ownShare.likes} + ${elsewhere("likes")} + ${countOf(unreportedLikes)}`,
    replies: `${ownShare.replies} + ${elsewhere("replies")}`,
    reposts: `${ownShare.reposts} + ${elsewhere("reposts")}`,
    private_reposts: ownShare.privateReposts,
    reactions: ReactionSql.allCounts("i.id")
  }
}, {
  kind: "post",
  ids: "SELECT post_id AS id FROM quote_counts UNION SELECT quoted FROM quotes",
  table: "quote_counts",
  key: "post_id",
  isSparse: true,
  columns: { quotes: countOf("quotes q WHERE q.quoted = i.id AND q.is_open AND NOT q.revoked") }
}, {
  kind: "post",
  ids: wrongBookmarks,
  table: "post_counts",
  key: "post_id",
  columns: { bookmarks: "i.counted" },
  correctAll: correctBookmarks
}, {
  kind: "poll",
  ids: "SELECT post_id AS id FROM polls WHERE NOT is_remote(post_id)",
  table: "polls",
  key: "post_id",
  columns: {
    voters: countOf(validVotes),
    votes: `ARRAY(SELECT ${
      countOf(`${validVotes} AND v.choices & (1 << (place - 1)) <> 0`)
    } FROM generate_subscripts(c.options, 1) place ORDER BY place)`
  }
}]

/** The result of one batch of ids. */
export interface Step {
  readonly kind: Counters["kind"]
  /** The share of this pass over the ids that is done. */
  readonly share: number
  /** Each difference is a text such as `likes is 5, should be 4`. */
  readonly wrong: ReadonlyArray<{ readonly id: bigint; readonly differences: string }>
}

/** One statement sees counters and rows at the same moment, and so needs no lock. */
const compare = (sql: SqlClient.SqlClient, { columns, ids, key, table }: Counters, after: bigint) => {
  const differences = Object.entries(columns).map(([name, right]) => {
    const stored = `coalesce(c.${name}::text, '0')`
    return `'${name} is ' || ${stored} || ', should be ' || nullif(coalesce((${right})::text, '0'), ${stored})`
  })
  return sql.unsafe<Step["wrong"][number]>(
    `
    SELECT i.id, concat_ws('; ', ${differences.join(", ")}) AS differences
    FROM (SELECT * FROM (${ids}) ids WHERE id > $1 ORDER BY id LIMIT ${idsPerStep}) i
    LEFT JOIN LATERAL (SELECT * FROM ${table} WHERE ${key} = i.id LIMIT 1) c ON true ORDER BY i.id`,
    [after]
  )
}

/** Recounts under a lock on the counter's row. Concurrent writers wait for the lock, and then update the new value. */
const correct = (sql: SqlClient.SqlClient, { columns, isSparse, key, table }: Counters, id: bigint) =>
  sql.withTransaction(Effect.gen(function*() {
    if (isSparse) yield* sql.unsafe(`INSERT INTO ${table} (${key}) VALUES ($1) ON CONFLICT DO NOTHING`, [id])
    yield* sql.unsafe(`SELECT 1 FROM ${table} WHERE ${key} = $1 FOR NO KEY UPDATE`, [id])
    const assignments = Object.entries(columns).map(([name, right]) => `${name} = ${right}`).join(", ")
    yield* sql.unsafe(`UPDATE ${table} c SET ${assignments} FROM (SELECT $1::bigint AS id) i WHERE c.${key} = i.id`, [
      id
    ])
  }))

/** Whether the sweep after a split is under way. Until it has ended, the rows do not tell the right counters. */
export const awaitsSweep = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.map(sql`SELECT FROM split_sweep`, (rows) => rows.length > 0)
)

/** Checks all counters. With `repair`, the counters that a step reports are already corrected. */
export const checkCounters = (
  options: { readonly repair: boolean }
): Stream.Stream<Step, SqlError.SqlError, SqlClient.SqlClient> =>
  Stream.flatMap(Stream.fromIterable(all), (counters) =>
    Stream.unwrap(Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [found] = yield* sql.unsafe<{ total: bigint }>(
        `SELECT greatest(count(*), 1) AS total FROM (${counters.ids}) ids`
      )
      let done = 0
      return Stream.paginate(
        -1n,
        Effect.fnUntraced(function*(after: bigint) {
          const rows = yield* compare(sql, counters, after)
          const wrong = rows.filter(({ differences }) => differences !== "")
          if (options.repair && wrong.length > 0) {
            const ids = wrong.map(({ id }) => id)
            yield* counters.correctAll?.(sql, ids) ?? Effect.forEach(ids, (id) => correct(sql, counters, id))
            yield* CacheChanges.log(sql, counters.kind === "account" ? "counters" : "post", ids)
          }
          done += rows.length
          const step = { kind: counters.kind, share: Math.min(1, done / Number(found!.total)), wrong }
          return [[step], rows.length < idsPerStep ? Option.none() : Option.some(rows.at(-1)!.id)] as const
        })
      )
    })))
