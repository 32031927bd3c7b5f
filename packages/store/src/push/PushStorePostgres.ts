/** Web Push subscriptions and their queue in Postgres. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import * as Notification from "@rookery/domain/notifications/Notification"
import { subscriptionsPerAccountMax } from "@rookery/domain/push/WebPush"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { int8s, operation } from "../db/Statement.ts"
import { kindNumbers } from "../notifications/NotificationRows.ts"
import { isFrozen } from "../sanctions/Restrictions.ts"
import type { Claim, Message, NewSubscription, PushStore, Subscription } from "./PushStore.ts"

type Store = PushStore["Service"]
type Row = Omit<Subscription, "alerts"> & { readonly alerts: ReadonlyArray<number> }

/** Columns of `push_subscriptions s`. */
const columnList = `s.id, s.token_hash AS "tokenHash", s.endpoint, s.p256dh, s.auth, s.standard,
  s.server_key AS "serverKey", to_json(s.alerts) AS alerts, s.policy, s.language, s.sealed_token AS "sealedToken"`

/** A claim chooses among this many of the oldest messages. */
const candidatesMax = 512

const subscriptionOf = (row: Row): Subscription => ({
  ...row,
  alerts: row.alerts.flatMap((kind) => Notification.kinds[kind] ?? [])
})

const firstOf = ([row]: ReadonlyArray<Row>): Subscription | undefined => row && subscriptionOf(row)

export const make = Effect.map(SqlClient.SqlClient, (sql): Store => {
  const columns = sql.literal(columnList)
  const run = (name: string, statement: Effect.Effect<unknown, SqlError.SqlError>) =>
    Effect.asVoid(operation(`PushStore.${name}`, statement))
  const isMessage = ({ kind, notification, subscription }: Message) =>
    sql`subscription = ${subscription} AND kind = ${kind} AND notification = ${notification}`

  /** The lock on the token waits for a revocation, whose trigger would not see the new row. */
  const subscribe = (given: NewSubscription) => sql<Row>`
      WITH token AS MATERIALIZED (
        SELECT account FROM oauth_tokens WHERE token_hash = ${given.tokenHash} AND revoked_at IS NULL FOR SHARE
      ), displaced AS (
        DELETE FROM push_subscriptions WHERE id IN (
          SELECT id FROM push_subscriptions JOIN token USING (account) WHERE token_hash <> ${given.tokenHash}
          ORDER BY renewed_at DESC OFFSET ${subscriptionsPerAccountMax - 1})
      )
      INSERT INTO push_subscriptions AS s
        (token_hash, account, endpoint, p256dh, auth, standard, server_key, alerts, policy, language, sealed_token)
      SELECT ${given.tokenHash}, account, ${given.endpoint}, ${given.p256dh}, ${given.auth}, ${given.standard},
        ${given.serverKey}, ${kindNumbers(given.alerts)}, ${given.policy}, ${given.language}, ${given.sealedToken}::text
      FROM token
      ON CONFLICT (token_hash) DO UPDATE SET endpoint = excluded.endpoint, p256dh = excluded.p256dh,
        auth = excluded.auth, standard = excluded.standard, server_key = excluded.server_key, alerts = excluded.alerts,
        policy = excluded.policy, language = excluded.language, sealed_token = excluded.sealed_token, renewed_at = now()
      RETURNING ${columns}`

  const change: Store["change"] = (tokenHash, { alerts, policy }) =>
    operation(
      "PushStore.change",
      Effect.map(
        sql<Row>`
          UPDATE push_subscriptions s SET alerts = ${alerts === undefined ? sql`alerts` : kindNumbers(alerts)},
            policy = coalesce(${policy ?? null}::text, policy), renewed_at = now()
          WHERE token_hash = ${tokenHash} RETURNING ${columns}`,
        firstOf
      )
    )

  const claim = ({ count, exceptAccounts, perAccount, seconds }: Claim) => sql<Message>`
      WITH chosen AS MATERIALIZED (
        SELECT subscription, kind, notification FROM (
          SELECT *, row_number() OVER (PARTITION BY account ORDER BY due_at) AS place FROM (
            SELECT * FROM push_messages WHERE due_at <= now() AND account <> ALL (${int8s(exceptAccounts)})
            ORDER BY due_at LIMIT ${candidatesMax}) oldest
        ) placed WHERE place <= ${perAccount} ORDER BY place, due_at LIMIT ${count}
      ), locked AS MATERIALIZED (
        SELECT subscription, kind, notification FROM push_messages m JOIN chosen USING (subscription, kind, notification)
        WHERE m.due_at <= now() FOR UPDATE OF m SKIP LOCKED
      )
      UPDATE push_messages m SET attempts = attempts + 1, due_at = now() + make_interval(secs => ${seconds})
      FROM locked l WHERE (m.subscription, m.kind, m.notification) = (l.subscription, l.kind, l.notification)
      RETURNING m.subscription, m.kind, m.notification, m.account, m.attempts,
        extract(epoch FROM now() - m.created_at)::float8 AS "ageSeconds"`

  const recipientOf = ({ kind, subscription }: Message) =>
    Effect.map(
      sql<Row & { account: AccountId; no: LocalNo; shard: number }>`
        SELECT ${columns}, s.account, a.no, a.shard FROM push_subscriptions s JOIN accounts a ON a.id = s.account
        WHERE s.id = ${subscription} AND ${kind}::smallint = ANY (s.alerts) AND s.policy <> 'none'
          AND a.disabled_at IS NULL AND NOT ${sql.literal(isFrozen("s.account"))}`,
      ([row]) =>
        row && { subscription: subscriptionOf(row), account: { id: row.account, no: row.no, shard: row.shard } }
    )

  return {
    subscribe: (given) => operation("PushStore.subscribe", Effect.map(subscribe(given), firstOf)),
    ofToken: (tokenHash) =>
      operation(
        "PushStore.ofToken",
        Effect.map(sql<Row>`SELECT ${columns} FROM push_subscriptions s WHERE token_hash = ${tokenHash}`, firstOf)
      ),
    change,
    unsubscribe: (tokenHash) => run("unsubscribe", sql`DELETE FROM push_subscriptions WHERE token_hash = ${tokenHash}`),
    removeGone: ({ endpoint, id }) =>
      run("removeGone", sql`DELETE FROM push_subscriptions WHERE id = ${id} AND endpoint = ${endpoint}`),
    setServerKey: ({ endpoint, id }, key) =>
      run(
        "setServerKey",
        sql`UPDATE push_subscriptions SET server_key = ${key} WHERE id = ${id} AND endpoint = ${endpoint}`
      ),
    isUsed: operation(
      "PushStore.isUsed",
      Effect.map(
        sql`SELECT 1 WHERE EXISTS (SELECT FROM push_subscriptions) OR EXISTS (SELECT FROM push_messages)`,
        (rows) => rows.length > 0
      )
    ),
    claim: (wanted) => operation("PushStore.claim", claim(wanted)),
    recipientOf: (message) => operation("PushStore.recipientOf", recipientOf(message)),
    postpone: (message, seconds, attempts) =>
      run(
        "postpone",
        sql`UPDATE push_messages SET attempts = ${attempts}, due_at = now() + make_interval(secs => ${seconds})
          WHERE ${isMessage(message)}`
      ),
    finish: (message) => run("finish", sql`DELETE FROM push_messages WHERE ${isMessage(message)}`)
  }
})
