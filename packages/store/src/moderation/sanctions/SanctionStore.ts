/**
 * Sanctions and appeals, for accounts of any datacenter. Triggers apply a sanction in each datacenter that it reaches
 * (0062_sanctions.ts), and leave an outbox row that informs the fronts. Every action is logged in its transaction.
 */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { AppealState, Restriction } from "@rookery/domain/moderation/Sanctions"
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { newestFirst, pageBy } from "../../db/Paging.ts"
import { int8s, operation, operations, type Sql, storable, type Stored, texts } from "../../db/Statement.ts"
import * as ReactionReviews from "../../reactions/ReactionReviews.ts"
import type { CursorQuery } from "../../relations/FollowStore.ts"
import * as NewcomerReviews from "../../signUp/NewcomerReviews.ts"
import * as BatchRows from "../batches/BatchRows.ts"
import type { AppAudit, AuditInfo } from "../ModerationLog.ts"
import * as ModerationLog from "../ModerationLog.ts"
import { isInReach, type StaffMember } from "../RoleSql.ts"
import * as Backgrounds from "./Backgrounds.ts"
import type { Grounds, NewSanction } from "./SanctionWrites.ts"
import * as SanctionWrites from "./SanctionWrites.ts"

export type { Batch } from "../batches/BatchRows.ts"

export type { StaffMember }

export type { Background } from "./Backgrounds.ts"

export type { NewSanction } from "./SanctionWrites.ts"

export interface Appeal {
  readonly text: string
  readonly state: AppealState
  readonly createdAt: number
}

/** Times are milliseconds since 1970. */
export interface Sanction extends Omit<Grounds, "kind"> {
  readonly id: bigint
  readonly kind: Sanctions.RecordedKind
  /** Null for an operator at the terminal, and for an app. */
  readonly by: AccountId | null
  readonly createdAt: number
  readonly endsAt: number | null
  readonly liftedAt: number | null
  /** Neither lifted nor ended. */
  readonly isActive: boolean
  readonly appeal: Appeal | null
}

export interface PostRemoval {
  readonly post: PostId
  readonly by: AccountId
  readonly reason: string
}

/**
 * Lifting a sanction approves its appeal. That is derived, since one datacenter may lift the sanction while another
 * takes the appeal.
 */
const appealState = "CASE WHEN p.state = 'pending' AND s.lifted_at IS NOT NULL THEN 'approved' ELSE p.state END"

/** From another datacenter, a sanction can arrive before its account, and outlast it. */
const hasAccount = hasRow("accounts", "id = s.account AND username <> '' AND NOT gone")

const columns = `
  s.id, s.account, s.kind, s.actor AS by, s.text, s.report, s.posts, s.rules, millis_of(s.created_at)::float8 AS "createdAt",
  millis_of(s.ends_at)::float8 AS "endsAt", millis_of(s.lifted_at)::float8 AS "liftedAt", ${SanctionWrites.isActive} AS "isActive",
  CASE WHEN p.sanction IS NOT NULL
    THEN json_build_object('text', p.text, 'state', ${appealState}, 'createdAt', millis_of(p.created_at)) END AS appeal`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const atomic = <A>(name: string, steps: Effect.Effect<A, SqlError.SqlError>) =>
    operation(`SanctionStore.${name}`, sql.withTransaction(steps))

  /** Leaves out requests for deletion, and kinds of a later version. */
  const select = (condition: Statement.Fragment) => sql<Sanction>`
    SELECT ${sql.literal(columns)} FROM sanctions s LEFT JOIN appeals p ON p.sanction = s.id
    WHERE s.kind = ANY(${texts(Sanctions.recordedKinds)}) AND ${condition}`

  const page = (name: string, condition: Statement.Fragment, query: CursorQuery) =>
    operation(
      `SanctionStore.${name}`,
      Effect.map(select(sql`${condition} AND ${pageBy(sql, "s.id", query)}`), (rows) => newestFirst(query, rows))
    )

  const impose = Effect.fnUntraced(function*(sanction: NewSanction, audit: AuditInfo) {
    const id = yield* SanctionWrites.impose(sql, sanction, audit)
    return (yield* select(sql`s.id = ${id}`))[0]!
  })

  const suspensionByApp = (account: AccountId, app: bigint): Sql<Sanction | undefined> =>
    Effect.map(
      select(
        sql`s.account = ${account} AND s.app = ${app} AND s.kind = 'suspend' AND ${
          sql.literal(SanctionWrites.isActive)
        }`
      ),
      ([found]) => found
    )

  const suspendForApp = Effect.fnUntraced(
    function*(account: AccountId, terms: Pick<NewSanction, "seconds" | "text">, audit: AppAudit) {
      yield* sql`SELECT FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
      if ((yield* suspensionByApp(account, audit.app.id)) !== undefined) return
      const grounds: Grounds = { account, kind: "suspend", text: terms.text, report: null, posts: [], rules: [] }
      yield* SanctionWrites.impose(sql, { ...grounds, seconds: terms.seconds, mail: true }, audit)
    }
  )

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
      FROM sanctions s WHERE p.sanction = ${id} AND s.id = p.sanction AND ${sql.literal(appealState)} = 'pending'
      RETURNING s.account`
    if (decided === undefined) return false
    if (isApproved) yield* sql`UPDATE sanctions SET lifted_at = now() WHERE id = ${id} AND lifted_at IS NULL`
    yield* ModerationLog.record(sql, audit, isApproved ? "approve_appeal" : "reject_appeal", decided)
    return true
  })

  return {
    ...operations("SanctionStore", {
      /** Applies the end of sanctions whose time is over, for at most `limit` accounts. Returns their number. */
      expire: (limit: number): Sql<number> =>
        Effect.map(
          sql`
            WITH due AS MATERIALIZED (
              SELECT account FROM restrictions WHERE review_at <= now() ORDER BY review_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
            ) SELECT 1 FROM due, settle_sanctions(due.account)`,
          (rows) => rows.length
        ),
      /** Withholds or restores some emoji. Returns false if nothing was waiting. */
      reviewReactions: () => ReactionReviews.step(sql),
      /** Returns posts of this datacenter that the staff of another one has deleted. */
      postRemovals: (limit: number) =>
        sql<PostRemoval>`SELECT post, actor AS by, reason FROM post_removals WHERE NOT is_remote(post) LIMIT ${limit}`,
      completePostRemoval: (post: PostId) => Effect.asVoid(sql`DELETE FROM post_removals WHERE post = ${post}`),
      /** The one that is in force. */
      suspensionByApp,
      /** In any order, without unknown ones. */
      byIds: (ids: ReadonlyArray<bigint>): Sql<ReadonlyArray<Sanction>> => select(sql`s.id = ANY(${int8s(ids)})`),
      /** Only for the staff, and never for the person who has the sanction. */
      backgroundsOf: (ids: ReadonlyArray<bigint>) => Backgrounds.of(sql, ids),
      /** Returns false if the sanction is no longer active, or has an appeal already. */
      appeal: (id: bigint, text: string) =>
        Effect.map(
          sql`
            INSERT INTO appeals (sanction, text) SELECT id, ${storable(text)} FROM sanctions s
            WHERE id = ${id} AND ${sql.literal(SanctionWrites.isActive)} ON CONFLICT DO NOTHING RETURNING 1`,
          (rows) => rows.length > 0
        )
    }),
    batches: BatchRows.make(sql),
    newcomers: NewcomerReviews.make(sql),
    /** Also resolves the report. An account may have several sanctions of one kind; it is restricted until all end. */
    impose: (sanction: NewSanction, audit: AuditInfo): Stored<Sanction> => atomic("impose", impose(sanction, audit)),
    /** Does nothing while a suspension by this app is in force. */
    suspendForApp: (...given: Parameters<typeof suspendForApp>): Stored<void> =>
      atomic("suspendForApp", suspendForApp(...given)),
    /** Lifts all sanctions of this kind, or for an app its own. Returns whether there was one. */
    lift: (account: AccountId, kind: Restriction, audit: AuditInfo): Stored<boolean> =>
      atomic("lift", SanctionWrites.lift(sql, account, kind, audit)),
    /** Suspends the account for good, and makes its datacenter delete it. */
    erase: (account: AccountId, audit: AuditInfo) => atomic("erase", erase(account, audit)),
    /** Newest first. */
    ofAccount: (
      account: AccountId,
      query: CursorQuery,
      kinds: ReadonlyArray<Sanctions.RecordedKind> = Sanctions.recordedKinds
    ): Stored<ReadonlyArray<Sanction>> =>
      page("ofAccount", sql`s.account = ${account} AND s.kind = ANY(${texts(kinds)})`, query),
    /** The sanctions of known accounts whose appeal has this state, newest first. With `decider`, only those that they may decide. */
    appealed: (state: AppealState, query: CursorQuery, decider?: StaffMember): Stored<ReadonlyArray<Sanction>> =>
      page(
        "appealed",
        sql`p.state IN ('pending', ${state}) AND ${sql.literal(appealState)} = ${state} AND ${sql.literal(hasAccount)}
          AND ${decider === undefined ? sql`true` : isInReach(sql, "s.account", decider, Roles.mayLift)}`,
        query
      ),
    /** An approval lifts the sanction. Returns false if no appeal is pending. */
    decide: (id: bigint, isApproved: boolean, audit: AuditInfo): Stored<boolean> =>
      atomic("decide", decide(id, isApproved, audit))
  }
})

export class SanctionStore extends Context.Service<SanctionStore>()("rookery/store/SanctionStore", { make }) {}
