/** Invitation links and their uses. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as SignUp from "@rookery/domain/internal/signUp/SignUp"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, storable, type Stored, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import { isLockedOut } from "../moderation/sanctions/Restrictions.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as Secrets from "../secrets/Secrets.ts"

export interface Invitation {
  readonly id: bigint
  readonly code: string
  /** Number of the datacenter that counts its uses. */
  readonly datacenter: number
  /** Who made it. */
  readonly account: AccountId
  /** Null until the account has arrived from another datacenter. */
  readonly username: string | null
  readonly note: string
  /** The groups that new members join. */
  readonly groups: ReadonlyArray<AccountId>
  readonly uses: number
  readonly maxUses: number | null
  readonly createdAt: Date
  readonly expiresAt: Date | null
  /** `suspended` is about its maker, who may also be frozen. */
  readonly state: "valid" | "revoked" | "expired" | "used_up" | "suspended"
}

export interface NewInvitation extends Pick<Invitation, "account" | "code" | "maxUses" | "note"> {
  readonly expirySeconds: number | null
  readonly groups?: ReadonlyArray<AccountId>
}

export interface InvitationUse {
  readonly invitation: Pick<Invitation, "datacenter" | "id">
  /** The new account. */
  readonly account: AccountId
  /** False gives the use back. */
  readonly isUsed: boolean
}

/** With `audit`, the action is one of the staff and goes into the log. */
export type Invitations = ReturnType<typeof make>

const invitations = `
  SELECT i.id, i.code, i.datacenter, i.account, a.username, i.note, c.uses, i.max_uses AS "maxUses",
    ARRAY(SELECT group_id FROM invitation_groups WHERE invitation = i.id ORDER BY 1) AS groups,
    i.created_at AS "createdAt", i.expires_at AS "expiresAt", CASE
      WHEN i.revoked THEN 'revoked' WHEN c.uses >= i.max_uses THEN 'used_up' WHEN i.expires_at <= now() THEN 'expired'
      WHEN a.disabled_at IS NOT NULL OR ${isLockedOut("i.account")} THEN 'suspended' ELSE 'valid' END AS state
  FROM invitations i LEFT JOIN accounts a ON a.id = i.account,
    LATERAL (SELECT count(*)::int AS uses FROM invitation_uses WHERE invitation = i.id) c`

export const make = (sql: SqlClient.SqlClient) => {
  const all = sql.literal(invitations)
  const codes = Secrets.columns.invitation
  const where = (condition: Statement.Fragment) =>
    Effect.flatMap(
      sql<Invitation>`${all} WHERE ${condition}`,
      Effect.forEach((row) => Effect.map(Secrets.open(sql, codes, row.code), (code) => ({ ...row, code })))
    )
  const byId = (id: bigint) => Effect.map(where(sql`i.id = ${id}`), ([row]) => row)

  const create = Effect.fnUntraced(function*(wanted: NewInvitation, audit: AuditInfo | undefined) {
    const { account, expirySeconds, groups = [], maxUses, note } = wanted
    const code = yield* Secrets.seal(sql, codes, wanted.code)
    yield* sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
    const [made] = yield* sql<{ id: bigint }>`
      INSERT INTO invitations (code, account, note, max_uses, expires_at)
      SELECT ${code}, ${account}, ${
        storable(note)
      }, ${maxUses}::int, now() + ${expirySeconds}::int * interval '1 second'
      WHERE (SELECT count(*) FROM (${all} WHERE i.account = ${account} AND NOT i.revoked) own WHERE state = 'valid')
        < ${SignUp.invitationsMax}
      RETURNING id`
    if (made === undefined) return undefined
    if (groups.length > 0) yield* sql`INSERT INTO invitation_groups SELECT ${made.id}, unnest(${int8s(groups)})`
    if (audit !== undefined) yield* ModerationLog.record(sql, audit, "create_invitation", { subject: note })
    return yield* byId(made.id)
  })

  const revoke = Effect.fnUntraced(function*(id: bigint, audit: AuditInfo | undefined) {
    const [changed] = yield* sql<{ account: AccountId; subject: string }>`
      UPDATE invitations SET revoked = true WHERE id = ${id} AND NOT revoked RETURNING account, note AS subject`
    if (changed && audit) yield* ModerationLog.record(sql, audit, "revoke_invitation", changed)
  })

  const setUse = Effect.fnUntraced(function*({ account, invitation: { id }, isUsed }: InvitationUse) {
    // Sign-ups take turns here. Each later statement sees the uses of those before.
    yield* sql`SELECT 1 FROM invitations WHERE id = ${id} FOR UPDATE`
    yield* sql`DELETE FROM invitation_uses WHERE invitation = ${id} AND account = ${account}`
    if (!isUsed) return true
    if ((yield* byId(id))?.state !== "valid") return false
    yield* sql`INSERT INTO invitation_uses VALUES (${id}, ${account})`
    return true
  })

  return {
    /** Undefined if the account has `invitationsMax` valid ones. */
    create: (wanted: NewInvitation, audit?: AuditInfo): Stored<Invitation | undefined> =>
      operation("SignUpStore.createInvitation", sql.withTransaction(create(wanted, audit))),
    byId: (id: bigint): Stored<Invitation | undefined> => operation("SignUpStore.invitation", byId(id)),
    byCode: (code: string): Stored<Invitation | undefined> =>
      operation(
        "SignUpStore.invitationByCode",
        Effect.map(where(sql`i.code = ANY (${texts(Secrets.formsOf(sql, codes, storable(code)))})`), ([row]) => row)
      ),
    /** Returns those of one account or of all, newest first. */
    list: (account: AccountId | undefined, query: CursorQuery): Stored<ReadonlyArray<Invitation>> =>
      operation(
        "SignUpStore.invitations",
        Effect.map(
          where(sql`${account === undefined ? sql`true` : sql`i.account = ${account}`}
            AND ${pageBy(sql, "i.id", query)}`),
          (rows) => newestFirst(query, rows)
        )
      ),
    revoke: (id: bigint, audit?: AuditInfo) =>
      operation("SignUpStore.revokeInvitation", sql.withTransaction(revoke(id, audit))),
    /** Only for invitations of this datacenter. Safe to repeat. Returns false if the invitation is not valid. */
    setUse: (use: InvitationUse): Stored<boolean> =>
      operation("SignUpStore.useInvitation", sql.withTransaction(setUse(use)))
  }
}
