/**
 * Batches of all datacenters. The datacenter that made a batch carries out all its actions, so an undo cannot overtake
 * the suspension. A new action gets a new `revision`, and begins again at the first account.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Batches from "@rookery/domain/moderation/Batches"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { type CursorQuery, newestFirst, pageBy } from "../../db/Paging.ts"
import { int8s, operations, type Sql, storable } from "../../db/Statement.ts"
import * as ModerationLog from "../ModerationLog.ts"
import type { Decider, StaffMember } from "../RoleSql.ts"
import * as BatchActions from "./BatchActions.ts"

export interface Batch {
  readonly id: bigint
  readonly size: number
  /** Why, when and by whom the batch was made. */
  readonly reason: string
  readonly createdAt: Date
  readonly createdByUsername: string | null
  /** The latest action. The fields below are about that action. */
  readonly action: Batches.Action
  readonly by: AccountId
  readonly byUsername: string | null
  readonly actionAt: Date
  readonly actionReason: string
  readonly processed: number
  readonly changed: number
}

export interface RejectedApplicant {
  readonly id: AccountId
  readonly username: string
  readonly email: string | null
  /** Why the person wanted to join. */
  readonly reason: string
}

type Progress = Pick<Batch, "changed" | "processed"> & { readonly revision: bigint }

/** Keeps the row within the size limit of replication. The log has the whole reason. */
const reasonCodePointsMax = 1_000

const tables = "account_batches b LEFT JOIN account_batch_progress p ON p.batch = b.id"
const processed = "CASE WHEN p.revision = b.revision THEN p.processed ELSE 0 END"
const progress = `${processed} AS processed, CASE WHEN p.action = b.action THEN p.changed ELSE 0 END AS changed`

const usernameOf = (id: string): string => `(SELECT username FROM accounts WHERE id = ${id} AND NOT gone)`

const isLater = `b.action IN (${Batches.laterActions.map((action) => `'${action}'`).join(", ")})`
const logsAction = "l.action = b.action || '_batch' AND l.actor = b.actor AND l.subject = b.size::text"
const creator = ModerationLog.loggedWith("b.id", "l.actor", "l.at = b.created_at AND l.subject = b.size::text")

/** The row has the first reason and the latest actor. The log has the others, and `revision` the latest time. */
const history = `
  ${usernameOf(`CASE WHEN ${isLater} THEN ${creator} ELSE b.actor END`)} AS "createdByUsername",
  CASE WHEN ${isLater} THEN to_timestamp(((b.revision >> 22) + ${Snowflake.epochMillis}) / 1000.0)
    ELSE b.created_at END AS "actionAt",
  CASE WHEN ${isLater} THEN coalesce(${ModerationLog.loggedWith("b.revision", "l.reason", logsAction)}, '')
    ELSE b.reason END AS "actionReason"`

/** `global_id()` puts the datacenter into these bits. */
const isOwn = "(b.id >> 16) & 63 = own_datacenter()"

/** Follows `FROM`. */
export const unfinished = `${tables} WHERE ${processed} < b.size AND ${isOwn}`

/** A slice commits with its progress. The latest decision goes first, so that it need not wait for a large batch. */
const processSlice = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, limit: number) {
  // Serializes the slices of two runners. A lock on the batch's row would also delay the request for an undo.
  yield* sql`SELECT 1 FROM pg_advisory_xact_lock(1919905643, hashtext('account_batches'))`
  const [slice] = yield* sql<BatchActions.Slice & Progress>`
    SELECT id AS batch, revision, action, actor AS by, role, processed, changed,
      accounts[processed + 1 : processed + ${limit}::int] AS accounts
    FROM (SELECT b.*, ${sql.literal(`${progress} FROM ${unfinished}`)} ORDER BY b.revision DESC LIMIT 1) latest`
  if (slice === undefined) return undefined
  const accounts = yield* BatchActions.apply(sql, slice)
  yield* sql`
    INSERT INTO account_batch_progress (batch, revision, action, processed, changed)
    VALUES (${slice.batch}, ${slice.revision}, ${slice.action}, ${slice.processed + slice.accounts.length},
      ${slice.changed + accounts.length})
    ON CONFLICT (batch) DO UPDATE SET revision = excluded.revision, action = excluded.action,
      processed = excluded.processed, changed = excluded.changed`
  return accounts
})

export const make = (sql: SqlClient.SqlClient) => {
  const select = (condition: Statement.Fragment) => sql<Batch>`
    SELECT b.id, b.size, b.reason, b.created_at AS "createdAt", b.action, b.actor AS by,
      ${
        sql.literal(`${usernameOf("b.actor")} AS "byUsername", ${history}, ${progress} FROM ${tables}`)
      } WHERE ${condition}`

  const byId = (id: bigint): Sql<Batch | undefined> => Effect.map(select(sql`b.id = ${id}`), ([batch]) => batch)

  const logAction = Effect.fnUntraced(function*(id: bigint, action: Batches.Action, size: number, decider: Decider) {
    yield* ModerationLog.record(sql, decider, `${action}_batch`, { subject: String(size) })
    return (yield* byId(id))!
  })

  return operations("BatchRows", {
    byId,
    /** With an account, only the batches that it was selected for. */
    page: (query: CursorQuery, account?: bigint): Sql<ReadonlyArray<Batch>> => {
      const isWanted = account === undefined ? sql`true` : sql`${account}::bigint = ANY(b.accounts)`
      return Effect.map(select(sql`${isWanted} AND ${pageBy(sql, "b.id", query)}`), (rows) => newestFirst(query, rows))
    },
    /**
     * The `permitted` actions with which the member could change some account of the batch. A finished undo or deletion
     * has left only people suspended whose role was out of its reach, so a repeat is checked against the staff alone.
     */
    nextActions: (
      batch: Batch,
      member: StaffMember,
      permitted: ReadonlyArray<Batches.LaterAction>
    ): Sql<ReadonlyArray<Batches.LaterAction>> => {
      const isFinished = batch.processed === batch.size
      return Effect.filter(
        permitted.filter((next) => Batches.mayFollow(next, batch.action, isFinished)),
        (next) =>
          isFinished && (next !== batch.action || batch.changed < batch.size)
            ? BatchActions.wouldChange(sql, batch.id, next, member, next === batch.action ? "staff" : "all")
            : Effect.succeed(next !== batch.action)
      )
    },
    /** Newest first. */
    rejected: (batch: bigint, query: CursorQuery): Sql<ReadonlyArray<RejectedApplicant>> =>
      Effect.map(
        sql<RejectedApplicant>`
          SELECT account AS id, username, email, reason FROM rejected_applicants
          WHERE batch = ${batch} AND ${pageBy(sql, "account", query)}`,
        (rows) => newestFirst(query, rows)
      ),
    /** `accounts` must have no duplicates. */
    create: (action: Batches.FirstAction, accounts: ReadonlyArray<bigint>, decider: Decider): Sql<Batch> =>
      sql.withTransaction(Effect.flatMap(
        sql<{ id: bigint }>`
          INSERT INTO account_batches (accounts, size, action, actor, role, reason)
          VALUES (${int8s(accounts)}, ${accounts.length}, ${action}, ${decider.by}, ${decider.role},
            left(${storable(decider.reason)}, ${reasonCodePointsMax}::int))
          RETURNING id`,
        ([made]) => logAction(made!.id, action, accounts.length, decider)
      )),
    /**
     * Returns undefined for an unknown batch, and `Conflict` if the action cannot follow the current one. A repeat that
     * would change no account leaves the batch and the log as they are.
     */
    setAction: (id: bigint, action: Batches.LaterAction, decider: Decider): Sql<Batch | "Conflict" | undefined> =>
      sql.withTransaction(Effect.gen(function*() {
        // Before the row, in the order in which replication takes its locks.
        yield* sql`LOCK TABLE account_batches IN ROW EXCLUSIVE MODE`
        const [batch] = yield* select(sql`b.id = ${id} FOR UPDATE OF b`)
        if (batch === undefined) return undefined
        if (!Batches.mayFollow(action, batch.action, batch.processed === batch.size)) return "Conflict" as const
        if (action === batch.action && !(yield* BatchActions.wouldChange(sql, id, action, decider, "all"))) return batch
        yield* sql`
          UPDATE account_batches SET revision = DEFAULT, action = ${action}, actor = ${decider.by}, role = ${decider.role}
          WHERE id = ${id}`
        return yield* logAction(id, action, batch.size, decider)
      })),
    /** Processes up to `limit` accounts, and returns those that changed. Undefined if no batch waits. */
    processSlice: (limit: number): Sql<ReadonlyArray<AccountId> | undefined> =>
      sql.withTransaction(processSlice(sql, limit))
  })
}

/** Deletes at most `rows` old batches, whose sanctions stay. Returns how many. */
export const sweep = (sql: SqlClient.SqlClient, rows: number): Sql<number> =>
  Effect.map(
    sql`
      WITH old AS (
        DELETE FROM account_batches WHERE id = ANY(ARRAY(
          SELECT b.id FROM ${sql.literal(`${tables} WHERE ${processed} = b.size AND ${isOwn}`)}
            AND b.created_at < now() - ${Batches.retentionDays}::int * interval '1 day'
          LIMIT ${rows} FOR UPDATE OF b SKIP LOCKED
        )) RETURNING id
      ), rejected AS (
        DELETE FROM rejected_applicants WHERE batch = ANY(ARRAY(TABLE old))
      )
      DELETE FROM account_batch_progress WHERE batch IN (TABLE old) RETURNING 1`,
    (deleted) => deleted.length
  )
