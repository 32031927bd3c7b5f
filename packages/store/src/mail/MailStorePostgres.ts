/** Waiting mails in Postgres. */
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { operation, storable } from "../db/Statement.ts"
import { type DueMail, mailsMax, type MailStore } from "./MailStore.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql): MailStore["Service"] => ({
  add: ({ kind, language, login }) =>
    operation(
      "MailStore.add",
      Effect.map(
        sql`
          INSERT INTO mails (kind, login, language) SELECT ${kind}, ${storable(login)}, ${storable(language)}
          WHERE (SELECT count(*) FROM (SELECT FROM mails LIMIT ${mailsMax}) waiting) < ${mailsMax} RETURNING 1`,
        (rows) => rows.length > 0
      )
    ),
  claim: (limit, claimMillis) =>
    operation(
      "MailStore.claim",
      Effect.map(
        sql<Omit<DueMail, "createdAt"> & { createdAt: Date }>`
          WITH due AS MATERIALIZED (
            SELECT id FROM mails WHERE attempt_at <= clock_timestamp() ORDER BY attempt_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
          )
          UPDATE mails m SET attempt_at = clock_timestamp() + ${claimMillis}::int * interval '1 millisecond' FROM due WHERE m.id = due.id
          RETURNING m.id, m.kind, m.login, m.recipient, m.about, m.language, m.created_at AS "createdAt"`,
        (rows) => rows.map((row) => ({ ...row, createdAt: row.createdAt.getTime() }))
      )
    ),
  retry: (id, delayMillis) =>
    operation(
      "MailStore.retry",
      Effect.asVoid(
        sql`UPDATE mails SET attempt_at = clock_timestamp() + ${delayMillis}::int * interval '1 millisecond' WHERE id = ${id}`
      )
    ),
  complete: (id) => operation("MailStore.complete", Effect.asVoid(sql`DELETE FROM mails WHERE id = ${id}`))
}))

/**
 * Hours after which a mail is useless. Normally fronts give up earlier; these are left if no front of this datacenter
 * sends mails.
 */
const uselessHours = 24

/** Deletes at most `rows` old mails. Returns how many. */
export const sweepMails = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM mails WHERE id = ANY(ARRAY(
        SELECT id FROM mails WHERE created_at < now() - ${uselessHours}::int * interval '1 hour' LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (deleted) => deleted.length
  )
