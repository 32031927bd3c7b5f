/** One partition of `posts` for each month, created ahead of time. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockMillis } from "../archive/Partitions.ts"
import * as DeletionPause from "../clock/DeletionPause.ts"
import * as IdLead from "../clock/IdLead.ts"
import * as Blockers from "./Blockers.ts"

/**
 * Number of future months with a partition. Each partition costs a lookup for every author of a timeline, so there are
 * few empty ones.
 */
const monthsAhead = 1

/**
 * A clock that is years ahead must not leave a partition for each month. With more months missing, posts go into the
 * tail until the clock is trusted. If ids then stay ahead, the months that they skip share one partition.
 */
const gapMonthsMax = 3

/** Advisory lock for changes of the schema. */
export const schemaLock = 7_215_030_001n

/** Advisory lock for a step of the archive or of an index build. Both must not work on a partition at once. */
export const maintenanceLock = 7_215_030_022n

const tail = "posts_tail"

/** Months are counted from year 0. */
const monthOf = (time: Date): number => time.getUTCFullYear() * 12 + time.getUTCMonth()
const floorOf = (month: number): bigint => Snowflake.floorAt(Date.UTC(Math.floor(month / 12), month % 12, 1))
const nameOf = (month: number): string => `posts_${Math.floor(month / 12)}${String((month % 12) + 1).padStart(2, "0")}`
const monthNamed = (name: string): number => Number(name.slice(6, 10)) * 12 + Number(name.slice(10)) - 1

/**
 * Creates missing partitions for the coming months. Usually there is nothing to do, which is cheap. Otherwise it locks
 * `posts` for a moment, and moves posts that are already in the tail. Any process can run it at any time. If
 * another session is in the way, a later call does the work, and the tail takes the posts meanwhile.
 */
export const ensurePartitions = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ name: string; now: Date; hasClock: boolean }>`
    SELECT name, now(), to_regclass('clock_state') IS NOT NULL AS "hasClock" FROM (
      SELECT c.relname::text AS name FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
      WHERE i.inhparent = 'posts'::regclass
      UNION ALL SELECT ''
    ) names`
  const { hasClock, now } = rows[0]!
  const [clock] = hasClock
    ? yield* sql<{ lead: bigint; isTrusted: boolean }>`
      SELECT ${sql.literal(IdLead.current)} AS lead, ${DeletionPause.allowsSql(sql)} AS "isTrusted"`
    : []
  const { isTrusted = true, lead = 0n } = clock ?? {}
  const wanted = monthOf(new Date(now.getTime() + Number(lead))) + monthsAhead
  const last = Math.max(...rows.map((row) => /^posts_[0-9]{6}$/.test(row.name) ? monthNamed(row.name) : -1))
  const isFar = last !== -1 && wanted - last > gapMonthsMax
  if (last >= wanted || (isFar && !isTrusted)) return
  yield* sql.withTransaction(extend(sql, rows.length > 1, last, wanted, isFar && lead > 0n)).pipe(
    Effect.catchIf(({ reason }) => rows.length > 1 && reason._tag === "LockTimeoutError", () => warnOfHolders(sql))
  )
})

/** Condition: a partition has been due for a day. */
export const isOverdue = `NOT EXISTS (
  SELECT FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid
  WHERE inhparent = 'posts'::regclass AND substring(c.relname FROM '^posts_([0-9]{6})$') >=
    to_char(now() AT TIME ZONE 'UTC' - interval '1 day' + interval '${monthsAhead} month', 'YYYYMM'))`

/** Condition on `pg_locks`: the lock delays a new partition. */
export const isBlockingLock = `(relation IN ('posts'::regclass, '${tail}'::regclass) OR ${
  Blockers.isAdvisory(schemaLock)
})`

const warnOfHolders = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const holders = yield* Blockers.holdersOf(sql, isBlockingLock)
  yield* Effect.logWarning(`the next partition of posts is created later, since the table is used by ${holders}`)
})

/** Timelines are read from an index alone only where vacuum has been. By default it waits until a table has grown by a fifth. */
export const partitionOptions =
  "WITH (autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 5000)"

const partition = (name: string, from: string, to: string): string =>
  `CREATE TABLE ${name} PARTITION OF posts FOR VALUES FROM (${from}) TO (${to}) ${partitionOptions}`

/** Detaches the tail, creates the months and a new tail, and moves the posts of the old one. */
const extend = (sql: SqlClient.SqlClient, exists: boolean, last: number, wanted: number, skips: boolean) =>
  Effect.gen(function*() {
    if (exists) yield* sql.unsafe(`SET LOCAL lock_timeout = ${Blockers.patientMillis}`)
    yield* sql`SELECT pg_advisory_xact_lock(${schemaLock})`
    const done = yield* sql`SELECT 1 FROM pg_class WHERE relname = ${nameOf(wanted)}`
    if (done.length > 0) return
    const first = last === -1 ? wanted - monthsAhead : last + 1
    if (exists) {
      // Stops autovacuum first, by a lock that requests do not queue behind.
      yield* sql.unsafe(`LOCK TABLE ONLY posts, ${tail} IN SHARE UPDATE EXCLUSIVE MODE`)
      yield* sql.unsafe(`SET LOCAL lock_timeout = ${lockMillis}`)
      yield* sql.unsafe(`ALTER TABLE posts DETACH PARTITION ${tail}`)
      yield* sql.unsafe(`ALTER TABLE ${tail} RENAME TO ${tail}_old`)
    } else yield* sql.unsafe(partition("posts_early", "MINVALUE", `${floorOf(first)}`))
    const own = skips ? wanted - monthsAhead : first
    if (skips) yield* sql.unsafe(partition(nameOf(own - 1), `${floorOf(first)}`, `${floorOf(own)}`))
    for (let month = own; month <= wanted; month++) {
      yield* sql.unsafe(partition(nameOf(month), `${floorOf(month)}`, `${floorOf(month + 1)}`))
    }
    yield* sql.unsafe(partition(tail, `${floorOf(wanted + 1)}`, "MAXVALUE"))
    if (!exists) return
    // Moved rows must not be replicated to other datacenters, or counted again.
    yield* sql`SELECT set_config('rookery.quiet', 'on', true), set_config('rookery.repartitioning', 'on', true)`
    yield* sql.unsafe(`INSERT INTO posts SELECT * FROM ${tail}_old`)
    yield* sql`SELECT set_config('rookery.quiet', 'off', true), set_config('rookery.repartitioning', 'off', true)`
    yield* sql.unsafe(`DROP TABLE ${tail}_old`)
  })
