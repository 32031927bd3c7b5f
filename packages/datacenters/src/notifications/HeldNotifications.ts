/**
 * Public posts and likes are applied at once, even ahead of their sender's restrictions. Their notifications then wait in
 * `gossip_waiting`, since a block or a sanction that is still on its way decides about them.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { uniqueLookup } from "@rookery/store/db/Lookups"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Positions } from "../messages/Positions.ts"
import * as LocalNotifications from "../notifications/LocalNotifications.ts"

/** What may notify people here, as `LocalNotifications.ts` takes it. */
export interface Causes {
  readonly posts: ReadonlyArray<PostId>
  readonly quoting: ReadonlyArray<PostId>
  readonly edited: ReadonlyArray<PostId>
  readonly liked: ReadonlyArray<readonly [account: bigint, post: bigint]>
  readonly visibleAgain: ReadonlyArray<AccountId>
}

/** The sender's positions that the notifications wait for, or undefined if it has named none. */
export interface Hold {
  readonly positions: Positions | undefined
}

export const none: Causes = { posts: [], quoting: [], edited: [], liked: [], visibleAgain: [] }

/** Rows that one transaction releases. Each has the causes of one transaction of gossip. */
const rowsMax = 10

const idsAsText = (_key: string, value: unknown): unknown => typeof value === "bigint" ? String(value) : value
const textAsIds = (_key: string, value: unknown): unknown => typeof value === "string" ? BigInt(value) : value

/** Keeps the triggers of this transaction from notifying of quotes and edits. */
export const silenceTriggers = (sql: SqlClient.SqlClient): Sql<void> =>
  Effect.asVoid(sql`SELECT set_config('rookery.holds_notifications', 'on', true)`)

export const hold = (sql: SqlClient.SqlClient, origin: number, { positions }: Hold, causes: Causes): Sql<void> =>
  Object.values(causes).every(({ length }) => length === 0) ? Effect.void : Effect.asVoid(sql`
    INSERT INTO gossip_waiting (origin, positions, notifications)
    VALUES (${origin}::smallint, ${positions ? JSON.stringify(positions) : null}::text::jsonb,
      ${JSON.stringify(causes, idsAsText)}::text::jsonb)`)

/** Leaves out the likes that were taken back while they waited. */
const stillLiked = (sql: SqlClient.SqlClient, liked: Causes["liked"]): Sql<Causes["liked"]> =>
  liked.length === 0 ? Effect.succeed(liked) : Effect.map(
    sql<{ account: bigint; post: bigint }>`
      SELECT DISTINCT i.account, i.post
      FROM unnest(${int8s(liked.map(([account]) => account))}, ${
        int8s(liked.map(([, post]) => post))
      }) AS i (account, post),
        LATERAL ${sql.literal(uniqueLookup("remote_likes", { account: "i.account", post_id: "i.post" }))} l
      WHERE l.active`,
    (rows) => rows.map(({ account, post }) => [account, post] as const)
  )

/** Notifies for the oldest of these rows, and deletes them. Returns false if none of the rows has notifications. */
export const releaseNext = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) {
  const rows = yield* sql<{ causes: string }>`
    WITH released AS (
      DELETE FROM gossip_waiting WHERE id = ANY(ARRAY(
        SELECT id FROM gossip_waiting WHERE id = ANY(${int8s(ids)}) AND notifications IS NOT NULL
        ORDER BY id LIMIT ${rowsMax})) RETURNING id, notifications)
    SELECT notifications::text AS causes FROM released ORDER BY id`
  for (const row of rows) {
    const { edited, liked, posts, quoting, visibleAgain }: Causes = JSON.parse(row.causes, textAsIds)
    yield* LocalNotifications.ofEdits(sql, edited)
    yield* LocalNotifications.ofQuotes(sql, quoting, visibleAgain)
    const relations = { followed: [], requested: [], liked: yield* stillLiked(sql, liked) }
    yield* LocalNotifications.create(sql, posts, relations, visibleAgain)
  }
  return rows.length > 0
})
