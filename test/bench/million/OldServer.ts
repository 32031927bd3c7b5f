/** What the second data set has beyond the first: two years, profiles, blocks, groups, private posts, and a fresh day. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Months from "./Months.ts"

type Sql = SqlClient.SqlClient

const dayMillis = 86_400_000
const runAll = (sql: Sql, statements: ReadonlyArray<string>) =>
  Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })

/** A fixed choice of one in `every` rows. */
const oneIn = (every: number, column: string, salt: number): string =>
  `hashint8extended(${column}, ${salt}) % ${every} = 0`

const pictureOf = (salt: number): string => `'ab/' || id || '-' || md5((no + ${salt})::text) || '-original.webp'`

const profiles = `
  UPDATE accounts SET display_name = 'Person ' || no, avatar = ${pictureOf(0)},
    header = CASE WHEN no % 2 = 0 THEN ${pictureOf(1)} END,
    note = 'Watches birds, mends bicycles and bakes on Sundays. More at https://example.org/' || no
      || CASE WHEN no % 10 = 0 THEN ' and @' || username ELSE '' END,
    fields = CASE WHEN no % 3 = 0 THEN '[{"name":"Town","value":"Elmfield"},{"name":"Site","value":"https://example.org"}]'
      ELSE '[]' END::jsonb`

/** Of those who never posted, some become groups, and their followers the members. Half of these are private. */
const groups = [
  `INSERT INTO groups (account, private, joining)
   SELECT account, no % 2 = 0, 'open' FROM authors WHERE statuses = 0 AND followers >= 5`,
  `UPDATE posts p SET parts = jsonb_build_object('group', m.account::text), visibility = CASE WHEN m.private THEN 3 ELSE 0 END
   FROM (SELECT DISTINCT ON (follower) follower, g.* FROM follows JOIN groups g ON g.account = followee ORDER BY 1, 2) m
   WHERE p.author = m.follower AND reply_to IS NULL AND repost_of IS NULL AND ${oneIn(3, "p.id", 1)}
     AND NOT EXISTS (SELECT FROM post_counts c WHERE c.post_id = p.id)`,
  `INSERT INTO group_counts (group_id, posts, last_post)
   SELECT (parts ->> 'group')::bigint, count(*), max(id) FROM posts WHERE parts IS NOT NULL AND visibility = 0 GROUP BY 1`
]

const hiddenPosts = [
  `UPDATE posts p SET visibility = CASE WHEN ${oneIn(4, "id", 3)} THEN 3 ELSE 2 END
   WHERE parts IS NULL AND ${
     oneIn(15, "id", 2)
   } AND repost_of IS NULL AND NOT EXISTS (SELECT FROM reposts WHERE post_id = p.id)`,
  "UPDATE post_tags t SET visibility = p.visibility FROM posts p WHERE p.id = t.post_id AND p.visibility <> 0",
  `UPDATE posts SET deleted_at = now() - interval '3 days' WHERE repost_of IS NULL AND ${oneIn(100, "id", 4)}`
]

/** People block followers, so that blocks meet their likes and replies. A block ends follows in both directions. */
const relations = [
  `INSERT INTO blocks (account, target, account_no, target_no) SELECT followee, follower, followee_no, follower_no
   FROM follows WHERE ${oneIn(200, "id", 5)} AND followee NOT IN (SELECT account FROM groups)`,
  "UPDATE follows SET active = false FROM blocks b WHERE follower = b.target AND followee = b.account",
  "UPDATE follows SET active = false FROM blocks b WHERE follower = b.account AND followee = b.target",
  `INSERT INTO mutes (account, target, account_no, target_no, notifications)
   SELECT follower, followee, follower_no, followee_no, true FROM follows WHERE ${oneIn(200, "id", 6)}`,
  `INSERT INTO followed_tags (account, tag) SELECT id, (SELECT tag FROM post_tags ORDER BY post_id DESC, tag LIMIT 1)
   FROM accounts WHERE ${oneIn(50, "id", 7)}`
]

const lastDayOf = (now: number): ReadonlyArray<readonly [table: string, condition: string]> => {
  const floor = Snowflake.floorAt(now - dayMillis)
  return [
    ["posts", `id >= ${floor}`],
    ["likes", `post_id >= ${floor}`],
    ["notifications", "created_at > now() - interval '1 day'"]
  ]
}

export const beforeRows = (sql: Sql, now: number) => Months.add(sql, 23, now)

export const beforeVacuum = (sql: Sql, now: number) =>
  Effect.andThen(
    Autovacuum.withHousekeeping(sql, "ANALYZE"),
    runAll(sql, [
      profiles,
      ...groups,
      ...hiddenPosts,
      ...relations,
      "DELETE FROM notifications WHERE created_at < now() - interval '85 days'",
      ...lastDayOf(now).flatMap(([table, condition]) => [
        `CREATE TABLE last_day_${table} AS SELECT * FROM ${table} WHERE ${condition}`,
        `DELETE FROM ${table} WHERE ${condition}`
      ]),
      // New rows would otherwise fill the gaps that these changes have left.
      "VACUUM FULL accounts, posts, notifications"
    ])
  )

export const afterVacuum = (sql: Sql, now: number) =>
  runAll(
    sql,
    lastDayOf(now).flatMap(([table]) => [
      `INSERT INTO ${table} OVERRIDING SYSTEM VALUE SELECT * FROM last_day_${table}`,
      `DROP TABLE last_day_${table}`
    ])
  )
