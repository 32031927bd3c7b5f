/** The mail server that the owner has set up, in a replicated table. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as Secrets from "../secrets/Secrets.ts"

export interface MailServer {
  /** A name in ASCII, or an IP address. */
  readonly host: string
  readonly port: number
  /** This and the password are empty if the server wants no login. */
  readonly username: string
  readonly password: string
  /** The address that mails come from. */
  readonly sender: string
}

export type Change = Omit<MailServer, "password"> & { readonly password: string | undefined }

const column = Secrets.columns.mailPassword

const log = (sql: SqlClient.SqlClient, audit: AuditInfo, value: string) =>
  ModerationLog.record(sql, audit, "change_settings", { subject: `mail = ${value}` })

const save = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, change: Change, audit: AuditInfo) {
  const { host, password, port, sender, username } = change
  yield* sql`
    INSERT INTO mail_server AS s (host, port, username, password, sender)
    VALUES (${host}, ${port}, ${username}, ${yield* Secrets.seal(sql, column, password ?? "")}, ${sender})
    ON CONFLICT (single) DO UPDATE SET host = excluded.host, port = excluded.port, username = excluded.username,
      password = CASE WHEN ${
        password === undefined
      } AND s.host = excluded.host THEN s.password ELSE excluded.password END,
      sender = excluded.sender`
  yield* log(sql, audit, `${host}:${port}, sender = ${sender}`)
})

const remove = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, audit: AuditInfo) {
  if ((yield* sql`DELETE FROM mail_server RETURNING 1`).length > 0) yield* log(sql, audit, "off")
})

export const make = (sql: SqlClient.SqlClient) => operations("InstanceStore", {
  mailServer: Effect.flatMap(
    sql<MailServer>`SELECT host, port, username, password, sender FROM mail_server`,
    ([row]): Sql<MailServer | undefined> =>
      row === undefined
        ? Effect.undefined
        : Effect.map(Secrets.open(sql, column, row.password), (password) => ({ ...row, password }))
  ),
  /** Without a password, the stored one stays if the host does. Another host must not get it. */
  saveMailServer: (change: Change, audit: AuditInfo) => sql.withTransaction(save(sql, change, audit)),
  removeMailServer: (audit: AuditInfo) => sql.withTransaction(remove(sql, audit))
})
