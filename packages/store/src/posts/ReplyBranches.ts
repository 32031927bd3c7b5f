/** Reads the ids of the replies to a post, branch by branch (domain/posts/Replies.ts). A part of `PostStore`. */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import { type Branches, type BranchQuery, readMax, type Reply } from "@rookery/domain/internal/posts/Replies"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import * as EarlyReplies from "./EarlyReplies.ts"

type Row = Reply & { readonly branch: PostId }

/**
 * Reads one branch after the other, each level by level, and one row more than `size`. Postgres stops both loops at the
 * limit. An outer `ORDER BY` would make it read the whole thread. A row of nulls says that `floor` may be too high.
 */
const rowsFrom = (
  sql: SqlClient.SqlClient,
  floor: bigint,
  post: PostId,
  { author, from, size }: BranchQuery
) => sql<Row>`
    SELECT NULL::bigint AS branch, NULL::bigint AS id, NULL::bigint AS parent, NULL::boolean AS "isByAuthor"
    FROM (SELECT ${floor}::bigint AS floor) given WHERE floor > 0 AND ${sql.literal(EarlyReplies.mayCross("floor"))}
    UNION ALL
    SELECT top.id, one.id, one.parent, one.author = ${author} FROM (
      SELECT id, reply_to, author FROM posts WHERE reply_to = ${post} AND id >= ${from > floor ? from : floor}
      ORDER BY id LIMIT ${size + 1}
    ) top CROSS JOIN LATERAL (
      WITH RECURSIVE below (id, parent, author) AS (
        SELECT top.id, top.reply_to, top.author
        UNION ALL
        SELECT p.* FROM below CROSS JOIN LATERAL (
          SELECT id, reply_to, author FROM posts WHERE reply_to = below.id AND id >= ${floor} ORDER BY id LIMIT ${size}
        ) p
      )
      SELECT * FROM below
    ) one LIMIT ${size + 1}`

const rowsOf = (sql: SqlClient.SqlClient, post: PostId, query: BranchQuery): Sql<ReadonlyArray<Row>> =>
  Effect.filterOrElse(
    rowsFrom(sql, EarlyReplies.floorOf(post), post, query),
    ([first]) => first?.id !== null,
    () => rowsFrom(sql, 0n, post, query)
  )

/** The author's own thread is looked for among this many replies to each of its posts. */
const siblingsMax = 100_000

const ownThread = (sql: SqlClient.SqlClient, post: PostId, { author }: BranchQuery) => sql<Reply>`
    WITH RECURSIVE own (id, parent) AS (
      SELECT ${post}::bigint, NULL::bigint
      UNION ALL
      SELECT p.id, own.id FROM own CROSS JOIN LATERAL (
        SELECT id, author FROM posts WHERE reply_to = own.id ORDER BY id LIMIT ${siblingsMax}
      ) p WHERE p.author = ${author}
    )
    SELECT id, parent, true AS "isByAuthor" FROM own WHERE parent IS NOT NULL LIMIT ${readMax}`

/** Returns whole branches. Only a single one of more than `readMax` replies is cut. */
const wholeBranches = (sql: SqlClient.SqlClient, post: PostId, query: BranchQuery): Sql<Branches> =>
  Effect.gen(function*() {
    const rows = yield* rowsOf(sql, post, query)
    const last = rows[query.size]?.branch
    if (last === undefined) return { replies: rows, next: null, isCut: false }
    if (last !== rows[0]!.branch) {
      return { replies: rows.filter(({ branch }) => branch !== last), next: last, isCut: false }
    }
    if (query.size < readMax) return yield* wholeBranches(sql, post, { ...query, size: readMax })
    const [next] = yield* sql<{ id: PostId }>`
      SELECT id FROM posts WHERE reply_to = ${post} AND id > ${last} ORDER BY id LIMIT 1`
    return { replies: rows.slice(0, readMax), next: next?.id ?? null, isCut: true }
  })

export const read = (sql: SqlClient.SqlClient, post: PostId, query: BranchQuery): Sql<Branches> =>
  Effect.flatMap(
    wholeBranches(sql, post, query),
    (found) =>
      query.from > 0n || (found.next === null && !found.isCut) ? Effect.succeed(found) : Effect.map(
        ownThread(sql, post, query),
        (own) => ({ ...found, replies: [...found.replies, ...own] })
      )
  )
