/**
 * Measures digests of a day with millions of posts: of the whole day, of a limited number of rows, and part by part.
 */
import { type GossipKind, type GossipRange, GossipStore } from "@rookery/datacenters/gossip/GossipStore"
import * as ReplicationRequests from "@rookery/datacenters/messages/requests/ReplicationRequests"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export interface DigestFigure {
  readonly posts: number
  readonly kind: GossipKind
  /** Number of compared posts, which belong to the other datacenter. */
  readonly count: number
  /**
   * Times in milliseconds:
   * - `whole`: a digest of the whole day. Undefined if it exceeded the time limit of transactions.
   * - `bounded`: a digest of the maximum number of rows.
   * - `parts`: digests of all parts after a split.
   */
  readonly whole: number | undefined
  readonly bounded: number
  readonly parts: number
  /** Time of the slowest part. */
  readonly partMax: number
}

const day = 86_400_000
const partsMax = 64
const insertedAtOnce = 50_000

/** One post in `foreignEach` belongs to the other datacenter, and one in `directEach` is direct. */
const foreignEach = 5
const directEach = 96

/** The machine number says which datacenter owns a post. In the bench's topology these are 1 and 101. */
const machineOf = `((CASE WHEN n % ${foreignEach} = 0 THEN 101 ELSE 1 END)::bigint << 12)`
const words = `'some hundred and forty letters, as a post has them ' || repeat('word ', 18)`

/** Inserts posts of a day in order, `step` positions apart. They are not announced. */
const makePosts = (sql: SqlClient.SqlClient, from: number, places: number, step: number, offset: number) =>
  Effect.gen(function*() {
    for (let at = 0; at < places; at += insertedAtOnce * step) {
      yield* sql.withTransaction(Effect.andThen(
        sql`SELECT set_config('rookery.quiet', 'on', true)`,
        sql`
          INSERT INTO posts (id, author, author_no, visibility, text, mentions)
          SELECT ((${BigInt(from)}::bigint + n * ${day}::bigint / ${places}::int) << 22) | ${
            sql.literal(machineOf)
          } | (n % 4096),
            (1::bigint << 22) | ${sql.literal(machineOf)}, 1, CASE WHEN n % ${directEach}::int = 0 THEN 3 ELSE 0 END, ${
              sql.literal(words)
            },
            CASE WHEN n % ${directEach}::int = 0 THEN jsonb_build_array(jsonb_build_object('id', ((1::bigint << 22) | (1 << 12))::text)) END
          FROM generate_series(${at + offset}::bigint, ${
            Math.min(places, at + insertedAtOnce * step) - 1
          }::bigint, ${step}::bigint) n`
      ))
    }
  })

const timed = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.suspend(() => {
    const start = performance.now()
    return Effect.map(effect, () => performance.now() - start)
  })

const compared = (posts: number, kind: GossipKind, from: number) =>
  Effect.gen(function*() {
    const gossip = yield* GossipStore
    const range: GossipRange = {
      kind,
      origin: 1,
      asker: 0,
      from: BigInt(from) << 22n,
      to: BigInt(from + day) << 22n,
      deletedAfter: 0
    }
    const step = (range.to - range.from) / BigInt(partsMax)
    const partOf = (i: number) => ({
      ...range,
      from: range.from + BigInt(i) * step,
      to: range.from + BigInt(i + 1) * step
    })
    const whole = yield* Effect.catch(timed(gossip.digest(range, 1_000_000_000)), () => Effect.succeed(undefined))
    const bounded = yield* timed(gossip.digest(range, ReplicationRequests.digestRowsMax))
    let count = 0
    const digestPart = (part: GossipRange) =>
      Effect.map(gossip.digest(part, ReplicationRequests.digestRowsMax), (digest) => {
        count += digest.count
      })
    const parts = yield* Effect.forEach(
      Array.from({ length: partsMax }, (_, i) => partOf(i)),
      (part) => timed(digestPart(part))
    )
    const figure: DigestFigure = {
      posts,
      kind,
      count,
      whole,
      bounded,
      parts: parts.reduce((sum, millis) => sum + millis, 0),
      partMax: Math.max(...parts)
    }
    return figure
  })

/** Measures a day with a million posts, and one with four million. */
export const measure = (million: number) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const from = Date.now() - 2 * day - Snowflake.epochMillis
    const kinds = ["posts", "direct"] as const
    yield* makePosts(sql, from, 4 * million, 4, 0)
    const few = yield* Effect.forEach(kinds, (kind) => compared(million, kind, from))
    yield* Effect.forEach([1, 2, 3], (offset) => makePosts(sql, from, 4 * million, 4, offset))
    return [...few, ...yield* Effect.forEach(kinds, (kind) => compared(4 * million, kind, from))]
  })
