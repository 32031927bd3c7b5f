/** The query that loads windows. Its cost is the number of index lookups, so it looks at most followees only once. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { blockersMax, type TimelineStore } from "../TimelineStore.ts"
import { isMuteActive } from "./relationRules.ts"
import { int8s, operation } from "./statement.ts"
import { type PackedWindow, windowOf } from "./windowRows.ts"

/** Followees of `i.reader`, and the modes of those who are not pushed. There are few such authors, so Postgres hashes them once for all readers. */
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
 * Posts of `f.author` that belong in the window. Posts of suspended authors are included, since each read checks the author again. So when a
 * suspension ends, the posts are back in windows that stayed in memory.
 */
const entitled = `
  SELECT p.id, p.author, p.author_no FROM posts p
  WHERE p.author = f.author AND p.deleted_at IS NULL AND (p.visibility < 3 OR p.author = i.reader)`

/**
 * The newest `entriesMax` + 1 entries of `i.reader`. It first takes a sample: a few posts of each author. The window cannot reach further back
 * than the newest entries of the sample do. It then reads more posts only of authors whose whole sample is among these.
 */
const entries = (sql: SqlClient.SqlClient, entriesMax: number, perAuthorMax: number) =>
  sql`
    WITH sample AS MATERIALIZED (
      SELECT e.* FROM (
        SELECT followee AS author FROM follows
        WHERE follower = i.reader AND active AND (hidden.list IS NULL OR followee_no NOT IN (SELECT unnest(hidden.list)))
        UNION ALL SELECT i.reader
      ) f CROSS JOIN LATERAL (
        ${sql.literal(entitled)} AND p.id >= i.since AND p.id <= (SELECT id FROM newest) ORDER BY p.id DESC LIMIT size.each
      ) e ORDER BY e.id DESC LIMIT ${entriesMax + 1}
    ), found AS MATERIALIZED (
      SELECT * FROM sample
      UNION ALL
      SELECT e.* FROM (SELECT author, min(id) AS oldest FROM sample GROUP BY author HAVING count(*) = size.each) f CROSS JOIN LATERAL (
        ${sql.literal(entitled)} AND p.id < f.oldest
          AND p.id >= (SELECT CASE WHEN count(*) > ${entriesMax} THEN min(id) ELSE i.since END FROM sample)
        ORDER BY p.id DESC LIMIT ${perAuthorMax} - size.each
      ) e ORDER BY id DESC LIMIT ${entriesMax + 1}
    )
    SELECT (SELECT string_agg(int8send(id) || int4send(author_no), '' ORDER BY id DESC) FROM found) AS entries,
      (SELECT max(oldest) FROM (SELECT min(id) AS oldest FROM found GROUP BY author HAVING count(*) = ${perAuthorMax}) cut) AS floor`

/** Implements `TimelineStore.loadWindows`. The bound `newest` lets Postgres skip the empty partitions of the future. */
export const loadWindows = (sql: SqlClient.SqlClient): TimelineStore["Service"]["loadWindows"] => (readers, entriesMax, perAuthorMax) =>
  operation(
    "TimelineStore.loadWindows",
    Effect.map(
      sql<PackedWindow>`
        WITH newest AS MATERIALIZED (SELECT max(id) AS id FROM posts), i AS MATERIALIZED (
          SELECT reader, least(since, (SELECT min(lowest) FROM late_posts WHERE since > 0 AND until >= since)) AS since
          FROM unnest(${int8s(readers.map((row) => row.reader))}, ${int8s(readers.map((row) => row.since))}) AS asked (reader, since)
        )
        SELECT i.reader, a.no AS "readerNo", r.follow_version AS "followVersion", followed.nos AS followees,
          hidden.nos AS hidden, hidden.millis AS "hiddenMillis", found.entries, found.floor,
          (SELECT json_agg(json_build_array(account::text, no, mode, epoch)) FROM authors WHERE account = ANY(followed.pulled)) AS modes,
          (SELECT array_agg(tag) FROM followed_tags WHERE account = i.reader) AS tags
        FROM i JOIN accounts a ON a.id = i.reader JOIN readers r ON r.account = i.reader
        CROSS JOIN LATERAL (${sql.literal(followed)}) followed
        CROSS JOIN LATERAL (${sql.literal(hidden)}) hidden
        CROSS JOIN LATERAL (SELECT least(${perAuthorMax}::bigint, 1 + ${Math.ceil(1.5 * entriesMax)}::bigint / (followed.count + 1)) AS each) size
        CROSS JOIN LATERAL (${entries(sql, entriesMax, perAuthorMax)}) found`,
      (rows) => rows.map((row) => windowOf(row, entriesMax))
    )
  )
