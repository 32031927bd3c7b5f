/** The queries with which Staging.ts resolves the ids in the lines of an import, and checks the lines against each other. */
import * as Limits from "@rookery/domain/Limits"
import type { SqlClient, Statement } from "effect/sql"
import { isFormerName } from "../accounts/NameSql.ts"
import { countedFollows } from "../relations/RelationLimits.ts"
import { postsNamed } from "./ImportPosts.ts"
import { type ImportingApp, tooManyFeeds, tooManyFollows } from "./ImportWrites.ts"

const mappingOf = (sql: SqlClient.SqlClient, app: ImportingApp, person: string) =>
  sql`app_accounts m WHERE m.app = ${app.id} AND m.id_hash = external_id_hash(${sql.literal(person)}) COLLATE "default"`

/** Selects the authors of up to two posts of the file that the line `p` may mean. People's ids are visible ASCII. */
export const meantInFile = `SELECT q.person FROM staged_post q WHERE q.id = p.other
  AND q.person >= p.other_person AND q.person <= coalesce(nullif(p.other_person, ''), chr(127)) LIMIT 2`

/** The number of posts that the line `p` may mean. Those of the file hide those that the app has. */
export const meant = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`
  coalesce(nullif((SELECT count(*) FROM (${sql.literal(meantInFile)}) q), 0), (
    SELECT count(*) FROM (
      SELECT author FROM (${postsNamed(sql, app, "p.other")}) here
      UNION ALL SELECT author FROM posts_elsewhere e WHERE e.id = p.other
    ) k WHERE p.other_person = '' OR k.author = (SELECT m.account FROM ${mappingOf(sql, app, "p.other_person")})))`

/** The posts that can be written, each with a key that sorts it after the post that it replies to. */
export const threads = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`
  RECURSIVE threads AS (
    SELECT line, id, at AS due, 0 AS depth, nullif(other_person, '') AS parent_person, person FROM staged_post p
    WHERE CASE WHEN other IS NULL THEN true WHEN EXISTS (${sql.literal(meantInFile)}) THEN false
      ELSE ${meant(sql, app)} = 1 END
    UNION ALL
    SELECT r.line, r.id, greatest(t.due, r.at), t.depth + 1, t.person, r.person FROM threads t
    CROSS JOIN LATERAL (
      SELECT * FROM staged_post p WHERE other = t.id AND other_person IN (t.person, '')
        AND (SELECT count(*) FROM (${sql.literal(meantInFile)}) q) = 1 OFFSET 0) r
  )`

export const accountsOf = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`accounts_of_app AS MATERIALIZED (
  SELECT m.external_id COLLATE "C" AS id, a.id AS account FROM app_accounts m JOIN accounts a ON a.id = m.account
  WHERE m.app = ${app.id} AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id))`

export const groupsOf = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`groups_of_app AS MATERIALIZED (
  SELECT m.external_id COLLATE "C" AS id, g.account, g.private FROM app_groups m JOIN groups g USING (account)
  WHERE m.app = ${app.id} AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = g.account))`

export type Check = readonly [table: string, query: Statement.Fragment]

/** Each query selects `line` and `reason`. A line without a reason is only dropped: another repeats or overrules it. */
export const checks = (sql: SqlClient.SqlClient, app: ImportingApp): ReadonlyArray<Check> => {
  const isKnown = (id: string) => sql`EXISTS (SELECT FROM ${mappingOf(sql, app, id)})`
  const isKnownGroup = (id: string) => sql`EXISTS (
    SELECT FROM app_groups m WHERE m.app = ${app.id} AND m.id_hash = external_id_hash(${
      sql.literal(id)
    }) COLLATE "default")`
  const takenNames = (table: string): Check => [
    table,
    sql`
      SELECT line, CASE WHEN line = first THEN 'username: it is taken' ELSE 'username: line ' || first || ' has it too' END AS reason
      FROM (SELECT line, other COLLATE "default" AS key, min(line) OVER (PARTITION BY other) AS first FROM (
        SELECT line, other FROM staged_person p WHERE NOT ${isKnown("p.id")}
        UNION ALL SELECT line, other FROM staged_group g WHERE NOT ${isKnownGroup("g.id")}) named) p
      WHERE EXISTS (SELECT FROM ${sql(table)} own WHERE own.line = p.line) AND (line <> first
        OR EXISTS (SELECT FROM accounts a WHERE a.username_key = p.key)
        OR EXISTS (SELECT FROM retired_usernames r WHERE r.key = p.key) OR ${sql.literal(isFormerName("p.key"))})`
  ]
  const unknownGroup = (table: string): Check => [
    table,
    sql`
      SELECT line, 'group: neither the app nor a good line has the group ' || to_json(s."group") AS reason FROM ${
        sql(table)
      } s
      WHERE s."group" IS NOT NULL AND NOT EXISTS (SELECT FROM staged_group g WHERE g.id = s."group")
        AND NOT ${isKnownGroup(`s."group"`)}`
  ]
  const repeats = (table: string) =>
    [
      table,
      sql`
    SELECT line, CASE WHEN content <> first_content THEN 'line ' || first || ' has the same id' END AS reason FROM (
      SELECT line, content, first_value(line) OVER same AS first, first_value(content) OVER same AS first_content
      FROM (SELECT line, id, person, md5(data) AS content FROM ${
        sql.literal(table)
      }) s WINDOW same AS (PARTITION BY id, person ORDER BY line)
    ) s WHERE line <> first`
    ] as const
  const unknown = (table: string, column: string, field: string) =>
    [
      table,
      sql`
    WITH unknown AS MATERIALIZED (
      SELECT id FROM (SELECT DISTINCT ${sql.literal(column)} AS id FROM ${sql.literal(table)}) s
      WHERE NOT EXISTS (SELECT FROM staged_person p WHERE p.id = s.id) AND NOT ${isKnown("s.id")}
    )
    SELECT line, ${field}::text || ': neither the app nor a good line has the person ' || to_json(u.id) AS reason
    FROM ${sql.literal(table)} s JOIN unknown u ON u.id = s.${sql.literal(column)}`
    ] as const
  return [
    repeats("staged_person"),
    repeats("staged_post"),
    repeats("staged_group"),
    ...["staged_person", "staged_group"].map(takenNames),
    [
      "staged_group",
      sql`
      WITH ${groupsOf(sql, app)}
      SELECT line, 'visibility: the group exists with another one' AS reason FROM staged_group s JOIN groups_of_app g USING (id)
      WHERE g.private <> (s.visibility = 'private')`
    ],
    ...["staged_member", "staged_ban", "staged_post"].map(unknownGroup),
    [
      "staged_post",
      sql`
      WITH ${groupsOf(sql, app)}
      SELECT line, CASE WHEN g.private THEN 'visibility: a post in a private group is private, and in no feed'
        ELSE 'visibility: a post in a public group is public or unlisted' END AS reason
      FROM staged_post p JOIN (SELECT id, private FROM groups_of_app UNION SELECT id, visibility = 'private' FROM staged_group) g
        ON g.id = p."group" WHERE g.private <> (p.visibility = 'private')`
    ],
    unknown("staged_member", "person", "person"),
    unknown("staged_ban", "person", "banned"),
    [
      "staged_member",
      sql`SELECT m.line, NULL::text AS reason FROM staged_member m JOIN staged_ban USING (person, "group")`
    ],
    unknown("staged_follow", "person", "follower"),
    unknown("staged_follow", "other", "followee"),
    unknown("staged_post", "person", "author"),
    unknown("staged_feed_follow", "person", "follower"),
    unknown("staged_like", "person", "person"),
    unknown("staged_repost", "person", "reposter"),
    unknown("staged_block", "person", "blocker"),
    unknown("staged_block", "other", "blocked"),
    unknown("staged_mute", "person", "muter"),
    unknown("staged_mute", "other", "muted"),
    [
      "staged_follow",
      sql`
      SELECT line, NULL::text AS reason FROM staged_follow f JOIN (
        SELECT person, other FROM staged_block UNION SELECT other, person FROM staged_block
      ) b USING (person, other)`
    ],
    [
      "staged_follow",
      sql`
      WITH ${accountsOf(sql, app)}, followers AS MATERIALIZED (
        SELECT a.*, ${
          sql.literal(countedFollows("r"))
        } AS following FROM accounts_of_app a JOIN readers r USING (account)
        WHERE a.id IN (SELECT person FROM staged_follow)
      )
      SELECT line, ${`follower: ${tooManyFollows}`}::text AS reason FROM (
        SELECT line, coalesce(a.following, 0) + dense_rank() OVER (PARTITION BY person ORDER BY other) AS place
        FROM staged_follow f LEFT JOIN followers a ON a.id = f.person LEFT JOIN accounts_of_app b ON b.id = f.other
        WHERE a.account IS NULL OR NOT EXISTS (SELECT FROM follows WHERE follower = a.account AND followee = b.account)
      ) f WHERE place > ${Limits.followeesMax}`
    ],
    [
      "staged_feed_follow",
      sql`
      WITH ${accountsOf(sql, app)}
      SELECT line, ${`follower: ${tooManyFeeds}`}::text AS reason FROM (
        SELECT line, (SELECT count(*) FROM followed_tags t WHERE t.account = a.account)
          + dense_rank() OVER (PARTITION BY person ORDER BY other) AS place
        FROM staged_feed_follow f LEFT JOIN accounts_of_app a ON a.id = f.person
        WHERE NOT EXISTS (SELECT FROM followed_tags t WHERE t.account = a.account AND t.tag = f.other COLLATE "default")
      ) f WHERE place > ${Limits.followedTagsMax}`
    ]
  ]
}

/** The checks of references to posts. They come last, since they need all other bad posts gone. */
export const postChecks = (sql: SqlClient.SqlClient, app: ImportingApp): ReadonlyArray<Check> => {
  const notOne = (field: string, advice: string) => sql`
    'neither the app nor a good line has exactly one post ' || to_json(other) || CASE WHEN ${meant(sql, app)} > 1
      THEN ${`; name its author in ${field}_author`}::text ELSE ${advice}::text END`
  return [
    [
      "staged_post",
      sql`
      SELECT line, 'group: a reply must name the same group as the post that it answers' AS reason FROM staged_post p
      WHERE p.other IS NOT NULL AND (p.visibility IN ('comment', 'only_me')) IS NOT TRUE AND EXISTS (
        SELECT FROM staged_post q WHERE q.id = p.other AND p.other_person IN (q.person, '')
          AND q."group" IS DISTINCT FROM p."group" AND (SELECT count(*) FROM (${sql.literal(meantInFile)}) q) = 1)`
    ],
    [
      "staged_post",
      sql`
      WITH ${threads(sql, app)}
      SELECT line, 'in_reply_to: ' || CASE WHEN ${meant(sql, app)} = 1
        THEN 'a post above it in its thread is bad, or the replies form a circle'
        ELSE ${notOne("in_reply_to", "; with --keep-orphans the reply becomes a post")} END AS reason
      FROM staged_post p WHERE other IS NOT NULL AND NOT EXISTS (SELECT FROM threads t WHERE t.line = p.line)`
    ],
    ...["staged_like", "staged_repost"].map((table): Check => [
      table,
      sql`SELECT line, 'post: ' || ${notOne("post", "")} AS reason FROM ${sql(table)} p WHERE ${meant(sql, app)} <> 1`
    ])
  ]
}
