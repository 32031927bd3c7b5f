/** The owner's webhooks, in a replicated table, and their deliveries. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { operations, type Sql, storable, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as Deliveries from "./Deliveries.ts"

export type { Backlog, Delivery, Outcome } from "./Deliveries.ts"

export interface Choices {
  readonly url: string
  readonly description: string
  readonly events: ReadonlyArray<Webhooks.Event>
  readonly isEnabled: boolean
}

export interface NewHook extends Choices {
  /** Whether it gets what visitors cannot see. It never changes, since queued events were chosen by it. */
  readonly isPrivate: boolean
}

export interface Hook extends NewHook {
  readonly id: bigint
  readonly createdAt: Date
  /** When the server turned it off. Null once the owner has turned it on or off. */
  readonly shutOffAt?: Date | null
}

export interface Receiver extends Hook {
  /** The current secret, and for a while the previous one. */
  readonly secrets: ReadonlyArray<string>
}

const columnList = `id, url, description, to_json(events) AS events, enabled AS "isEnabled", private AS "isPrivate",
  created_at AS "createdAt",
  (SELECT s.created_at FROM webhook_shutoffs s WHERE s.hook = webhooks.id AND NOT enabled) AS "shutOffAt"`

const { webhookSecrets } = Secrets.columns

/** Moderators read the log, and the rest of a URL may be a secret. */
const logTextOf = ({ events, isEnabled, isPrivate, url }: Hook): string =>
  `${new URL(url).host}, ${isEnabled ? events.join(" ") : "off"}${isPrivate ? ", private" : ""}`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const columns = sql.literal(columnList)

  /** Runs a write that returns the hook, and logs it. Undefined if it found none. */
  const logged = (audit: ModerationLog.AuditInfo, what: string, write: Sql<ReadonlyArray<Hook>>) =>
    sql.withTransaction(Effect.gen(function*() {
      // One writer at a time, for the limit of hooks and for the triggers that they need.
      yield* sql`LOCK TABLE webhooks IN SHARE ROW EXCLUSIVE MODE`
      const [hook] = yield* write
      if (hook === undefined) return undefined
      yield* ModerationLog.record(sql, audit, "change_settings", { subject: `webhook ${what}: ${logTextOf(hook)}` })
      return hook
    }))

  const update = (id: bigint, assignments: Statement.Fragment) =>
    sql<Hook>`UPDATE webhooks SET ${assignments} WHERE id = ${id} RETURNING ${columns}`

  /** An owner who turns a hook on or off, or gives it a URL, has seen why it stopped, and wants it to start afresh. */
  const forgetStops = (id: bigint) => sql`
    WITH resumed AS (DELETE FROM webhook_pauses WHERE hook = ${id}) DELETE FROM webhook_shutoffs WHERE hook = ${id}`

  const change = Effect.fnUntraced(function*(id: bigint, { description, events, isEnabled, url }: Partial<Choices>) {
    if (isEnabled !== undefined || url !== undefined) yield* forgetStops(id)
    return yield* update(
      id,
      sql`url = coalesce(${url ?? null}::text, url), enabled = coalesce(${isEnabled ?? null}::boolean, enabled),
        description = coalesce(${description === undefined ? null : storable(description)}::text, description),
        events = ${events === undefined ? sql`events` : texts(events)}`
    )
  })

  const shutOff = Effect.fnUntraced(function*({ id, url }: Hook) {
    const hooks = yield* sql<Hook>`
      UPDATE webhooks SET enabled = false WHERE id = ${id} AND url = ${url} AND enabled RETURNING ${columns}`
    if (hooks.length > 0) {
      yield* Effect.andThen(forgetStops(id), sql`INSERT INTO webhook_shutoffs (hook) VALUES (${id})`)
    }
    return hooks
  })

  const insert = (hook: NewHook, secrets: string) => sql<Hook>`
    INSERT INTO webhooks (url, description, events, private, enabled, secrets)
    SELECT ${hook.url}, ${storable(hook.description)}, ${texts(hook.events)}, ${hook.isPrivate}, ${hook.isEnabled},
      ${secrets}
    WHERE (SELECT count(*) FROM webhooks) < ${Webhooks.hooksMax} RETURNING ${columns}`

  const receivers: Sql<ReadonlyArray<Receiver>> = Effect.flatMap(
    sql<Hook & { sealed: string; overlaps: boolean | null }>`
      SELECT ${columns}, secrets AS sealed,
        rotated_at > now() - ${Webhooks.overlapHours}::int * interval '1 hour' AS "overlaps"
      FROM webhooks`,
    Effect.forEach(({ overlaps, sealed, ...hook }) =>
      Effect.map(
        Secrets.open(sql, webhookSecrets, sealed),
        (secrets) => ({ ...hook, secrets: secrets.split(" ", overlaps === true ? 2 : 1) })
      )
    )
  )

  const rotate = Effect.fnUntraced(function*(id: bigint, secret: string) {
    const before = (yield* receivers).find((hook) => hook.id === id)
    if (before === undefined) return []
    const sealed = yield* Secrets.seal(sql, webhookSecrets, `${secret} ${before.secrets[0]}`)
    return yield* update(id, sql`secrets = ${sealed}, rotated_at = now()`)
  })

  return {
    deliveries: Deliveries.make(sql),
    ...operations("WebhookStore", {
      /** The oldest first. */
      all: sql<Hook>`SELECT ${columns} FROM webhooks ORDER BY id`,
      byId: (id: bigint): Sql<Hook | undefined> =>
        Effect.map(sql<Hook>`SELECT ${columns} FROM webhooks WHERE id = ${id}`, ([hook]) => hook),
      receivers,
      /** Returns undefined if the server has as many hooks as it may have. */
      create: (hook: NewHook, secret: string, audit: ModerationLog.AuditInfo) =>
        logged(
          audit,
          "added",
          Effect.flatMap(Secrets.seal(sql, webhookSecrets, secret), (sealed) => insert(hook, sealed))
        ),
      change: (id: bigint, choices: Partial<Choices>, audit: ModerationLog.AuditInfo) =>
        logged(audit, "changed", change(id, choices)),
      rotate: (id: bigint, secret: string, audit: ModerationLog.AuditInfo) =>
        logged(audit, "has a new secret", rotate(id, secret)),
      /** Its deliveries go with the next sweep. */
      remove: (id: bigint, audit: ModerationLog.AuditInfo) =>
        logged(
          audit,
          "removed",
          Effect.andThen(forgetStops(id), sql<Hook>`DELETE FROM webhooks WHERE id = ${id} RETURNING ${columns}`)
        ),
      /** Turns off a hook whose receiver is gone, unless it has another URL by now. The owners get a mail. */
      turnOff: (hook: Hook, reason: string) => logged({ by: null, reason }, "changed", shutOff(hook))
    })
  }
})

export class WebhookStore extends Context.Service<WebhookStore>()("rookery/store/WebhookStore", { make }) {}
