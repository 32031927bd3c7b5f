/** The contents of an app's own notifications. Each row has one notification, whose sender is its recipient. */
import * as AppMessages from "@rookery/domain/apps/AppMessages"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"

interface Content {
  readonly text: string
  readonly url: string | null
  /** The text of a JSON object. */
  readonly custom: string | null
}

export interface NewMessage extends Content {
  readonly app: bigint
  readonly account: AccountId
  readonly key: string
}

export interface AppMessage extends Content {
  readonly id: bigint
  readonly appName: string
}

const kind = numberOf(AppMessages.kind)

export const make = (sql: SqlClient.SqlClient) => {
  const messages = sql`
    SELECT m.id, m.text, m.url, m.custom, a.name AS "appName" FROM app_messages m JOIN apps a ON a.id = m.app`

  /** The statement does not see its own new row, so it keeps one less of the others. */
  const insert = ({ account, app, custom, key, text, url }: NewMessage) => sql`
    WITH made AS (
      INSERT INTO app_messages (account, app, key, text, url, custom)
      SELECT id, ${app}, ${key}, ${text}, ${url}::text, ${custom}::text FROM accounts WHERE id = ${account} FOR KEY SHARE
      ON CONFLICT (account, key) DO NOTHING RETURNING id
    ), surplus AS (
      DELETE FROM app_messages WHERE EXISTS (SELECT FROM made) AND id = ANY (ARRAY(
        SELECT id FROM app_messages WHERE account = ${account} AND id <= (
          SELECT id FROM app_messages WHERE account = ${account}
          ORDER BY id DESC OFFSET ${AppMessages.perAccountMax - 1} LIMIT 1)
        FOR UPDATE SKIP LOCKED))
      RETURNING id
    ), unlisted AS (
      DELETE FROM notifications n USING surplus
      WHERE n.account = ${account} AND n.kind = ${kind}::smallint AND n.object = -surplus.id
    )
    SELECT 1 FROM made, notify_about(ARRAY[${account}::bigint], ${kind}::int, made.id, ${account}::bigint, NULL)`

  return {
    /** Returns the earlier message if the account has one with the key, and undefined if the account is gone. */
    sendMessage: (message: NewMessage): Sql<AppMessage | undefined> =>
      insert(message).pipe(
        Effect.andThen(sql<AppMessage>`${messages} WHERE m.account = ${message.account} AND m.key = ${message.key}`),
        Effect.map(([row]) => row)
      ),
    /** In any order, without missing ones. */
    messages: (ids: ReadonlyArray<bigint>): Sql<ReadonlyArray<AppMessage>> =>
      sql<AppMessage>`${messages} WHERE m.id = ANY (${int8s(ids)})`
  }
}

/** Deletes at most `rows` messages that are as old as expired notifications. Returns how many. */
export const sweepOld = (sql: SqlClient.SqlClient, days: number, rows: number): Sql<number> =>
  Effect.map(
    sql`
      DELETE FROM app_messages WHERE id IN (
        SELECT id FROM app_messages WHERE created_at < now() - ${days}::int * interval '1 day'
        ORDER BY created_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
      ) RETURNING 1`,
    (deleted) => deleted.length
  )
