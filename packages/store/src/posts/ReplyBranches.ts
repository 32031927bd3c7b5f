/** Reads the ids of the replies to a post, branch by branch (domain/posts/Replies.ts). A part of `PostStore`. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type Branches, type BranchQuery, readMax, type Reply } from "@rookery/domain/posts/Replies"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import { repliesBy, repliesTo } from "../replies/ReplyLookups.ts"
import * as EarlyReplies from "./EarlyReplies.ts"
import { postWith } from "./RecentPosts.ts"

/** The post whose replies are read. */
export interface Opened {
  readonly id: PostId
  readonly author: AccountId
}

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
      SELECT id, reply_to, author ${repliesTo(sql, post, from > floor ? from : floor)} LIMIT ${size + 1}
    ) top CROSS JOIN LATERAL (
      WITH RECURSIVE below (id, parent, author) AS (
        SELECT top.id, top.reply_to, top.author
        UNION ALL
        SELECT p.* FROM below CROSS JOIN LATERAL (
          SELECT id, reply_to, author ${repliesTo(sql, sql`below.id`, floor)} LIMIT ${size}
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

/** Reads the first `count` of `replies`, and then the replies between them and the post, as far as `rowsMax` allows. */
const withParents = (
  sql: SqlClient.SqlClient,
  { author, id }: Opened,
  replies: Statement.Fragment,
  { count, rowsMax }: { readonly count: number; readonly rowsMax: number }
): Sql<ReadonlyArray<Reply>> => sql<Reply>`
    WITH RECURSIVE above (id, parent, author) AS (
      (SELECT id, reply_to, author ${replies} LIMIT ${count})
      UNION
      SELECT p.* FROM above CROSS JOIN LATERAL ${sql.literal(postWith("above.parent", "id, reply_to, author"))} p
      WHERE above.parent <> ${id}
    )
    SELECT id, parent, author = ${author} AS "isByAuthor" FROM above WHERE parent IS NOT NULL LIMIT ${rowsMax}`

/** It may bring replies that are elsewhere in the thread. Below an answer to somebody, the author's replies answer them too. */
const ownThread = (sql: SqlClient.SqlClient, id: PostId, { author }: BranchQuery) => {
  const isOwn = sql`reply_to_author IN (author, (SELECT reply_to_author FROM posts WHERE id = ${id}))`
  return withParents(sql, { id, author }, repliesBy(sql, author, id, isOwn, "ASC"), {
    count: readMax,
    rowsMax: readMax
  })
}

/** Enough to add an account's replies of the last seconds to an older read. */
export const latestBy = (sql: SqlClient.SqlClient, post: Opened, account: AccountId): Sql<ReadonlyArray<Reply>> =>
  withParents(sql, post, repliesBy(sql, account, post.id, sql`id >= ${EarlyReplies.floorOf(post.id)}`), {
    count: 50,
    rowsMax: 200
  })

/** Returns whole branches. Only a single one of more than `readMax` replies is cut. */
const wholeBranches = (sql: SqlClient.SqlClient, post: PostId, query: BranchQuery): Sql<Branches> =>
  Effect.gen(function*() {
    const rows = yield* rowsOf(sql, post, query)
    const last = rows[query.size]?.branch
    if (last === undefined) return { replies: rows, next: null, isCut: false }
    if (last !== rows[0]!.branch) {
      return { replies: rows.filter(({ branch }) => branch !== last), next: last, isCut: false }
    }
    if (query.size < readMax) {
      return yield* wholeBranches(sql, post, { ...query, size: Math.min(4 * query.size, readMax) })
    }
    const [next] = yield* sql<{ id: PostId }>`SELECT id ${repliesTo(sql, post, last + 1n)} LIMIT 1`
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
