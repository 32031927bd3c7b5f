/** Web Push subscriptions, one for each token, and their queue. A trigger on the outbox fills it (`0067_push`). */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import * as Notification from "@rookery/domain/notifications/Notification"
import { type Policy, subscriptionsPerAccountMax } from "@rookery/domain/push/WebPush"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { int8s, operations, type Sql, texts } from "../db/Statement.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import { kindNumbers } from "../notifications/NotificationRows.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as AppDevices from "./AppDevices.ts"

export { deviceName } from "./AppDevices.ts"

export interface Choices {
  readonly alerts: ReadonlyArray<NotificationKind>
  readonly policy: Policy
}

export interface NewSubscription extends Choices {
  readonly tokenHash: string
  readonly endpoint: string
  /** The device's public key and secret, in Base64url. */
  readonly p256dh: string
  readonly auth: string
  /** Whether messages are encrypted as in RFC 8291, instead of its draft. */
  readonly standard: boolean
  /** The public key with which the push service expects us to sign. */
  readonly serverKey: string
  readonly language: string
  readonly sealedToken: string | null
  /** For a subscription without a token from OAuth (AppDevices.ts). */
  readonly ofApp?: { readonly key: string; readonly account: AccountId } | undefined
}

export interface Subscription extends NewSubscription {
  readonly id: bigint
}

export interface Message {
  readonly subscription: bigint
  readonly kind: number
  readonly notification: bigint
  readonly account: AccountId
  /** With this one. */
  readonly attempts: number
  readonly ageSeconds: number
}

export interface Recipient {
  readonly subscription: Subscription
  readonly account: { readonly id: AccountId; readonly no: LocalNo; readonly shard: number }
}

export interface Claim {
  readonly count: number
  readonly perAccount: number
  readonly exceptAccounts: ReadonlyArray<AccountId>
  /** After this time, the messages are due again. */
  readonly seconds: number
}

type Row = Omit<Subscription, "alerts"> & { readonly alerts: ReadonlyArray<number> }

/** Columns of `push_subscriptions s`. */
const columnList = `s.id, s.token_hash AS "tokenHash", s.endpoint, s.p256dh, s.auth, s.standard,
  s.server_key AS "serverKey", to_json(s.alerts) AS alerts, s.policy, s.language, s.sealed_token AS "sealedToken"`

/** A claim chooses among this many of the oldest messages. */
const candidatesMax = 512

const { pushAuth, pushEndpoint } = Secrets.columns

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const columns = sql.literal(columnList)
  const subscriptionOf = (row: Row): Sql<Subscription> =>
    Effect.zipWith(
      Secrets.open(sql, pushEndpoint, row.endpoint),
      Secrets.open(sql, pushAuth, row.auth),
      (endpoint, auth) => ({
        ...row,
        endpoint,
        auth,
        alerts: row.alerts.flatMap((kind) => Notification.kindOf(kind) ?? [])
      })
    )
  const firstOf = ([row]: ReadonlyArray<Row>): Sql<Subscription | undefined> =>
    row === undefined ? Effect.undefined : subscriptionOf(row)
  const isSubscription = ({ endpoint, id }: Subscription) =>
    sql`id = ${id} AND endpoint = ANY (${texts(Secrets.formsOf(sql, pushEndpoint, endpoint))})`
  const isMessage = ({ kind, notification, subscription }: Message) =>
    sql`subscription = ${subscription} AND kind = ${kind} AND notification = ${notification}`

  /** The lock on the token waits for a revocation, whose trigger would not see the new row. */
  const ownerOf = ({ ofApp, tokenHash }: NewSubscription) =>
    ofApp === undefined
      ? sql`SELECT account FROM oauth_tokens WHERE token_hash = ${tokenHash} AND revoked_at IS NULL FOR SHARE`
      : AppDevices.ownerOf(sql, ofApp.key, ofApp.account)

  const subscribe = (given: NewSubscription) => sql<Row>`
    WITH token AS MATERIALIZED (${ownerOf(given)}), displaced AS (
      DELETE FROM push_subscriptions WHERE id IN (
        SELECT id FROM push_subscriptions JOIN token USING (account) WHERE token_hash <> ${given.tokenHash}
        ORDER BY renewed_at DESC OFFSET ${subscriptionsPerAccountMax - 1})
    )
    INSERT INTO push_subscriptions AS s
      (token_hash, account, endpoint, p256dh, auth, standard, server_key, alerts, policy, language, sealed_token,
        app_key)
    SELECT ${given.tokenHash}, account, ${given.endpoint}, ${given.p256dh}, ${given.auth}, ${given.standard},
      ${given.serverKey}, ${kindNumbers(given.alerts)}, ${given.policy}, ${given.language}, ${given.sealedToken}::text,
      ${given.ofApp?.key ?? null}::text
    FROM token
    ON CONFLICT (token_hash) DO UPDATE SET endpoint = excluded.endpoint, p256dh = excluded.p256dh,
      auth = excluded.auth, standard = excluded.standard, server_key = excluded.server_key, alerts = excluded.alerts,
      policy = excluded.policy, language = excluded.language, sealed_token = excluded.sealed_token,
      app_key = excluded.app_key, renewed_at = now()
    RETURNING ${columns}`

  /** Undefined choices stay as they are. */
  const change = (
    tokenHash: string,
    { alerts, policy }: { readonly [Name in keyof Choices]: Choices[Name] | undefined }
  ): Sql<Subscription | undefined> =>
    Effect.flatMap(
      sql<Row>`
        UPDATE push_subscriptions s SET alerts = ${alerts === undefined ? sql`alerts` : kindNumbers(alerts)},
          policy = coalesce(${policy ?? null}::text, policy), renewed_at = now()
        WHERE token_hash = ${tokenHash} RETURNING ${columns}`,
      firstOf
    )

  /** Takes the messages that have been due for longest. */
  const claim = ({ count, exceptAccounts, perAccount, seconds }: Claim) => Claims.claim<Message>(sql, {
    table: "push_messages",
    key: "subscription, kind, notification",
    due: "due_at",
    limit: count,
    millis: Math.round(seconds * 1_000),
    join: sql`JOIN (
        SELECT subscription, kind, notification, place FROM (
          SELECT *, row_number() OVER (PARTITION BY account ORDER BY due_at) AS place FROM (
            SELECT * FROM push_messages WHERE due_at <= now() AND account <> ALL (${int8s(exceptAccounts)})
            ORDER BY due_at LIMIT ${candidatesMax}) oldest
        ) placed WHERE place <= ${perAccount} ORDER BY place, due_at LIMIT ${count}
      ) chosen USING (subscription, kind, notification)`,
    order: "place",
    set: "attempts = attempts + 1",
    returning: `subscription, kind, notification, account, attempts,
        extract(epoch FROM now() - created_at)::float8 AS "ageSeconds"`
  })

  /** Undefined if the subscription has ended or no longer wants the message, or if its person is locked out. */
  const recipientOf = ({ kind, subscription }: Message): Sql<Recipient | undefined> =>
    Effect.flatMap(
      sql<Row & { account: AccountId; no: LocalNo; shard: number }>`
        SELECT ${columns}, s.account, a.no, a.shard FROM push_subscriptions s JOIN accounts a ON a.id = s.account
        WHERE s.id = ${subscription} AND ${kind}::smallint = ANY (s.alerts) AND s.policy <> 'none'
          AND a.disabled_at IS NULL AND NOT ${sql.literal(isFrozen("s.account"))}
          AND (s.app_key IS NULL OR ${sql.literal(AppDevices.mayReach("s.app_key", "s.account"))})`,
      ([row]) =>
        row === undefined ? Effect.undefined : Effect.map(
          subscriptionOf(row),
          (subscription) => ({ subscription, account: { id: row.account, no: row.no, shard: row.shard } })
        )
    )

  return operations("PushStore", {
    /** Replaces the token's subscription. Returns undefined if the token has ended. */
    subscribe: (given: NewSubscription): Sql<Subscription | undefined> =>
      Effect.all({
        endpoint: Secrets.seal(sql, pushEndpoint, given.endpoint),
        auth: Secrets.seal(sql, pushAuth, given.auth)
      }).pipe(Effect.flatMap((sealed) => subscribe({ ...given, ...sealed })), Effect.flatMap(firstOf)),
    ofToken: (tokenHash: string): Sql<Subscription | undefined> =>
      Effect.flatMap(sql<Row>`SELECT ${columns} FROM push_subscriptions s WHERE token_hash = ${tokenHash}`, firstOf),
    /** What the subscriptions that an app has made for the account have in place of the hash of a token. */
    devicesOfApp: (account: AccountId) => AppDevices.namesOf(sql, account),
    byId: (id: bigint): Sql<Subscription | undefined> =>
      Effect.flatMap(sql<Row>`SELECT ${columns} FROM push_subscriptions s WHERE id = ${id}`, firstOf),
    change,
    unsubscribe: (tokenHash: string) =>
      Effect.asVoid(sql`DELETE FROM push_subscriptions WHERE token_hash = ${tokenHash}`),
    /** This and `setServerKey` leave alone a subscription that has got another endpoint since. */
    removeGone: (subscription: Subscription) =>
      Effect.asVoid(sql`DELETE FROM push_subscriptions WHERE ${isSubscription(subscription)}`),
    setServerKey: (subscription: Subscription, key: string) =>
      Effect.asVoid(sql`UPDATE push_subscriptions SET server_key = ${key} WHERE ${isSubscription(subscription)}`),
    /** Whether there is any subscription or message. */
    isUsed: Effect.map(
      sql`SELECT 1 WHERE EXISTS (SELECT FROM push_subscriptions) OR EXISTS (SELECT FROM push_messages)`,
      (rows) => rows.length > 0
    ),
    claim,
    recipientOf,
    /** Makes a message due again later. `attempts` is the number that count so far. */
    postpone: (message: Message, seconds: number, attempts: number) =>
      Effect.asVoid(
        sql`UPDATE push_messages SET attempts = ${attempts}, due_at = now() + make_interval(secs => ${seconds})
          WHERE ${isMessage(message)}`
      ),
    finish: (message: Message) => Effect.asVoid(sql`DELETE FROM push_messages WHERE ${isMessage(message)}`)
  })
})

export class PushStore extends Context.Service<PushStore>()("rookery/store/PushStore", { make }) {}
