/** The queue `gossip_waiting`: changes and notifications that have arrived ahead of their sender's restrictions. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { int8s, operations, type Sql, texts } from "@rookery/store/db/Statement"
import { isOpen } from "@rookery/store/posts/AudienceSql"
import { isAmong } from "@rookery/store/posts/RecentPosts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Positions } from "../messages/Positions.ts"
import * as HeldNotifications from "../notifications/HeldNotifications.ts"
import { begin } from "../postgres/Apply.ts"

export interface Waiting {
  readonly id: bigint
  /** Null if the sender has named none. Its present positions then count. */
  readonly positions: Positions | null
  readonly ageMillis: number
}

/** One change, as a gossip message. `attempts` counts this one. */
export interface WaitingChange {
  readonly id: bigint
  readonly message: Uint8Array
  readonly confirmed: boolean
  readonly attempts: number
}

/** Maximum rows of one round. */
export const rowsMax = 1_000

/** The pause before a row's next attempt: 5, 20 and 80 s. So its four attempts outlast a brief error. */
const pause = "interval '5 seconds' * 4 ^ least(attempts, 2)"

export const make = Effect.map(SqlClient.SqlClient, (sql) =>
  operations("WaitingStore", {
    /** Repair finds a waiting change again in each pass, and the digest keeps it from adding another row. */
    add: (origin: number, positions: Positions | undefined, messages: ReadonlyArray<Uint8Array>, confirmed: boolean) =>
      Effect.asVoid(sql`
        INSERT INTO gossip_waiting (origin, positions, message, digest, confirmed)
        SELECT ${origin}::smallint, ${
          positions ? JSON.stringify(positions) : null
        }::text::jsonb, message, sha256(message),
          ${confirmed}
        FROM unnest(${
          texts(messages.map((message) => Buffer.from(message).toString("hex")))
        }) WITH ORDINALITY AS i (hex, place),
          decode(hex, 'hex') AS message
        ORDER BY place ON CONFLICT DO NOTHING`),
    /** Returns the oldest due rows. Those older than `keepMillis` are deleted, since their posts' tombstones may be gone. */
    next: (origin: number, keepMillis: number) => sql<Waiting>`
      WITH oldest AS MATERIALIZED (
        SELECT id, positions, (extract(epoch FROM now() - created_at) * 1000)::float8 AS "ageMillis" FROM gossip_waiting
        WHERE origin = ${origin}::smallint AND (retry_at IS NULL OR retry_at <= now()) ORDER BY id LIMIT ${rowsMax}
      ), expired AS (
        DELETE FROM gossip_waiting WHERE id = ANY(ARRAY(SELECT id FROM oldest WHERE "ageMillis" > ${keepMillis}::float8))
      )
      SELECT * FROM oldest WHERE "ageMillis" <= ${keepMillis}::float8 ORDER BY id`,
    /** Returns the changes among these rows, oldest first, and counts an attempt for each. */
    attempt: (ids: ReadonlyArray<bigint>) => sql<WaitingChange>`
      WITH counted AS (
        UPDATE gossip_waiting SET attempts = attempts + 1, retry_at = now() + ${sql.literal(pause)}
        WHERE id = ANY(${int8s(ids)}) AND message IS NOT NULL
        RETURNING id, message, confirmed, attempts)
      SELECT * FROM counted ORDER BY id`,
    remove: (ids: ReadonlyArray<bigint>) =>
      Effect.asVoid(sql`DELETE FROM gossip_waiting WHERE id = ANY(${int8s(ids)})`),
    /** Creates the notifications of some of these rows, and deletes those rows. Returns false if none is left. */
    notifyNext: (origin: number, ids: ReadonlyArray<bigint>): Sql<boolean> =>
      sql.withTransaction(Effect.andThen(begin(sql, origin), HeldNotifications.releaseNext(sql, ids))),
    /** Returns those of the posts that have a row, and that everybody may read. */
    openAmong: (ids: ReadonlyArray<PostId>) =>
      sql<{ id: PostId }>`SELECT id FROM posts p WHERE ${isAmong(sql, "id", ids)} AND ${sql.literal(isOpen("p"))}`,
    /** Returns those of the accounts that are known here as a person or as a group. */
    knownAmong: (ids: ReadonlyArray<AccountId>) => sql<{ id: AccountId }>`
      SELECT id FROM accounts WHERE id = ANY(${int8s(ids)}) AND gossip_version > 0
      UNION SELECT account FROM groups WHERE account = ANY(${int8s(ids)})`
  }))

export type WaitingStore = Effect.Success<typeof make>
