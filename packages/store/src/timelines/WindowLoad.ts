/**
 * Loads windows. The cost is the number of index lookups. So many readers share one scan, and the others look at most
 * followees only once.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Stored } from "../db/Statement.ts"
import { recentMillis } from "../posts/RecentPosts.ts"
import { isMuteActive } from "../relations/RelationRules.ts"
import { heavyRead } from "../replicas/Routing.ts"
import * as NewestPosts from "./NewestPosts.ts"
import { blockersMax, type WindowRows } from "./TimelineTypes.ts"
import * as WindowEntries from "./WindowEntries.ts"
import { type PackedWindow, windowOf } from "./WindowRows.ts"

/** Followees of `i.reader`. */
const followed = `
  SELECT string_agg(int4send(followee_no), '') AS nos, array_agg(followee) AS ids, count(*) AS count
  FROM follows WHERE follower = i.reader AND active`

/** Accounts that `i.reader` does not see in home, and the time until the first mute ends. */
const hidden = `
  SELECT string_agg(int4send(h.no), '' ORDER BY h.no) AS nos, array_agg(h.no) AS list,
    (extract(epoch FROM min(h.expires_at) - clock_timestamp()) * 1000)::float8 AS millis
  FROM (
    SELECT no, min(expires_at) AS expires_at FROM (
      SELECT target_no AS no, expires_at FROM mutes m WHERE account = i.reader AND ${isMuteActive}
      UNION ALL SELECT account_no, NULL FROM list_members WHERE owner = i.reader AND account <> i.reader AND exclusive
      UNION ALL SELECT target_no, NULL FROM blocks WHERE account = i.reader
      UNION ALL (SELECT account_no, NULL FROM blocks WHERE target = i.reader LIMIT ${blockersMax})
    ) reasons GROUP BY no
  ) h`

/** All about the window of `i.reader` except for entries and modes. */
export const readerColumns =
  `i.reader, a.no AS "readerNo", r.follow_version AS "followVersion", followed.nos AS followees,
  hidden.nos AS hidden, hidden.millis AS "hiddenMillis",
  (SELECT array_agg(tag) FROM followed_tags WHERE account = i.reader) AS tags`

export const readerJoins = `JOIN accounts a ON a.id = i.reader JOIN readers r ON r.account = i.reader
  CROSS JOIN LATERAL (${followed}) followed CROSS JOIN LATERAL (${hidden}) hidden`

type Readers = ReadonlyArray<{ readonly reader: AccountId; readonly since: bigint }>

/** Reads the readers' rows. `found` joins their entries. */
const select = (
  sql: SqlClient.SqlClient,
  readers: Readers,
  found: Statement.Fragment
) => sql<PackedWindow & { readonly since: bigint; readonly mayLackOlder?: boolean }>`
    WITH i AS MATERIALIZED (
      SELECT reader, least(since, (SELECT min(lowest) FROM late_posts WHERE since > 0 AND until >= since)) AS since
      FROM unnest(${int8s(readers.map((row) => row.reader))}, ${
        int8s(readers.map((row) => row.since))
      }) AS asked (reader, since)
    )
    SELECT ${sql.literal(readerColumns)}, i.since, found.*,
      (SELECT json_agg(json_build_array(account::text, no, mode, epoch)) FROM authors
        WHERE account = ANY(followed.ids) AND mode <> 0) AS modes
    FROM i ${sql.literal(readerJoins)}
    ${found}`

/** Reads of one window. The last one covers all time. */
const readsMax = 3

/**
 * Each partition costs a lookup for every followee who posts rarely. So this reads the recent weeks first, and for
 * windows that are not full then as far back as their entries so far suggest.
 */
const byLookups = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, readers: Readers, entriesMax: number, perAuthorMax: number) {
    const windows: Array<WindowRows> = []
    for (let left = readers, millis = recentMillis, read = 1; left.length > 0; read++) {
      const start = Date.now() - millis
      const from = read < readsMax && start > Snowflake.epochMillis ? Snowflake.floorAt(start) : 0n
      const rows = yield* select(sql, left, WindowEntries.join(sql, { entriesMax, perAuthorMax, from }))
      const short = rows.filter(({ mayLackOlder }) => mayLackOlder)
      for (const row of rows) if (!row.mayLackOlder) windows.push(windowOf(row, entriesMax))
      millis *= Math.ceil(
        1.5 * entriesMax / Math.min(...short.map(({ entries }) => entries ? EntryBytes.countOf(entries) : 0))
      )
      left = short
    }
    return windows
  }
)

/**
 * Maximum rows that a scan reads for each reader who still needs it. That is little beside their lookups, in case the
 * scans help nobody.
 */
const scannedPerReader = 300
/** With fewer readers, a scan would be too short to help. */
const scanReadersMin = 8
/** Rows of the first scan. Each further one reads `scanGrowth` times as many. */
const firstScanRows = 4_096
const scanGrowth = 4

/**
 * Serves as many readers as possible from scans, and the others by lookups. It starts with a short scan, which is often
 * enough for most readers.
 */
const byScan = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, readers: Readers, entriesMax: number, perAuthorMax: number) {
    // Follows first: the posts must be at least as new as the follow version.
    const rows = yield* select(
      sql,
      readers,
      sql`CROSS JOIN (SELECT NULL::bytea AS entries, NULL::bigint AS floor) found`
    )
    let others = rows.map((row) => ({ reader: row.reader, since: row.since, window: windowOf(row, entriesMax) }))
    const filled: Array<WindowRows> = []
    const nextCount = (last: number): number => Math.min(scanGrowth * last, scannedPerReader * others.length)
    for (
      let last = 0, count = nextCount(firstScanRows / scanGrowth);
      count > 2 * last;
      last = count, count = nextCount(last)
    ) {
      const posts = yield* NewestPosts.scan(sql, count)
      const windows = others.map(({ since, window }) => NewestPosts.fill(posts, window, since, entriesMax))
      filled.push(...windows.filter((window) => window !== undefined))
      others = others.filter((_, i) => windows[i] === undefined)
    }
    return others.length === 0 ? filled : [...filled, ...yield* byLookups(sql, others, entriesMax, perAuthorMax)]
  }
)

/** Implements `TimelineStore.loadWindows`. */
export const loadWindows =
  (sql: SqlClient.SqlClient) =>
  (readers: Readers, entriesMax: number, perAuthorMax: number): Stored<ReadonlyArray<WindowRows>> =>
    heavyRead(
      sql,
      "TimelineStore.loadWindows",
      (readers.length < scanReadersMin ? byLookups : byScan)(sql, readers, entriesMax, perAuthorMax)
    )
