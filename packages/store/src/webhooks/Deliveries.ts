/** The queue of webhooks, which is also their history. Triggers fill it (functions.sql). Rows have ids, no content. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int4s, int8s, operations, type Sql, storable, texts } from "../db/Statement.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"

export interface Delivery {
  readonly id: bigint
  readonly hook: bigint
  readonly event: Webhooks.EventOrPing
  /** The account that acted, or that the event is about. */
  readonly actor: AccountId | null
  /** The post, the report, the group, the notification, or the followed account. */
  readonly object: bigint | null
  /** For a deletion: an app's ids of the post and, only for a private hook, of the account. */
  readonly appIds?: { readonly post?: string; readonly account?: string; readonly app?: string } | null
  readonly happenedAt: Date
  readonly state: Webhooks.State
  /** Since it was queued or repeated. */
  readonly ageSeconds: number
  /** With one that is under way. */
  readonly attempts: number
  readonly attemptedAt: Date | null
  readonly dueAt: Date | null
  /** The receiver's HTTP status at the last attempt. */
  readonly status: number | null
  /** Why there is no status. */
  readonly reason: string | null
}

export interface Outcome {
  readonly state: Webhooks.State
  readonly status?: number | undefined
  readonly reason?: string | undefined
  /** Until the next attempt, if it is still pending. */
  readonly pauseSeconds?: number | undefined
}

export interface Claim {
  readonly count: number
  /** The most deliveries for each hook. */
  readonly places: ReadonlyMap<bigint, number>
  /** After this time, the deliveries are due again. */
  readonly millis: number
}

export interface Backlog {
  readonly pending: number
  readonly failed: number
}

const columnList = `id, hook, event, actor, object, app_ids AS "appIds",
  happened_at AS "happenedAt", state, attempts,
  extract(epoch FROM now() - queued_at)::float8 AS "ageSeconds", attempted_at AS "attemptedAt", status, reason,
  CASE WHEN due_at IS NOT NULL THEN greatest(due_at, (
    SELECT ends_at FROM (SELECT hook AS paused, ends_at FROM webhook_pauses) p WHERE paused = hook)) END AS "dueAt"`

const reasonMax = 300

export const make = (sql: SqlClient.SqlClient) => {
  const columns = sql.literal(columnList)
  const first = (rows: Sql<ReadonlyArray<Delivery>>): Sql<Delivery | undefined> => Effect.map(rows, ([row]) => row)
  const again = sql`state = 'pending', attempts = 0, queued_at = now(), due_at = now()`

  /** Looks at each hook by itself, so that the backlog of one hides no other. */
  const claim = ({ count, millis, places }: Claim): Sql<ReadonlyArray<Delivery>> =>
    Claims.claim<Delivery>(sql, {
      table: "webhook_deliveries",
      key: "id",
      due: "due_at",
      limit: count,
      millis,
      where: sql`q.id = ANY (ARRAY(
        SELECT d.id FROM unnest(${int8s([...places.keys()])}, ${int4s([...places.values()])}) h (id, places), LATERAL (
          SELECT id FROM webhook_deliveries WHERE hook = h.id AND due_at <= now()
          ORDER BY due_at LIMIT h.places FOR UPDATE SKIP LOCKED
        ) d WHERE NOT EXISTS (SELECT FROM webhook_pauses p WHERE p.hook = h.id AND p.ends_at > now())))`,
      set: "attempts = attempts + 1",
      returning: columnList
    })

  return operations("WebhookStore.deliveries", {
    claim,
    /** Leaves alone a delivery that was claimed again or repeated meanwhile. */
    record: ({ attempts, id }: Delivery, { pauseSeconds, reason, state, status }: Outcome) =>
      Effect.asVoid(sql`
        UPDATE webhook_deliveries SET state = ${state}, attempted_at = now(), status = ${status ?? null}::smallint,
          reason = ${reason === undefined ? null : storable(reason.slice(0, reasonMax).toWellFormed())}::text,
          due_at = now() + ${pauseSeconds ?? null}::float8 * interval '1 second'
        WHERE id = ${id} AND state = 'pending' AND attempts = ${attempts}`),
    /** No delivery of the hook is claimed for so long. A shorter pause does not end a longer one. */
    pause: (hook: bigint, seconds: number) =>
      Effect.asVoid(sql`
        INSERT INTO webhook_pauses AS p VALUES (${hook}, now() + ${seconds}::float8 * interval '1 second')
        ON CONFLICT (hook) DO UPDATE SET ends_at = greatest(p.ends_at, excluded.ends_at)`),
    /** Newest first. The index has the states apart, so each gives a page of its own first. */
    page: (hook: bigint, states: ReadonlyArray<Webhooks.State>, query: CursorQuery): Sql<ReadonlyArray<Delivery>> =>
      Effect.map(
        sql<Delivery>`
          SELECT d.* FROM unnest(${texts(states)}) wanted CROSS JOIN LATERAL (
            SELECT ${columns} FROM webhook_deliveries WHERE hook = ${hook} AND state = wanted
              AND ${pageBy(sql, "id", query)}
          ) d WHERE ${pageBy(sql, "d.id", query)}`,
        (rows) => newestFirst(query, rows)
      ),
    backlogOf: (hook: bigint): Sql<Backlog> =>
      Effect.map(
        sql<Backlog>`
          SELECT count(*) FILTER (WHERE state = 'pending')::int AS pending,
            count(*) FILTER (WHERE state = 'failed')::int AS failed
          FROM webhook_deliveries WHERE hook = ${hook} AND state IN ('pending', 'failed')`,
        ([row]) => row!
      ),
    ping: (hook: bigint): Sql<Delivery> =>
      Effect.map(
        sql<Delivery>`INSERT INTO webhook_deliveries (hook, event) VALUES (${hook}, 'ping') RETURNING ${columns}`,
        ([row]) => row!
      ),
    /** Sends it again under the same id, with a new day of retries. */
    repeat: (hook: bigint, id: bigint) =>
      first(sql<Delivery>`
        UPDATE webhook_deliveries SET ${again} WHERE id = ${id} AND hook = ${hook} RETURNING ${columns}`),
    /** Returns how many had failed. */
    repeatFailed: (hook: bigint): Sql<number> =>
      Effect.map(
        sql<{ count: number }>`
          WITH repeated AS (UPDATE webhook_deliveries SET ${again} WHERE hook = ${hook} AND state = 'failed' RETURNING 1)
          SELECT count(*)::int AS count FROM repeated`,
        ([row]) => row!.count
      )
  })
}
