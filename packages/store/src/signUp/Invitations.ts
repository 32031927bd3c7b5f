/** Invitation links and their uses. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import * as Invisible from "@rookery/domain/text/Invisible"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, type Sql, storable, type Stored, texts } from "../db/Statement.ts"
import { admitsTo } from "../groups/GroupJoins.ts"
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
  readonly makerRole: Role
  readonly note: string
  /** The group whose join link it is. Null for an invitation to the server. */
  readonly group: AccountId | null
  /** The groups that new members join. */
  readonly groups: ReadonlyArray<AccountId>
  readonly uses: number
  readonly maxUses: number | null
  readonly createdAt: Date
  readonly expiresAt: Date | null
  /** `suspended` is about its maker, who may also be frozen. So is a join link that its group does not honour. */
  readonly state: "valid" | "revoked" | "expired" | "used_up" | "suspended"
  /** Only a personal invitation has one. */
  readonly invitee?: Invitee | null
  /** The account of this datacenter that has proven the invitee's address. */
  readonly addressee?: AccountId | null
  /** The account that has used a personal invitation, or has made it needless. */
  readonly acceptedBy?: AccountId | null
}

export interface Invitee {
  readonly email: string
  readonly name: string
  /** If so, nobody but that mailbox has been shown the code. */
  readonly isMailed: boolean
  /** If so, other accounts cannot just use it, and it closes when its person no longer needs it. */
  readonly isExclusive?: boolean
}

export interface NewInvitation extends Pick<Invitation, "account" | "code" | "maxUses" | "note"> {
  readonly expirySeconds: number | null
  readonly groups?: ReadonlyArray<AccountId>
  /** Makes it the join link of this group, which `groups` must name too. */
  readonly group?: AccountId
}

export interface InvitedGroup {
  readonly id: AccountId
  readonly username: string
  readonly displayName: string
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

/**
 * Joins the open account that has proven the address of `p`, as `addressee`. It `is_settled` once it is in all groups of the
 * exclusive invitation `i`, however it came. The invitation then counts as used.
 */
export const joinAddressee = `LEFT JOIN LATERAL (
  SELECT m.id, p.is_exclusive IS TRUE AND NOT i.revoked AND i.expires_at > now() AND NOT EXISTS (
    SELECT FROM invitation_groups g WHERE g.invitation = i.id
      AND NOT EXISTS (SELECT FROM follows WHERE follower = m.id AND followee = g.group_id AND active)) AS is_settled
  FROM accounts m WHERE m.email IN (p.email, p.email_key) AND m.proven_email = m.email AND m.disabled_at IS NULL LIMIT 1) addressee ON true`

const invitations = `
  SELECT i.id, i.code, i.datacenter, i.account, a.username, i.note, c.uses, i.max_uses AS "maxUses",
    i.group_id AS "group", coalesce((SELECT role FROM account_roles WHERE account = i.account), 'none') AS "makerRole",
    ARRAY(SELECT group_id FROM invitation_groups WHERE invitation = i.id ORDER BY 1) AS groups,
    i.created_at AS "createdAt", i.expires_at AS "expiresAt", CASE
      WHEN i.revoked THEN 'revoked' WHEN c.uses >= i.max_uses OR addressee.is_settled THEN 'used_up'
      WHEN i.expires_at <= now() THEN 'expired'
      WHEN a.disabled_at IS NOT NULL OR ${isLockedOut("i.account")} THEN 'suspended'
      WHEN i.group_id IS NOT NULL AND NOT (${hasRow("accounts", "id = i.group_id")} AND ${admitsTo("i.group_id")})
      THEN 'suspended' ELSE 'valid' END AS state,
    CASE WHEN p.invitation IS NOT NULL
      THEN jsonb_build_object('email', p.email, 'name', p.name, 'isMailed', p.is_mailed,
        'isExclusive', p.is_exclusive IS TRUE) END AS invitee,
    addressee.id AS addressee, CASE WHEN p.invitation IS NOT NULL AND c.uses > 0 THEN c.account
      WHEN addressee.is_settled THEN addressee.id END AS "acceptedBy"
  FROM invitations i LEFT JOIN accounts a ON a.id = i.account LEFT JOIN personal_invitations p ON p.invitation = i.id
    ${joinAddressee},
    LATERAL (SELECT count(*)::int AS uses, min(account) AS account FROM invitation_uses WHERE invitation = i.id) c`

const codes = Secrets.columns.invitation

/** The condition may name the invitation `i`, its row `p` of `personal_invitations`, and `c.uses`. */
export const select = (sql: SqlClient.SqlClient, condition: Statement.Fragment): Sql<ReadonlyArray<Invitation>> =>
  Effect.flatMap(
    sql<Invitation>`${sql.literal(invitations)} WHERE ${condition}`,
    Effect.forEach((row) => Effect.map(Secrets.open(sql, codes, row.code), (code) => ({ ...row, code })))
  )

/**
 * The rows of a personal invitation reach another datacenter one by one. Until all are there, its code must not be
 * listed, so it has a note that nobody can type: spaces around a note are trimmed.
 */
export const personalNote = " "

export const make = (sql: SqlClient.SqlClient) => {
  const all = sql.literal(invitations)
  const isShared = sql`i.note <> ${personalNote}`
  const where = (condition: Statement.Fragment) => select(sql, condition)
  const byId = (id: bigint) => Effect.map(where(sql`i.id = ${id}`), ([row]) => row)
  const groupsWhere = (condition: Statement.Fragment) =>
    Effect.map(
      sql<InvitedGroup>`
    SELECT a.id, a.username, a.display_name AS "displayName"
    FROM invitations i JOIN invitation_groups g ON g.invitation = i.id JOIN accounts a ON a.id = g.group_id
    WHERE ${condition} AND ${sql.literal(admitsTo("g.group_id"))} ORDER BY a.id`,
      (rows): ReadonlyArray<InvitedGroup> =>
        rows.map((row) => ({ ...row, displayName: Invisible.emptyIfBlank(row.displayName) }))
    )

  const create = Effect.fnUntraced(function*(wanted: NewInvitation, audit: AuditInfo | undefined) {
    const { account, expirySeconds, group = null, groups = [], maxUses, note } = wanted
    const code = yield* Secrets.seal(sql, codes, wanted.code)
    yield* sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
    const [made] = yield* sql<{ id: bigint }>`
      INSERT INTO invitations (code, account, group_id, note, max_uses, expires_at)
      SELECT ${code}, ${account}, ${group}::bigint, ${
        storable(note)
      }, ${maxUses}::int, now() + ${expirySeconds}::int * interval '1 second'
      WHERE (SELECT count(*) FROM (${all} WHERE i.account = ${account} AND NOT i.revoked AND ${isShared}) own WHERE state = 'valid')
        < ${SignUp.invitationsMax}
      RETURNING id`
    if (made === undefined) return undefined
    if (groups.length > 0) yield* sql`INSERT INTO invitation_groups SELECT ${made.id}, unnest(${int8s(groups)})`
    if (audit !== undefined) yield* ModerationLog.record(sql, audit, "create_invitation", { subject: note })
    return yield* byId(made.id)
  })

  const revoke = Effect.fnUntraced(function*(id: bigint, audit: AuditInfo | undefined) {
    const [changed] = yield* sql<{ account: AccountId; subject: string }>`
      UPDATE invitations SET revoked = true WHERE id = ${id} AND NOT revoked RETURNING account, trim(note) AS subject`
    if (changed && audit) yield* ModerationLog.record(sql, audit, "revoke_invitation", changed)
  })

  const setUse = Effect.fnUntraced(function*({ account, invitation: { id }, isUsed }: InvitationUse) {
    // Sign-ups are serialized here. Each later statement sees the uses of those before.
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
    /** Returns those of one account or of all, newest first, without personal ones. */
    list: (account: AccountId | undefined, query: CursorQuery): Stored<ReadonlyArray<Invitation>> =>
      operation(
        "SignUpStore.invitations",
        Effect.map(
          where(sql`${account === undefined ? sql`true` : sql`i.account = ${account}`}
            AND ${isShared} AND ${pageBy(sql, "i.id", query)}`),
          (rows) => newestFirst(query, rows)
        )
      ),
    /** The join links of a group that nobody has ended, newest first. */
    ofGroup: (group: AccountId): Stored<ReadonlyArray<Invitation>> =>
      operation("SignUpStore.joinLinks", where(sql`i.group_id = ${group} AND NOT i.revoked ORDER BY i.id DESC`)),
    /** The groups to which an invitation admits, apart from its own `state`. */
    groupsOf: (id: bigint): Stored<ReadonlyArray<InvitedGroup>> =>
      operation("SignUpStore.invitedGroups", groupsWhere(sql`i.id = ${id}`)),
    /** The same for the invitation with which an account was made. */
    groupsOfNewcomer: (account: AccountId): Stored<ReadonlyArray<InvitedGroup>> =>
      operation(
        "SignUpStore.groupsOfNewcomer",
        groupsWhere(sql`i.account = (SELECT invited_by FROM sign_ups WHERE account = ${account})
          AND EXISTS (SELECT FROM invitation_uses WHERE invitation = i.id AND account = ${account})`)
      ),
    /** Whether a new account of this datacenter has yet to be put into the groups of its invitation. */
    awaitsGroups: (account: AccountId): Stored<boolean> =>
      operation(
        "SignUpStore.awaitsGroups",
        Effect.map(sql`SELECT 1 FROM group_joins WHERE account = ${account}`, (rows) => rows.length > 0)
      ),
    revoke: (id: bigint, audit?: AuditInfo) =>
      operation("SignUpStore.revokeInvitation", sql.withTransaction(revoke(id, audit))),
    /** Only in the datacenter that counts its uses. Safe to repeat. Returns false if the invitation is not valid. */
    setUse: (use: InvitationUse): Stored<boolean> =>
      operation("SignUpStore.useInvitation", sql.withTransaction(setUse(use)))
  }
}
