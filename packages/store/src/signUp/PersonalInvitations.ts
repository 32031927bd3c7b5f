/** Invitations for one person each. They are rows of `invitations` with one use, and a row that says for whom. */
import { formsOf, keyOf } from "@rookery/domain/accounts/EmailSpellings"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Query } from "@rookery/domain/signUp/ListedMembers"
import { keptDays, perDayMax } from "@rookery/domain/signUp/PersonalInvitations"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operations, type Sql, storable, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as Secrets from "../secrets/Secrets.ts"
import { type Invitation, type InvitedGroup, type Invitee, joinAddressee, personalNote, select } from "./Invitations.ts"
import * as ListedMembers from "./ListedMembers.ts"

export interface Batch {
  readonly account: AccountId
  readonly expirySeconds: number
  readonly isExclusive?: boolean
  /** Of the mails. Undefined if the server sends none. */
  readonly language: string | undefined
  /** With different addresses. */
  readonly people: ReadonlyArray<{
    readonly code: string
    readonly email: string
    readonly name: string
    readonly groups: ReadonlyArray<AccountId>
  }>
}

/** A long list must not keep somebody waiting for the link to a new password. */
const mailSpacing = "interval '100 milliseconds'"

const folded = (text: string): string => `lower(normalize(${text}, NFKC) COLLATE pg_c_utf8)`

export const make = (sql: SqlClient.SqlClient) => {
  /** Those that still work, or whose person has an account. Oldest first. */
  const toAddresses = (emails: ReadonlyArray<string>): Sql<ReadonlyArray<Invitation>> =>
    Effect.map(
      select(
        sql,
        sql`p.email_key = ANY(${texts(emails.map(keyOf))}) AND (c.uses = 0 OR p.used_by_other IS NOT TRUE AND EXISTS (
          SELECT FROM invitation_uses u JOIN accounts m ON m.id = u.account AND NOT m.gone WHERE u.invitation = i.id
        )) ORDER BY i.id`
      ),
      (rows) => rows.filter(({ state }) => state === "valid" || state === "used_up")
    )

  const leftToday = Effect.map(
    sql<{ made: number }>`
      SELECT count(*)::int AS made FROM personal_invitations p JOIN invitations i ON i.id = p.invitation
      WHERE i.created_at > now() - interval '1 day'`,
    ([row]) => Math.max(0, perDayMax - row!.made)
  )

  const create = Effect.fnUntraced(function*(batch: Batch) {
    const { account, expirySeconds, isExclusive = false, language, people: wanted } = batch
    yield* sql`SELECT FROM pg_advisory_xact_lock(hashtextextended('personal invitations', 0))`
    const known = new Set(
      (yield* toAddresses(wanted.map(({ email }) => email))).map((one) => keyOf(one.invitee!.email))
    )
    const people = wanted.filter(({ email }) => !known.has(keyOf(email)))
    if (people.length === 0) return []
    if (people.length > (yield* leftToday)) return "TooMany" as const
    const ids = (yield* sql<{ id: bigint }>`SELECT global_id() AS id FROM generate_series(1, ${people.length}::int)`)
      .map(({ id }) => id)
    const codes = yield* Effect.forEach(people, ({ code }) => Secrets.seal(sql, Secrets.columns.invitation, code))
    const emails = people.map(({ email }) => email)
    const joins = people.flatMap(({ groups }, at) => groups.map((group) => [ids[at]!, group] as const))
    yield* sql`
      INSERT INTO invitations (id, code, account, note, max_uses, expires_at)
      SELECT id, code, ${account}, ${personalNote}, 1, now() + ${expirySeconds}::int * interval '1 second'
      FROM unnest(${int8s(ids)}, ${texts(codes)}) AS n (id, code)`
    yield* sql`
      INSERT INTO personal_invitations (invitation, email, email_key, name, is_mailed, is_exclusive)
      SELECT n.*, ${language !== undefined}, ${isExclusive}
      FROM unnest(${int8s(ids)}, ${texts(emails)}, ${texts(emails.map(keyOf))},
        ${texts(people.map(({ name }) => storable(name)))}) n`
    yield* sql`
      INSERT INTO invitation_groups
      SELECT * FROM unnest(${int8s(joins.map(([id]) => id))}, ${int8s(joins.map(([, group]) => group))})`
    if (language !== undefined) {
      yield* sql`
        INSERT INTO mails (kind, login, language, about, attempt_at)
        SELECT 'invitation', '', ${language}, id, now() + (place - 1) * ${sql.literal(mailSpacing)}
        FROM unnest(${int8s(ids)}) WITH ORDINALITY AS n (id, place)`
    }
    // The log stays for good, so it gets no addresses.
    yield* ModerationLog.record(sql, { by: account, reason: "" }, "invite_people", { subject: String(people.length) })
    return yield* select(sql, sql`i.id = ANY(${int8s(ids)})`)
  })

  return operations("SignUpStore", {
    toAddresses,
    /** How many more the server may make now. */
    leftToday,
    /** Returns the new ones: it leaves out addresses that `toAddresses` finds. With `TooMany`, it has made none. */
    createPersonal: (batch: Batch): Sql<ReadonlyArray<Invitation> | "TooMany"> => sql.withTransaction(create(batch)),
    /** Newest first. */
    listPersonal: (query: CursorQuery): Sql<ReadonlyArray<Invitation>> =>
      Effect.map(
        select(sql, sql`p.invitation IS NOT NULL AND ${pageBy(sql, "p.invitation", query)}`),
        (rows) => newestFirst(query, rows)
      ),
    /** Returns those of the addresses that accounts of this datacenter have. */
    ofMembers: (emails: ReadonlyArray<string>): Sql<ReadonlyArray<string>> =>
      Effect.map(
        sql<{ email: string }>`SELECT email FROM accounts WHERE email = ANY(${texts(emails.flatMap(formsOf))})`,
        (rows) => rows.map(({ email }) => email)
      ),
    listedMembers: (query: Query) => ListedMembers.find(sql, query),
    /**
     * Records that an existing account has used it. If the account has another address, the invitee can be invited
     * again. If it has the invited one, a mailed link has proven that address.
     */
    recordUser: (id: bigint, { email, isMailed }: Invitee, account: AccountId) =>
      Effect.asVoid(sql`
        WITH own AS (SELECT id FROM accounts WHERE id = ${account} AND email = ANY(${texts(formsOf(email))})),
        proven AS (UPDATE accounts SET proven_email = email WHERE id IN (TABLE own) AND ${isMailed})
        UPDATE personal_invitations SET used_by_other = true WHERE invitation = ${id} AND NOT EXISTS (TABLE own)`),
    /** Returns those of the canonical hashes of addresses that are blocked. */
    blockedHashes: (hashes: ReadonlyArray<string>): Sql<ReadonlyArray<string>> =>
      Effect.map(
        sql<{ hash: string }>`SELECT hash FROM canonical_email_blocks WHERE hash = ANY(${texts(hashes)})`,
        (rows) => rows.map(({ hash }) => hash)
      ),
    /** Finds up to two groups for each text, by their name or username. With `@`, only the username counts. */
    groupsNamed: (typed: ReadonlyArray<string>) => sql<InvitedGroup & { readonly typed: string }>`
      WITH names AS (
        SELECT a.id, a.username, a.display_name, key
        FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.gone AND a.disabled_at IS NULL,
          LATERAL (SELECT '@' || a.username_key UNION SELECT a.username_key
            UNION SELECT ${sql.literal(folded("a.display_name"))} WHERE NOT starts_with(${
              sql.literal(folded("a.display_name"))
            }, '@')) k (key)
      )
      SELECT typed, id, username, display_name AS "displayName" FROM (
        SELECT *, row_number() OVER (PARTITION BY typed) AS place
        FROM unnest(${texts(typed.map(storable))}) AS t (typed) JOIN names ON key = ${sql.literal(folded("typed"))}
      ) found WHERE place <= 2`
  })
}

/**
 * Stores a use for at most `rows` whose person has come in another way, so that other datacenters learn of it, and they
 * stay closed. Returns a row for each.
 */
export const closeNeedless = (sql: SqlClient.SqlClient, rows: number): Sql<ReadonlyArray<unknown>> => sql`
  INSERT INTO invitation_uses
  SELECT i.id, addressee.id FROM personal_invitations p JOIN invitations i ON i.id = p.invitation ${
    sql.literal(joinAddressee)
  }
  WHERE i.expires_at > now() AND NOT EXISTS (SELECT FROM invitation_uses WHERE invitation = i.id) AND addressee.is_settled
  LIMIT ${rows} ON CONFLICT DO NOTHING RETURNING 1`

/** Deletes at most `rows` that have expired long ago, in the datacenter that made them. Returns a row for each. */
export const sweep = (sql: SqlClient.SqlClient, rows: number): Sql<ReadonlyArray<unknown>> => sql`
  WITH old AS (
    DELETE FROM invitations WHERE id = ANY(ARRAY(
      SELECT i.id FROM personal_invitations p JOIN invitations i ON i.id = p.invitation
      WHERE i.datacenter = own_datacenter() AND i.expires_at < now() - ${keptDays}::int * interval '1 day'
      LIMIT ${rows} FOR UPDATE OF i SKIP LOCKED
    )) RETURNING id
  ), unused AS (
    DELETE FROM invitation_uses WHERE invitation = ANY(ARRAY(TABLE old))
  ), ungrouped AS (
    DELETE FROM invitation_groups WHERE invitation = ANY(ARRAY(TABLE old))
  )
  DELETE FROM personal_invitations WHERE invitation = ANY(ARRAY(TABLE old)) RETURNING 1`
