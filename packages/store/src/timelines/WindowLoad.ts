/**
 * Loads windows. The cost is the number of index lookups. So many readers share one scan, and the others look at most
 * followees only once.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Stored } from "../db/Statement.ts"
import { deliveredBy } from "../groups/GroupSql.ts"
import { isMuteActive } from "../relations/RelationRules.ts"
import { heavyRead } from "../replicas/Routing.ts"
import * as NewestPosts from "./NewestPosts.ts"
import { blockersMax, type WindowRows } from "./TimelineTypes.ts"
import { type PackedWindow, windowOf } from "./WindowRows.ts"

/**
 * Followees of `i.reader`, and the modes of those who are not pushed. There are few such authors, so Postgres hashes
 * them once for all readers.
 */
const followed = `
  SELECT string_agg(int4send(followee_no), '') AS nos, count(*) AS count,
    array_agg(followee) FILTER (WHERE followee IN (SELECT account FROM authors WHERE mode <> 0)) AS pulled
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

/**
 * Posts of `f.author` that belong in the window. Posts of suspended authors are included, since each read checks the
 * author again. So when a suspension ends, the posts are back in windows that stayed in memory.
 */
const entitled = (sql: SqlClient.SqlClient, rest: Statement.Fragment) =>
  deliveredBy(sql, { source: "f.author", reader: "i.reader", rest })

/**
 * The newest `entriesMax` + 1 entries of `i.reader`. It first takes a sample: a few posts of each author. The window
 * cannot reach further back than the newest entries of the sample do. It then reads more posts only of authors whose
 * whole sample is among these.
 */
const entries = (sql: SqlClient.SqlClient, entriesMax: number, perAuthorMax: number) => sql`
    WITH sample AS MATERIALIZED (
      SELECT e.* FROM (
        SELECT followee AS author FROM follows
        WHERE follower = i.reader AND active AND (hidden.list IS NULL OR followee_no NOT IN (SELECT unnest(hidden.list)))
        UNION ALL SELECT i.reader
      ) f CROSS JOIN LATERAL (
        ${
          entitled(sql, sql`AND p.id >= i.since AND p.id <= (SELECT id FROM newest) ORDER BY p.id DESC LIMIT size.each`)
        }
      ) e ORDER BY e.id DESC LIMIT ${entriesMax + 1}
    ), found AS MATERIALIZED (
      SELECT * FROM sample
      UNION ALL
      SELECT e.* FROM (SELECT author, min(id) AS oldest FROM sample GROUP BY author HAVING count(*) = size.each) f CROSS JOIN LATERAL (
        ${
          entitled(
            sql,
            sql`AND p.id < f.oldest
          AND p.id >= (SELECT CASE WHEN count(*) > ${entriesMax} THEN min(id) ELSE i.since END FROM sample)
        ORDER BY p.id DESC LIMIT ${perAuthorMax} - size.each`
          )
        }
      ) e ORDER BY id DESC LIMIT ${entriesMax + 1}
    )
    SELECT (SELECT string_agg(int8send(id) || int4send(author_no), '' ORDER BY id DESC) FROM found) AS entries,
      (SELECT max(oldest) FROM (SELECT min(id) AS oldest FROM found GROUP BY author HAVING count(*) = ${perAuthorMax}) cut) AS floor`

type Readers = ReadonlyArray<{ readonly reader: AccountId; readonly since: bigint }>

/**
 * Reads the readers' rows. `found` joins their entries. The bound `newest` lets Postgres skip the empty partitions of
 * the future.
 */
const select = (
  sql: SqlClient.SqlClient,
  readers: Readers,
  found: Statement.Fragment
) => sql<PackedWindow & { readonly since: bigint }>`
    WITH newest AS MATERIALIZED (SELECT max(id) AS id FROM posts), i AS MATERIALIZED (
      SELECT reader, least(since, (SELECT min(lowest) FROM late_posts WHERE since > 0 AND until >= since)) AS since
      FROM unnest(${int8s(readers.map((row) => row.reader))}, ${
        int8s(readers.map((row) => row.since))
      }) AS asked (reader, since)
    )
    SELECT i.reader, i.since, a.no AS "readerNo", r.follow_version AS "followVersion", followed.nos AS followees,
      hidden.nos AS hidden, hidden.millis AS "hiddenMillis", found.entries, found.floor,
      (SELECT json_agg(json_build_array(account::text, no, mode, epoch)) FROM authors WHERE account = ANY(followed.pulled)) AS modes,
      (SELECT array_agg(tag) FROM followed_tags WHERE account = i.reader) AS tags
    FROM i JOIN accounts a ON a.id = i.reader JOIN readers r ON r.account = i.reader
    CROSS JOIN LATERAL (${sql.literal(followed)}) followed
    CROSS JOIN LATERAL (${sql.literal(hidden)}) hidden
    ${found}`

const byLookups = (sql: SqlClient.SqlClient, readers: Readers, entriesMax: number, perAuthorMax: number) =>
  Effect.map(
    select(
      sql,
      readers,
      sql`
      CROSS JOIN LATERAL (SELECT least(${perAuthorMax}::bigint, 1 + ${
        Math.ceil(1.5 * entriesMax)
      }::bigint / (followed.count + 1)) AS each) size
      CROSS JOIN LATERAL (${entries(sql, entriesMax, perAuthorMax)}) found`
    ),
    (rows) => rows.map((row) => windowOf(row, entriesMax))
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
