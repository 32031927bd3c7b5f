/**
 * Queues the mails that tell people about changes of their ways to log in. Run these in the transaction of the change,
 * so that none is silent, whoever makes it. They go to the address of that moment.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { AccessChange } from "@rookery/domain/words/Words"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { mailsMax } from "../mail/MailStore.ts"

type Queued = Effect.Effect<void, SqlError.SqlError>

/** `among` is a condition on `accounts a`. If not all mails fit, people without a password come first. */
const insert = (sql: SqlClient.SqlClient, kind: string, among: Statement.Fragment, roomMax: number) => sql`
    INSERT INTO mails (kind, login, language, recipient)
    SELECT ${kind}, a.username, coalesce(u.locale, a.default_language, 'en'), a.email
    FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
    WHERE ${among} AND a.email IS NOT NULL AND NOT a.remote ORDER BY a.password_hash IS NOT NULL
    LIMIT ${roomMax} - (SELECT count(*) FROM (SELECT FROM mails LIMIT ${roomMax}) waiting) RETURNING 1`

const queueFor = (...mails: Parameters<typeof insert>): Queued => Effect.asVoid(insert(...mails))

/** For an admin who helps. Returns false if the queue is full. */
export const queueResetLink = (
  sql: SqlClient.SqlClient,
  account: AccountId
): Effect.Effect<boolean, SqlError.SqlError> =>
  Effect.map(insert(sql, "staff-recovery", sql`a.id = ${account}`, mailsMax), (rows) => rows.length > 0)

export const queue = (sql: SqlClient.SqlClient, account: AccountId, kind: AccessChange | "password-changed"): Queued =>
  queueFor(sql, kind, sql`a.id = ${account}`, mailsMax)

/** Tells the people of a provider that it is gone. Half of the queue stays free for the links that they will ask for. */
export const queueProviderEnded = (sql: SqlClient.SqlClient, issuer: string): Queued =>
  queueFor(
    sql,
    "provider-ended",
    sql`a.id IN (SELECT account FROM login_methods WHERE kind = 'sso' AND name = ${issuer})`,
    mailsMax / 2
  )
