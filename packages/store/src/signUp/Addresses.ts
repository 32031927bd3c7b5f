/**
 * Confirms and changes e-mail addresses. A change that waits is a row of `account_keys` with the purpose `new-email`,
 * so it expires, and a new password cancels it. Links have the purpose `email`; those of the status page, `sign-up`.
 */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type * as SignUp from "@rookery/domain/signUp/SignUp"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { usernameKey } from "../accounts/AccountStore.ts"
import * as EmailSql from "../accounts/EmailSql.ts"
import { operation, operations, type Sql, storable, type Stored } from "../db/Statement.ts"
import * as InvitationErasure from "../erasure/InvitationErasure.ts"
import { mailsMax } from "../mail/MailStore.ts"
import { waitsForSql } from "./Applications.ts"

export interface AddressState {
  readonly id: AccountId
  readonly no: LocalNo
  readonly username: string
  readonly email: string | null
  readonly waitsFor: SignUp.WaitsFor | null
  /** The address that a link would confirm: that of a new account, or a new one of a member. */
  readonly unconfirmed: string | null
}

export interface AddressChange {
  readonly account: AccountId
  readonly email: string
  /** Of the mails. */
  readonly language: string
  readonly needsConfirmation: boolean
  readonly tellsOldAddress: boolean
}

/** How long a link and a waiting change are valid. The mails say so. */
const linkInterval = "interval '1 day'"

const states = `
  SELECT a.id, a.no, a.username, a.username_key, a.email, ${waitsForSql("a.id")} AS "waitsFor", coalesce(
    (SELECT a.email FROM sign_ups WHERE account = a.id AND NOT confirmed),
    (SELECT max(email) FROM account_keys WHERE account = a.id AND purpose = 'new-email' AND expires_at > now())
  ) AS unconfirmed
  FROM accounts a WHERE NOT a.remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)`

const orTaken = <A>(change: Effect.Effect<A, SqlError.SqlError>): Effect.Effect<A | "Taken", SqlError.SqlError> =>
  Effect.catch(
    change,
    (error) =>
      error.reason._tag === "UniqueViolation" && error.reason.constraint === "accounts_email_taken"
        ? Effect.succeed("Taken" as const)
        : Effect.fail(error)
  )

export const make = (sql: SqlClient.SqlClient) => {
  const all = sql.literal(`(${states}) s`)
  /** Undefined for unknown and remote accounts, and for those that are being deleted. */
  const state = (account: AccountId): Sql<AddressState | undefined> =>
    Effect.map(sql<AddressState>`SELECT s.* FROM ${all} WHERE s.id = ${account}`, ([row]) => row)
  /** Finds the account of a valid key. A link to confirm is valid while its address is still `unconfirmed`. */
  const stateByKey = (keyHash: string, purpose: string): Sql<AddressState | undefined> =>
    Effect.map(
      sql<AddressState>`
        SELECT s.* FROM ${all} JOIN account_keys k ON k.account = s.id
        WHERE k.key_hash = ${keyHash} AND k.purpose = ${purpose} AND k.expires_at > now()
          AND (k.email IS NULL OR k.email = s.unconfirmed)`,
      ([row]) => row
    )
  /** In the order of the locks of a decision. */
  const lock = (account: AccountId) =>
    Effect.andThen(
      sql`SELECT 1 FROM sign_ups WHERE account = ${account} FOR UPDATE`,
      sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
    )
  const cancelChange = (account: AccountId) =>
    sql`DELETE FROM account_keys WHERE account = ${account} AND purpose = 'new-email'`
  const queue = (kind: string, { username }: AddressState, recipient: string, language: string) => sql`
    INSERT INTO mails (kind, login, language, recipient) SELECT ${kind}, ${username}, ${language}, ${recipient}
    WHERE (SELECT count(*) FROM (SELECT FROM mails LIMIT ${mailsMax}) waiting) < ${mailsMax}`

  /** Links that went to the old address must not give access any more. */
  const setAddress = Effect.fnUntraced(function*(account: AccountId, email: string, isConfirmed: boolean) {
    yield* InvitationErasure.eraseForOldAddress(sql, account, email)
    yield* sql`UPDATE accounts SET email = ${email}, proven_email = CASE WHEN proven_email = ${email} THEN proven_email END WHERE id = ${account}`
    yield* sql`
      DELETE FROM account_keys WHERE account = ${account}
        AND (purpose IN ('password', 'new-email') OR (purpose = 'email' AND ${isConfirmed}))`
    yield* sql`
      UPDATE sign_ups SET confirmed = ${isConfirmed}, email = CASE WHEN NOT (approved AND ${isConfirmed}) THEN ${email}::text END
      WHERE account = ${account} AND NOT confirmed`
  })

  /** An account keeps its own address, also if an earlier release gave it to another one in the other spelling. */
  const moveTo = (before: AddressState, email: string, isConfirmed: boolean): Sql<"Done" | "Taken"> => {
    const write = Effect.as(setAddress(before.id, email, isConfirmed), "Done" as const)
    return EmailSpellings.isSame(email, before.email) ? write : EmailSql.unlessTaken(sql, email, write)
  }

  const change = Effect.fnUntraced(function*({ account, language, needsConfirmation, ...rest }: AddressChange) {
    yield* lock(account)
    const before = yield* state(account)
    if (before === undefined) return "Done"
    const isOwn = EmailSpellings.isSame(rest.email, before.email)
    const email = isOwn ? before.email! : EmailSpellings.storedFormOf(storable(rest.email))
    if (!isOwn && (yield* EmailSql.isTaken(sql, email))) return "Taken"
    if (needsConfirmation && before.waitsFor !== "confirmation") {
      yield* cancelChange(account)
      yield* sql`
        INSERT INTO account_keys (key_hash, account, purpose, email, expires_at)
        VALUES (gen_random_uuid()::text, ${account}, 'new-email', ${email}, now() + ${sql.literal(linkInterval)})`
    } else if ((yield* moveTo(before, email, !needsConfirmation)) === "Taken") return "Taken"
    if (needsConfirmation) yield* queue("confirm-address", before, email, language)
    if (rest.tellsOldAddress && before.email !== null) yield* queue("address-changes", before, before.email, language)
    return "Done"
  })

  const confirm = Effect.fnUntraced(function*(keyHash: string) {
    const unlocked = yield* stateByKey(keyHash, "email")
    if (unlocked === undefined) return "Invalid"
    yield* lock(unlocked.id)
    const found = yield* stateByKey(keyHash, "email")
    if (found === undefined) return "Invalid"
    if ((yield* moveTo(found, found.unconfirmed!, true)) === "Taken") return "Taken"
    yield* sql`UPDATE accounts SET proven_email = email WHERE id = ${found.id}`
    return (yield* state(found.id)) ?? "Invalid"
  })

  return {
    ...operations("SignUpStore", {
      state,
      stateByKey,
      createStatusKey: (keyHash: string, account: AccountId) =>
        Effect.asVoid(sql`
          INSERT INTO account_keys (key_hash, account, purpose, expires_at)
          VALUES (${keyHash}, ${account}, 'sign-up', now() + ${sql.literal(linkInterval)})`),
      /** Returns false if the address is not awaited any more. */
      createLinkKey: (keyHash: string, username: string, email: string) =>
        Effect.map(
          sql`
            INSERT INTO account_keys (key_hash, account, purpose, email, expires_at)
            SELECT ${keyHash}, s.id, 'email', s.unconfirmed, now() + ${sql.literal(linkInterval)} FROM ${all}
            WHERE s.username_key = ${usernameKey(username)} AND s.unconfirmed = ${email} RETURNING 1`,
          (rows) => rows.length > 0
        ),
      cancelChange: (account: AccountId) => Effect.asVoid(cancelChange(account)),
      /** Uses up a link. */
      confirm: (keyHash: string): Sql<AddressState | "Invalid" | "Taken"> =>
        orTaken(sql.withTransaction(confirm(keyHash)))
    }),
    /** Changes the address, or asks for its confirmation. Also queues the mails. */
    change: (wanted: AddressChange): Stored<"Done" | "Taken"> =>
      operation("SignUpStore.changeAddress", orTaken(sql.withTransaction(change(wanted))))
  }
}
