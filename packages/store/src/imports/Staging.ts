/**
 * Holds the lines of an import in temporary tables. So a file of any size is checked whole before anything changes, its
 * lines may come in any order, and the importer keeps only one batch in memory.
 *
 * No statement here writes for long: a transaction that has written delays the events of open streams until it ends.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { float8s, int4s, int8s, storable, texts } from "../db/Statement.ts"
import type { Found } from "./ImportPosts.ts"
import type { ImportingApp } from "./ImportWrites.ts"
import * as Scratch from "./Scratch.ts"
import { accountsOf, type Check, checks, groupsOf, meant, meantInFile, postChecks, threads } from "./StagingSql.ts"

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
