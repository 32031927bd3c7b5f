/** What each action of a batch does to a slice of its accounts. Run it in a transaction. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type * as Batches from "@rookery/domain/moderation/Batches"
import { vouchingDays } from "@rookery/domain/signUp/SignUp"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { int8s, type Sql } from "../../db/Statement.ts"
import { isPerson } from "../../groups/GroupSql.ts"
import { resolveAllAbout, setResolved } from "../reports/ReportRows.ts"
import { isInReach, type StaffMember } from "../RoleSql.ts"

export interface Slice {
  readonly batch: bigint
  readonly action: Batches.Action
  readonly accounts: ReadonlyArray<AccountId>
  /** Who chose the action, and their role at that time. */
  readonly by: AccountId
  readonly role: Roles.Role
}

type Changed = { readonly account: AccountId }

type Action = (sql: SqlClient.SqlClient, slice: Slice) => Sql<ReadonlyArray<Changed>>

const idsOf = (rows: ReadonlyArray<Changed>): ReadonlyArray<AccountId> => rows.map(({ account }) => account)

const isBeingDeleted = hasRow("sanctions d", "d.account = s.account AND d.kind = 'delete'")

/** An account that is suspended already gets another sanction, so that lifting one does not lift the other. */
const suspend: Action = Effect.fnUntraced(function*(sql, { accounts, batch, by }) {
  const suspended = yield* sql<Changed>`
    INSERT INTO sanctions (account, kind, actor, batch)
    SELECT who, 'suspend', ${by}::bigint, ${batch}::bigint FROM unnest(${int8s(accounts)}) who
    WHERE NOT ${sql.literal(hasRow("sign_ups", "account = who AND pending"))}
      AND NOT EXISTS (SELECT FROM sanctions WHERE account = who AND batch = ${batch} OFFSET 0)
    RETURNING account`
  yield* resolveAllAbout(sql, idsOf(suspended), { by, reason: "" })
  return suspended
})

const undo: Action = Effect.fnUntraced(function*(sql, { accounts, batch, by }) {
  const isOurs = sql`s.account = ANY(${int8s(accounts)}) AND s.batch = ${batch} AND NOT ${sql.literal(isBeingDeleted)}`
  // A report that the batch resolved has the time of the sanction's transaction, unless somebody has changed it since.
  const reports = yield* sql<{ id: bigint }>`
    SELECT r.id FROM sanctions s,
      LATERAL (SELECT id FROM reports WHERE target = s.account AND resolved_at = s.created_at OFFSET 0) r
    WHERE ${isOurs}`
  const lifted = yield* sql<Changed>`
    UPDATE sanctions s SET lifted_at = now() WHERE ${isOurs} AND lifted_at IS NULL RETURNING account`
  yield* setResolved(sql, reports.map(({ id }) => id), false, { by, reason: "" })
  return lifted
})

/** Spares the accounts whose suspension was lifted, as after an appeal. */
const remove: Action = (sql, { accounts, batch, by }) => sql<Changed>`
  INSERT INTO sanctions (account, kind, actor) SELECT account, 'delete', ${by}::bigint FROM sanctions s
  WHERE account = ANY(${int8s(accounts)}) AND batch = ${batch} AND lifted_at IS NULL AND NOT ${
    sql.literal(isBeingDeleted)
  }
  RETURNING account`

/** An earlier decision stands. Rejections are not mailed, since spammers enter other people's addresses. */
const decide = (isApproved: boolean): Action => (sql, { accounts }) => sql<Changed>`
  INSERT INTO sign_up_decisions (account, approved, mail) SELECT account, ${isApproved}, ${isApproved} FROM sign_ups
  WHERE account = ANY(${int8s(accounts)}) AND pending AND NOT (approved AND ${isApproved}) ORDER BY account FOR UPDATE
  ON CONFLICT DO NOTHING RETURNING account`

/** The accounts are deleted, so the batch keeps what the staff needs to notice a mistake and to invite the person. */
const reject: Action = Effect.fnUntraced(function*(sql, slice) {
  const rejected = yield* decide(false)(sql, slice)
  yield* sql`
    INSERT INTO rejected_applicants (batch, account, username, email, reason)
    SELECT ${slice.batch}::bigint, u.account, coalesce(nullif(u.username, ''), a.username), coalesce(u.email, a.email),
      coalesce(u.reason, '')
    FROM sign_ups u JOIN accounts a ON a.id = u.account WHERE u.account = ANY(${int8s(idsOf(rejected))})`
  return rejected
})

/** An approved account is no newcomer. A trigger queues the release of its held posts in each datacenter. */
const vouch: Action = (sql, { accounts }) => sql<Changed>`
  INSERT INTO sign_up_decisions (account, approved, mail) SELECT account, true, false FROM sign_ups u
  WHERE account = ANY(${
    int8s(accounts)
  }) AND NOT pending AND created_at > now() - ${vouchingDays}::int * interval '1 day'
    AND ${sql.literal(hasRow("accounts", "id = u.account AND disabled_at IS NULL"))} ORDER BY account
  ON CONFLICT DO NOTHING RETURNING account`

const actions: Readonly<Record<Batches.Action, Action>> = {
  suspend,
  undo,
  delete: remove,
  approve: decide(true),
  reject,
  vouch
}

/** Condition: `who` is a known person, whose role is in reach. */
const isAllowed = (
  sql: SqlClient.SqlClient,
  action: Batches.Action,
  member: StaffMember
): Statement.Fragment => sql`${sql.literal(`${hasRow("accounts", "id = who AND NOT gone")} AND ${isPerson("who")}`)}
    AND ${isInReach(sql, "who", member, action === "undo" ? Roles.mayLift : Roles.maySanction)}`

/** Whether the batch still suspends somebody whom the member's action would reach. `among` says whom to look at. */
export const wouldChange = (
  sql: SqlClient.SqlClient,
  batch: bigint,
  action: Batches.LaterAction,
  member: StaffMember,
  among: "all" | "staff"
): Sql<boolean> => {
  const candidates = among === "staff"
    ? sql`SELECT account AS who FROM account_roles`
    : sql`SELECT who FROM account_batches b, unnest(b.accounts) who WHERE b.id = ${batch}`
  return Effect.map(
    sql`
      SELECT FROM (
        SELECT who FROM (${candidates}) candidates WHERE EXISTS (
          SELECT FROM sanctions s
          WHERE account = who AND batch = ${batch} AND lifted_at IS NULL AND NOT ${
            sql.literal(isBeingDeleted)
          } OFFSET 0)
        OFFSET 0
      ) suspended WHERE ${isAllowed(sql, action, member)} LIMIT 1`,
    (rows) => rows.length > 0
  )
}

/** Skips unknown accounts, groups, and roles that are out of reach. Returns the accounts that changed. */
export const apply = (sql: SqlClient.SqlClient, slice: Slice): Sql<ReadonlyArray<AccountId>> =>
  Effect.gen(function*() {
    const allowed = yield* sql<Changed>`
      SELECT who AS account FROM unnest(${int8s(slice.accounts)}) who WHERE ${isAllowed(sql, slice.action, slice)}`
    return idsOf(yield* actions[slice.action](sql, { ...slice, accounts: idsOf(allowed) }))
  })
