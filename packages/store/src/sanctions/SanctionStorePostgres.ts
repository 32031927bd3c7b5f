/** Sanctions and appeals in Postgres. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Sanctions from "@rookery/domain/sanctions/Sanctions"
import { Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, storable, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { NewSanction, PostRemoval, Sanction, SanctionStore } from "./SanctionStore.ts"
import * as SanctionWrites from "./SanctionWrites.ts"

const columns = `
  s.id, s.account, s.kind, s.actor AS by, s.text, s.report, s.posts, s.rules, millis_of(s.created_at)::float8 AS "createdAt",
  millis_of(s.ends_at)::float8 AS "endsAt", millis_of(s.lifted_at)::float8 AS "liftedAt", ${SanctionWrites.isActive} AS "isActive",
  CASE WHEN p.sanction IS NOT NULL
    THEN json_build_object('text', p.text, 'state', p.state, 'createdAt', millis_of(p.created_at)) END AS appeal`

export const make = Effect.map(SqlClient.SqlClient, (sql): SanctionStore["Service"] => {
  const atomic = <A>(name: string, steps: Effect.Effect<A, SqlError.SqlError>) =>
    operation(`SanctionStore.${name}`, sql.withTransaction(steps))

  /** Leaves out requests for deletion, and kinds of a later version. */
  const select = (condition: Statement.Fragment) => sql<Sanction>`
    SELECT ${sql.literal(columns)} FROM sanctions s LEFT JOIN appeals p ON p.sanction = s.id
    WHERE s.kind = ANY(${texts(Sanctions.kinds)}) AND ${condition}`

  const page = (name: string, condition: Statement.Fragment, query: CursorQuery) =>
    operation(
      `SanctionStore.${name}`,
      Effect.map(select(sql`${condition} AND ${pageBy(sql, "s.id", query)}`), (rows) => newestFirst(query, rows))
    )

  const impose = Effect.fnUntraced(function*(sanction: NewSanction, audit: AuditInfo) {
    const id = yield* SanctionWrites.impose(sql, sanction, audit)
    return (yield* select(sql`s.id = ${id}`))[0]!
  })

  const erase = Effect.fnUntraced(function*(account: AccountId, audit: AuditInfo) {
    const made = yield* sql<{ username: string }>`
      INSERT INTO sanctions (account, kind, actor) SELECT ${account}, 'delete', ${audit.by}::bigint
      WHERE NOT EXISTS (SELECT FROM sanctions WHERE account = ${account} AND kind = 'delete')
      RETURNING coalesce((SELECT username FROM accounts WHERE id = ${account}), '') AS username`
    for (const { username } of made) {
      yield* ModerationLog.record(sql, audit, "delete_account", { account, subject: username })
    }
  })

  const decide = Effect.fnUntraced(function*(id: bigint, isApproved: boolean, audit: AuditInfo) {
    const [decided] = yield* sql<{ account: AccountId }>`
      UPDATE appeals p SET state = ${isApproved ? "approved" : "rejected"}, decided_by = ${audit.by}::bigint
      FROM sanctions s WHERE p.sanction = ${id} AND p.state = 'pending' AND s.id = p.sanction RETURNING s.account`
    if (decided === undefined) return false
    if (isApproved) yield* sql`UPDATE sanctions SET lifted_at = now() WHERE id = ${id} AND lifted_at IS NULL`
    yield* ModerationLog.record(sql, audit, isApproved ? "approve_appeal" : "reject_appeal", decided)
    return true
  })

  return {
    impose: (sanction, audit) => atomic("impose", impose(sanction, audit)),
    lift: (account, kind, audit) => atomic("lift", SanctionWrites.lift(sql, account, kind, audit)),
    erase: (account, audit) => atomic("erase", erase(account, audit)),
    expire: (limit) =>
      operation(
        "SanctionStore.expire",
        Effect.map(
          sql`
            WITH due AS MATERIALIZED (
              SELECT account FROM restrictions WHERE review_at <= now() ORDER BY review_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
            ) SELECT 1 FROM due, settle_sanctions(due.account)`,
          (rows) => rows.length
        )
      ),
    postRemovals: (limit) =>
      operation(
        "SanctionStore.postRemovals",
        sql<PostRemoval>`SELECT post, actor AS by, reason FROM post_removals WHERE NOT is_remote(post) LIMIT ${limit}`
      ),
    completePostRemoval: (post) =>
      operation(
        "SanctionStore.completePostRemoval",
        Effect.asVoid(sql`DELETE FROM post_removals WHERE post = ${post}`)
      ),
    byIds: (ids) => operation("SanctionStore.byIds", select(sql`s.id = ANY(${int8s(ids)})`)),
    ofAccount: (account, query) => page("ofAccount", sql`s.account = ${account}`, query),
    appealed: (state, query) => page("appealed", sql`p.state = ${state}`, query),
    appeal: (id, text) =>
      operation(
        "SanctionStore.appeal",
        Effect.map(
          sql`
            INSERT INTO appeals (sanction, text) SELECT id, ${storable(text)} FROM sanctions s
            WHERE id = ${id} AND ${sql.literal(SanctionWrites.isActive)} ON CONFLICT DO NOTHING RETURNING 1`,
          (rows) => rows.length > 0
        )
      ),
    decide: (id, isApproved, audit) => atomic("decide", decide(id, isApproved, audit))
  }
})
