/**
 * Holds the lines of an import in temporary tables. So a file of any size is checked whole before anything changes, its
 * lines may come in any order, and the importer keeps only one batch in memory.
 *
 * No statement here writes for long: a transaction that has written delays the events of open streams until it ends.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { isFormerName } from "../accounts/NameSql.ts"
import { float8s, int4s, int8s, storable, texts } from "../db/Statement.ts"
import { countedFollows } from "../relations/RelationLimits.ts"
import { type Found, postsNamed } from "./ImportPosts.ts"
import { type ImportingApp, tooManyFeeds, tooManyFollows } from "./ImportWrites.ts"
import * as Scratch from "./Scratch.ts"

/**
 * In the order in which they are written: each refers only to earlier kinds, and to itself. Blocks follow likes and
 * reposts, because a block refuses new ones, but leaves earlier ones.
 */
export const kinds = [
  "person",
  "group",
  "follow",
  "member",
  "ban",
  "feed_follow",
  "post",
  "like",
  "repost",
  "block",
  "mute"
] as const
export type Kind = (typeof kinds)[number]

/** The kinds that cells of 0.11 do not know. */
export const groupKinds: ReadonlySet<Kind> = new Set(["group", "member", "ban"])

/** A line of the file. All ids are the app's own. */
export interface Staged {
  readonly kind: Kind
  readonly line: number
  /** Of a person, group or post. */
  readonly id: string | null
  /** Who follows, is a member, is banned, has written, likes, reposts, blocks or mutes. */
  readonly person: string | null
  /** The key of a username, the other person, the tag of a feed, or the post that is replied to, liked or reposted. */
  readonly other: string | null
  /** The author of that post. Only with it is a post's id sure to be unique. */
  readonly otherPerson?: string | null
  /** The group of a member, a ban or a post. */
  readonly group?: string | null
  /** Of a group or a post, if the line has one. */
  readonly visibility?: string | null
  /** In milliseconds since 1970. */
  readonly at: number
  /** The rest of the line, which is not looked at here. */
  readonly data: string
}

export interface BadLine {
  readonly line: number
  readonly reason: string
}

/** The accounts are null if they are deleted. */
export interface Resolved extends Staged {
  readonly account: AccountId | null
  /** The other person, or the account of `otherPerson`. That is always set for a post of the file. */
  readonly otherAccount: AccountId | null
  /** For a line with `group`. */
  readonly groupAccount?: AccountId | null
  readonly isInPrivateGroup?: boolean | null
}

/** Advisory lock that an import holds while it runs. Two of them could give one id to different posts. */
const importLock = 7_215_030_096n

/** `other_person` is empty if the line names none. */
const columns = `line integer PRIMARY KEY, id text, person text, other text, other_person text, at float8, data text,
  "group" text, visibility text`

const tables = [
  ...kinds.map((kind) => `CREATE TEMP TABLE staged_${kind} (${columns})`.replaceAll("text", 'text COLLATE "C"')),
  "CREATE INDEX ON staged_person (id)",
  "CREATE INDEX ON staged_group (id)",
  "CREATE INDEX ON staged_post (id, person)",
  "CREATE INDEX ON staged_post (other, other_person) WHERE other IS NOT NULL",
  `CREATE TEMP TABLE posts_elsewhere (id text COLLATE "C", author bigint)`,
  "CREATE INDEX ON posts_elsewhere (id)",
  "CREATE TEMP TABLE bad_lines (line integer PRIMARY KEY, reason text)"
]

const mappingOf = (sql: SqlClient.SqlClient, app: ImportingApp, person: string) =>
  sql`app_accounts m WHERE m.app = ${app.id} AND m.id_hash = external_id_hash(${sql.literal(person)}) COLLATE "default"`

/** Selects the authors of up to two posts of the file that the line `p` may mean. People's ids are visible ASCII. */
const meantInFile = `SELECT q.person FROM staged_post q WHERE q.id = p.other
  AND q.person >= p.other_person AND q.person <= coalesce(nullif(p.other_person, ''), chr(127)) LIMIT 2`

/** The number of posts that the line `p` may mean. Those of the file hide those that the app has. */
const meant = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`
  coalesce(nullif((SELECT count(*) FROM (${sql.literal(meantInFile)}) q), 0), (
    SELECT count(*) FROM (
      SELECT author FROM (${postsNamed(sql, app, "p.other")}) here
      UNION ALL SELECT author FROM posts_elsewhere e WHERE e.id = p.other
    ) k WHERE p.other_person = '' OR k.author = (SELECT m.account FROM ${mappingOf(sql, app, "p.other_person")})))`

/** The posts that can be written, each with a key that sorts it after the post that it replies to. */
const threads = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`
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

const accountsOf = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`accounts_of_app AS MATERIALIZED (
  SELECT m.external_id COLLATE "C" AS id, a.id AS account FROM app_accounts m JOIN accounts a ON a.id = m.account
  WHERE m.app = ${app.id} AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id))`

const groupsOf = (sql: SqlClient.SqlClient, app: ImportingApp) => sql`groups_of_app AS MATERIALIZED (
  SELECT m.external_id COLLATE "C" AS id, g.account, g.private FROM app_groups m JOIN groups g USING (account)
  WHERE m.app = ${app.id} AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = g.account))`

type Check = readonly [table: string, query: Statement.Fragment]

/** Each query selects `line` and `reason`. A line without a reason is only dropped: another repeats or overrules it. */
const checks = (sql: SqlClient.SqlClient, app: ImportingApp): ReadonlyArray<Check> => {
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
const postChecks = (sql: SqlClient.SqlClient, app: ImportingApp): ReadonlyArray<Check> => {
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

/**
 * Keeps one connection until the scope closes. Returns undefined while another import runs. With `keepOrphans`, a reply
 * to an unknown post becomes a post.
 */
export const make = Effect.fnUntraced(function*(app: ImportingApp, batchSize: number, keepOrphans: boolean = false) {
  const sql = yield* SqlClient.SqlClient
  const { batchesOf, run } = yield* Scratch.make(batchSize)
  const [lock] = yield* run<{ isTaken: boolean }>(sql`SELECT pg_try_advisory_lock(${importLock}) AS "isTaken"`)
  if (!lock!.isTaken) return undefined
  for (const statement of tables) yield* run(sql.unsafe(statement))

  const [accounts, groups] = [accountsOf(sql, app), groupsOf(sql, app)]

  // The sort makes the query end before the first write.
  const moveBad = ([table, query]: Check) =>
    run(sql`
      WITH found AS MATERIALIZED (SELECT * FROM (${query}) q ORDER BY reason, line),
        moved AS (DELETE FROM ${sql.literal(table)} WHERE line IN (SELECT line FROM found))
      INSERT INTO bad_lines SELECT line, reason FROM found WHERE reason IS NOT NULL`)

  const detachOrphans = run<{ orphans: number }>(sql`
    WITH detached AS (
      UPDATE staged_post SET other = NULL, other_person = '' WHERE line = ANY(ARRAY(
        SELECT line FROM staged_post p WHERE other IS NOT NULL AND ${meant(sql, app)} = 0)) RETURNING 1)
    SELECT count(*)::int AS orphans FROM detached`)

  return {
    add: (lines: ReadonlyArray<Staged>, bad: ReadonlyArray<BadLine>) =>
      Effect.gen(function*() {
        for (const [kind, some] of Map.groupBy(lines, (line) => line.kind)) {
          const text = (key: "id" | "person" | "other" | "data" | "group" | "visibility") =>
            texts(some.map((line) => line[key] ?? null))
          yield* run(sql`
            INSERT INTO ${sql.literal(`staged_${kind}`)} SELECT * FROM unnest(${int4s(some.map(({ line }) => line))},
              ${text("id")}, ${text("person")}, ${text("other")}, ${texts(some.map((line) => line.otherPerson ?? ""))},
              ${float8s(some.map(({ at }) => at))}, ${text("data")}, ${text("group")}, ${text("visibility")})`)
        }
        if (bad.length === 0) return
        yield* run(sql`
          INSERT INTO bad_lines SELECT * FROM unnest(${int4s(bad.map(({ line }) => line))},
            ${texts(bad.map(({ reason }) => storable(reason)))})`)
      }),
    /** The ids of posts that are replied to, liked or reposted, and are not in the file. */
    missingPosts: batchesOf<{ readonly id: string }>(sql`
      SELECT DISTINCT other AS id FROM (TABLE staged_post UNION ALL TABLE staged_like UNION ALL TABLE staged_repost) p
      WHERE other IS NOT NULL AND NOT EXISTS (${sql.literal(meantInFile)})`),
    /** Records those that other cells have. Call it before `check`. */
    addPostsElsewhere: (posts: ReadonlyArray<Found>) =>
      run(sql`
        INSERT INTO posts_elsewhere SELECT * FROM unnest(${texts(posts.map(({ externalId }) => externalId))},
          ${int8s(posts.map(({ author }) => author))})`),
    /** Call it after people were written. With the old statistics, each line might be compared with each person. */
    analyzePeople: Effect.asVoid(run(sql`ANALYZE app_accounts, app_groups`)),
    /** Moves lines that contradict others or the database to the bad ones. Returns how many there are of each kind. */
    check: Effect.gen(function*() {
      yield* run(sql.unsafe(`ANALYZE app_accounts, ${kinds.map((kind) => `staged_${kind}`).join()}`))
      yield* Effect.forEach(checks(sql, app), moveBad)
      const orphans = keepOrphans ? (yield* detachOrphans)[0]!.orphans : 0
      yield* Effect.forEach(postChecks(sql, app), moveBad)
      const sizes = kinds.map((kind) => `(SELECT count(*) FROM staged_${kind})::int AS "${kind}"`)
      const [counts] = yield* run<Record<Kind | "bad", number>>(
        sql.unsafe(`SELECT ${sizes.join()}, (SELECT count(*) FROM bad_lines)::int AS bad`)
      )
      return { ...counts!, orphans }
    }),
    badLines: (limit: number | null) =>
      batchesOf<BadLine>(sql`SELECT * FROM bad_lines ORDER BY line LIMIT ${limit}::int`),
    people: batchesOf<Staged>(sql`SELECT * FROM staged_person ORDER BY at, line`),
    groups: batchesOf<Staged>(sql`SELECT * FROM staged_group ORDER BY at, line`),
    /** The accounts of the groups that good lines name. Read it when the groups are written. */
    namedGroups: batchesOf<{ readonly account: AccountId }>(sql`
      WITH ${groups} SELECT account FROM groups_of_app
      WHERE id IN (SELECT "group" FROM staged_member UNION ALL SELECT "group" FROM staged_post)`),
    /** Oldest first. The `otherAccount` is that of the group. */
    ofGroups: (kind: "member" | "ban") => batchesOf<Resolved>(sql`
      WITH ${accounts}, ${groups} SELECT f.*, a.account, g.account AS "otherAccount" FROM ${sql(`staged_${kind}`)} f
      LEFT JOIN accounts_of_app a ON a.id = f.person LEFT JOIN groups_of_app g ON g.id = f."group" ORDER BY at, line`),
    /** Read it when the people are written. It may also have people without pictures. */
    picturedPeople: batchesOf<Resolved>(sql`
      WITH ${accounts} SELECT p.*, a.account, NULL AS "otherAccount" FROM staged_person p JOIN accounts_of_app a USING (id)
      WHERE p.data ~ '"(avatar|header)":' ORDER BY line`),
    /** The ids of all people that good lines name. */
    everybody: batchesOf<{ readonly id: string }>(sql`
      SELECT id FROM staged_person UNION SELECT person FROM staged_post
      UNION SELECT person FROM staged_follow UNION SELECT other FROM staged_follow
      UNION SELECT person FROM staged_feed_follow UNION SELECT person FROM staged_like UNION SELECT person FROM staged_repost
      UNION SELECT person FROM staged_member UNION SELECT person FROM staged_ban
      UNION SELECT person FROM staged_block UNION SELECT other FROM staged_block
      UNION SELECT person FROM staged_mute UNION SELECT other FROM staged_mute`),
    /** Oldest first. Read it when the people are written, as the next ones. */
    pairs: (kind: "follow" | "block" | "mute") =>
      batchesOf<Resolved>(sql`
        WITH ${accounts} SELECT f.*, a.account, b.account AS "otherAccount" FROM ${sql(`staged_${kind}`)} f
        LEFT JOIN accounts_of_app a ON a.id = f.person LEFT JOIN accounts_of_app b ON b.id = f.other ORDER BY at, line`),
    feedFollows: batchesOf<Resolved>(sql`
      WITH ${accounts} SELECT f.*, a.account, NULL AS "otherAccount" FROM staged_feed_follow f
      LEFT JOIN accounts_of_app a ON a.id = f.person ORDER BY at, line`),
    /** Oldest first, but a reply always comes after its post. */
    posts: batchesOf<Resolved>(sql`
      WITH ${threads(sql, app)}, ${accounts}, ${groups}
      SELECT p.*, a.account, t.parent_person AS "otherPerson", b.account AS "otherAccount",
        g.account AS "groupAccount", g.private AS "isInPrivateGroup"
      FROM threads t JOIN staged_post p USING (line) LEFT JOIN groups_of_app g ON g.id = p."group"
      LEFT JOIN accounts_of_app a ON a.id = p.person LEFT JOIN accounts_of_app b ON b.id = t.parent_person
      ORDER BY t.due, t.depth, line`),
    /** Oldest first. */
    acts: (kind: "like" | "repost") => batchesOf<Resolved>(sql`
      WITH ${accounts}, resolved AS (
        SELECT p.*, coalesce(nullif(other_person, ''), (${sql.literal(meantInFile)})) AS "otherPerson" FROM ${
          sql(`staged_${kind}`)
        } p
      )
      SELECT p.*, a.account, b.account AS "otherAccount" FROM resolved p
      LEFT JOIN accounts_of_app a ON a.id = p.person LEFT JOIN accounts_of_app b ON b.id = p."otherPerson"
      ORDER BY at, line`),
    /** With the groups that deliver posts. */
    authors: batchesOf<{ readonly account: AccountId }>(
      sql`WITH ${accounts}, ${groups} SELECT account FROM accounts_of_app
      WHERE id IN (SELECT person FROM staged_post UNION ALL SELECT person FROM staged_repost)
      UNION ALL SELECT account FROM groups_of_app WHERE id IN (SELECT "group" FROM staged_post)`
    )
  }
})

export type Staging = NonNullable<Effect.Success<ReturnType<typeof make>>>
