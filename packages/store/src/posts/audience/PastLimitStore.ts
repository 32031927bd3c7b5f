/**
 * Limits all past posts of an account, newest first. A row of `past_limits` has the request, and in `below` the id below
 * which posts are left. Each step commits its posts together with that cursor, so a crash loses nothing.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operations, type Sql } from "../../db/Statement.ts"
import { isWiderThan, narrow } from "./Narrowing.ts"

export interface Progress {
  readonly target: Narrowing.Target
  readonly isRunning: boolean
  readonly changed: number
  /** The posts that were too wide when the work began. 0 until then. */
  readonly total: number
}

interface Row extends Omit<Progress, "target"> {
  readonly visibility: number
}

interface Running {
  readonly account: AccountId
  readonly visibility: number
  readonly below: bigint
}

const columns = `visibility, below IS NOT NULL AS "isRunning", changed, coalesce(total, 0) AS total`

const progressOf = ({ visibility, ...rest }: Row): Progress => ({ ...rest, target: Narrowing.targetOf(visibility)! })

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  // With a plain `author =` and an order by id alone, the planner may walk everybody's posts by the primary key.
  const postsOf = (account: AccountId) =>
    sql`FROM posts p WHERE p.author = ANY(${int8s([account])}) AND p.deleted_at IS NULL`
  const newestFirst = sql.literal("ORDER BY p.author, p.id DESC")

  const step = Effect.fnUntraced(function*(postsMax: number) {
    const [running] = yield* sql<Running>`
      SELECT account, visibility, below FROM past_limits WHERE below IS NOT NULL ORDER BY served_at LIMIT 1 FOR UPDATE`
    if (running === undefined) return undefined
    const { account, below, visibility } = running
    const left = sql`${postsOf(account)} AND p.id < ${below}`
    const isWider = sql.literal(isWiderThan(String(visibility)))
    yield* sql`UPDATE past_limits SET total = (SELECT count(*) ${left} AND ${isWider}) WHERE account = ${account} AND total IS NULL`
    const page = yield* sql<{ id: PostId; isWider: boolean }>`
      SELECT p.id, ${isWider} AS "isWider" ${left} ${newestFirst} LIMIT ${postsMax}`
    const ids = page.filter((post) => post.isWider).map(({ id }) => id)
    const changed = ids.length === 0 ? [] : yield* narrow(sql, account, ids, Narrowing.targetOf(visibility)!, true)
    yield* sql`
      UPDATE past_limits SET below = ${page.length < postsMax ? null : page.at(-1)!.id},
        changed = changed + ${changed.length}, served_at = now() WHERE account = ${account}`
    return changed.length
  })

  return operations("PastLimitStore", {
    /** Begins at the account's newest post. If an earlier request is still running, the narrower target holds. */
    start: (account: AccountId, target: Narrowing.Target): Sql<Progress> =>
      Effect.map(
        sql<Row>`
          INSERT INTO past_limits AS l (account, visibility, below)
          VALUES (${account}, ${Narrowing.numberOf(target)},
            coalesce((SELECT p.id + 1 ${postsOf(account)} ${newestFirst} LIMIT 1), 0))
          ON CONFLICT (account) DO UPDATE SET below = excluded.below, changed = 0, total = NULL,
            visibility = greatest(excluded.visibility, CASE WHEN l.below IS NOT NULL THEN l.visibility END)
          RETURNING ${sql.literal(columns)}`,
        ([row]) => progressOf(row!)
      ),
    /** Undefined if the account has never asked. */
    progress: (account: AccountId): Sql<Progress | undefined> =>
      Effect.map(
        sql<Row>`SELECT ${sql.literal(columns)} FROM past_limits WHERE account = ${account}`,
        ([row]) => row && progressOf(row)
      ),
    /**
     * Looks at the next posts of the account that has waited longest. Returns how many it has narrowed, or undefined if
     * nothing is left to do.
     */
    step: (postsMax: number): Sql<number | undefined> => sql.withTransaction(step(postsMax))
  })
})

export class PastLimitStore extends Context.Service<PastLimitStore>()("rookery/store/PastLimitStore", { make }) {}
