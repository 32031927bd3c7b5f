/**
 * Mails that wait to be sent. A mail is stored before anybody looks whether its account exists, so that the time of an
 * answer reveals nothing.
 */
import type { MailKind } from "@rookery/domain/words/Words"
import * as Logs from "@rookery/observe/Logs"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { operations, type Sql, storable } from "../db/Statement.ts"
import * as MailPauses from "./MailPauses.ts"

export type { MailKind }
export type { Pause } from "./MailPauses.ts"

export interface NewMail {
  readonly kind: MailKind
  /** Username or e-mail address, as a person typed it. */
  readonly login: string
  /** Language tag, such as `de`. */
  readonly language: string
}

export interface DueMail extends NewMail {
  /** Only in mails about sign-ups, which have kinds of their own (signUp/Addresses.ts). */
  readonly recipient?: string | null
  /** The id of what the mail is about, such as a sanction. */
  readonly about?: bigint | null
  readonly id: bigint
  /** Milliseconds since 1970. */
  readonly createdAt: number
}

/** Maximum number of waiting mails. It only matters while the mail server is unavailable, or during an attack. */
export const mailsMax = 10_000

/**
 * Deletes mails that nobody has got, and returns the kind of each. The admins then see the link of such an invitation, so
 * it no longer proves the address.
 */
const drop = (sql: SqlClient.SqlClient, condition: Statement.Fragment): Sql<ReadonlyArray<{ kind: string }>> => sql`
  WITH lost AS (
    DELETE FROM mails WHERE ${condition} RETURNING kind, about
  ), unmailed AS (
    UPDATE personal_invitations SET is_mailed = false
    WHERE invitation = ANY(ARRAY(SELECT about FROM lost WHERE kind = 'invitation'))
  )
  SELECT kind FROM lost`

/** Somebody waits for the link in these mails. */
export const urgentKinds: ReadonlyArray<string> = ["recovery", "staff-recovery", "confirm-address"]

/** Invitations are `bulk`: they come by the hundred. */
export type Urgency = "urgent" | "normal" | "bulk"
/** In the order of sending. */
export const everyUrgency: ReadonlyArray<Urgency> = ["urgent", "normal", "bulk"]

/** A mail's index in `everyUrgency`. */
const rank = `CASE WHEN kind IN ('${urgentKinds.join("', '")}') THEN 0 WHEN kind = 'invitation' THEN 2 ELSE 1 END`

const isAmong = (sql: SqlClient.SqlClient, urgencies: ReadonlyArray<Urgency>): Statement.Fragment =>
  sql.literal(`${rank} IN (${urgencies.map((urgency) => everyUrgency.indexOf(urgency)).join(", ")})`)

const queueOf = (sql: SqlClient.SqlClient) => operations("MailStore", {
  /** Returns false if `mailsMax` mails wait already. */
  add: ({ kind, language, login }: NewMail) =>
    Effect.map(
      sql`
        INSERT INTO mails (kind, login, language) SELECT ${kind}, ${storable(login)}, ${storable(language)}
        WHERE (SELECT count(*) FROM (SELECT FROM mails LIMIT ${mailsMax}) waiting) < ${mailsMax} RETURNING 1`,
      (rows) => rows.length > 0
    ),
  /** Returns mails that are due: the urgent ones first, and then the oldest. Nobody else gets them for `claimMillis`. */
  claim: (limit: number, claimMillis: number, urgencies: ReadonlyArray<Urgency>): Sql<ReadonlyArray<DueMail>> =>
    Effect.map(
      Claims.claim<Omit<DueMail, "createdAt"> & { createdAt: Date }>(sql, {
        table: "mails",
        key: "id",
        due: "attempt_at",
        where: isAmong(sql, urgencies),
        order: `${rank}, attempt_at`,
        limit,
        millis: claimMillis,
        returning: `id, kind, login, recipient, about, language, created_at AS "createdAt"`
      }),
      (rows) => rows.map((row) => ({ ...row, createdAt: row.createdAt.getTime() }))
    ),
  hasDue: (urgencies: ReadonlyArray<Urgency>) =>
    Effect.map(
      sql`SELECT FROM mails WHERE attempt_at <= now() AND ${isAmong(sql, urgencies)} LIMIT 1`,
      (rows) => rows.length > 0
    ),
  /** Makes a mail due again after `delayMillis`. */
  retry: (id: bigint, delayMillis: number) =>
    Effect.asVoid(sql`UPDATE mails SET attempt_at = ${Claims.after(sql, delayMillis)} WHERE id = ${id}`),
  /** Deletes a mail that will not be delivered. */
  giveUp: (id: bigint) => Effect.asVoid(drop(sql, sql`id = ${id}`)),
  /** Deletes a mail that was sent. */
  complete: (id: bigint) => Effect.asVoid(sql`DELETE FROM mails WHERE id = ${id}`)
})

export const make = Effect.map(SqlClient.SqlClient, (sql) => ({ ...queueOf(sql), pauses: MailPauses.make(sql) }))

/** Hours after which a mail is useless. Fronts give up most kinds earlier, unless mail is paused. */
const uselessHours = 24

const logLost = (mails: ReadonlyArray<{ kind: string }>): Effect.Effect<void> =>
  Effect.forEach(
    new Set(mails.map(({ kind }) => kind)),
    (kind) =>
      Effect.annotateLogs(Effect.logWarning(Logs.names.mailLost), {
        kind,
        count: mails.filter((mail) => mail.kind === kind).length,
        reason: `it has waited for ${uselessHours} hours`
      }),
    { discard: true }
  )

/** Deletes at most `rows` old mails, and logs the loss. Returns how many. */
export const sweepMails = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.flatMap(
    drop(
      sql,
      sql`id = ANY(ARRAY(
        SELECT id FROM mails WHERE created_at < now() - ${uselessHours}::int * interval '1 hour' LIMIT ${rows} FOR UPDATE SKIP LOCKED
      ))`
    ),
    (deleted) => Effect.as(logLost(deleted), deleted.length)
  )

export class MailStore extends Context.Service<MailStore>()("rookery/store/MailStore", { make }) {}
