/**
 * Holds the lines of an import in temporary tables. So a file of any size is checked whole before anything changes, its
 * lines may come in any order, and the importer keeps only one batch in memory.
 *
 * No statement here writes for long: a transaction that has written delays the events of open streams until it ends.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as Limits from "@rookery/domain/internal/Limits"
import * as ExternalIds from "@rookery/domain/internal/posts/ExternalIds"
import { Effect, Stream } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { float8s, int4s, type Sql, storable, texts } from "../db/Statement.ts"
import type { ImportingApp } from "./ImportWrites.ts"

/** A line of the file. All ids are the app's own. */
export interface Staged {
  readonly kind: "person" | "follow" | "post"
  readonly line: number
  /** Of a person or post. */
  readonly id: string | null
  /** The follower or the author. */
  readonly person: string | null
  /** The key of a person's username, the followee, or the post replied to. */
  readonly other: string | null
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
  /** The followee, or the author of the post replied to if that is in the file. */
  readonly otherAccount: AccountId | null
}

/** Advisory lock that an import holds while it runs. Two of them could give one id to different posts. */
const importLock = 7_215_030_096n

const columns = "line integer PRIMARY KEY, id text, person text, other text, at float8, data text"

const tables = [
  ...["person", "follow", "post"].map((kind) =>
    `CREATE TEMP TABLE staged_${kind} (${columns})`.replaceAll("text", 'text COLLATE "C"')
  ),
  "CREATE INDEX ON staged_person (id)",
  "CREATE INDEX ON staged_post (id)",
  "CREATE INDEX ON staged_post (other) WHERE other IS NOT NULL",
  `CREATE TEMP TABLE posts_elsewhere (id text COLLATE "C")`,
  "CREATE INDEX ON posts_elsewhere (id)",
  "CREATE TEMP TABLE bad_lines (line integer PRIMARY KEY, reason text)"
]

/** The posts that can be written, each with a key that sorts it after the post that it replies to. */
const threads = (sql: SqlClient.SqlClient, { client }: ImportingApp) => sql`
  RECURSIVE threads AS (
    SELECT line, id, at AS due, 0 AS depth, NULL::text COLLATE "C" AS parent_person, person FROM staged_post p
    WHERE other IS NULL OR (NOT EXISTS (SELECT FROM staged_post q WHERE q.id = p.other) AND (
      SELECT count(*) FROM write_keys k
      WHERE k.key = ${ExternalIds.requestKey(client, "")} || p.other COLLATE "default" AND k.key LIKE 'x:%'
    ) + (SELECT count(*) FROM posts_elsewhere e WHERE e.id = p.other) = 1)
    UNION ALL
    SELECT r.line, r.id, greatest(t.due, r.at), t.depth + 1, t.person, r.person FROM threads t
    CROSS JOIN LATERAL (SELECT * FROM staged_post WHERE other = t.id OFFSET 0) r
  )`

/** Each query selects `line` and `reason`. A line without a reason repeats another, and is only dropped. */
const checks = (sql: SqlClient.SqlClient, app: ImportingApp): ReadonlyArray<readonly [string, Statement.Fragment]> => {
  const isKnown = (id: string) =>
    sql`EXISTS (SELECT FROM app_accounts m WHERE m.app = ${app.id} AND m.id_hash = external_id_hash(${
      sql.literal(id)
    }) COLLATE "default")`
  const repeats = (table: string) =>
    [
      table,
      sql`
    SELECT line, CASE WHEN content <> first_content THEN 'line ' || first || ' has the same id' END AS reason FROM (
      SELECT line, content, first_value(line) OVER same AS first, first_value(content) OVER same AS first_content
      FROM (SELECT line, id, md5(data) AS content FROM ${
        sql.literal(table)
      }) s WINDOW same AS (PARTITION BY id ORDER BY line)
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
    [
      "staged_person",
      sql`
      SELECT line, CASE WHEN line = first THEN 'username: it is taken' ELSE 'username: line ' || first || ' has it too' END AS reason
      FROM (SELECT line, other COLLATE "default" AS key, min(line) OVER (PARTITION BY other) AS first
        FROM staged_person p WHERE NOT ${isKnown("p.id")}) p
      WHERE line <> first OR EXISTS (SELECT FROM accounts a WHERE a.username_key = p.key)
        OR EXISTS (SELECT FROM retired_usernames r WHERE r.key = p.key)`
    ],
    unknown("staged_follow", "person", "follower"),
    unknown("staged_follow", "other", "followee"),
    unknown("staged_post", "person", "author"),
    [
      "staged_follow",
      sql`
      SELECT line, ${`follower: a person can follow ${Limits.followeesMax} others`}::text AS reason
      FROM (SELECT line, dense_rank() OVER (PARTITION BY person ORDER BY other) AS place FROM staged_follow) f
      WHERE place > ${Limits.followeesMax}`
    ],
    [
      "staged_post",
      sql`
      WITH ${threads(sql, app)}
      SELECT line, 'in_reply_to: ' || CASE WHEN EXISTS (SELECT FROM staged_post q WHERE q.id = p.other)
        THEN 'a post above it in its thread is bad, or the replies form a circle'
        ELSE 'neither the app nor a good line has exactly one post ' || to_json(other) END AS reason
      FROM staged_post p WHERE other IS NOT NULL AND NOT EXISTS (SELECT FROM threads t WHERE t.line = p.line)`
    ]
  ]
}

/** Keeps one connection until the scope closes. Returns undefined while another import runs. */
export const make = Effect.fnUntraced(function*(app: ImportingApp, batchSize: number) {
  const sql = yield* SqlClient.SqlClient
  const connection = yield* sql.reserve
  const run = <A = unknown>(statement: Statement.Statement<object>) =>
    connection.executeUnprepared(...statement.compile(), undefined) as Sql<ReadonlyArray<A>>

  const [lock] = yield* run<{ isTaken: boolean }>(sql`SELECT pg_try_advisory_lock(${importLock}) AS "isTaken"`)
  if (!lock!.isTaken) return undefined
  // If this fails, the connection is gone, and so is all that it held.
  yield* Effect.addFinalizer(() =>
    Effect.ignore(Effect.forEach(
      [sql`CLOSE ALL`, sql`DISCARD TEMP`, sql`SELECT pg_advisory_unlock(${importLock})`],
      (statement) => run(statement)
    ))
  )
  for (const statement of tables) yield* run(sql.unsafe(statement))

  /** Runs the query at once, and reads its result in batches. */
  const batchesOf = <A>(query: Statement.Fragment): Stream.Stream<ReadonlyArray<A>, SqlError.SqlError> => {
    const fetch = Effect.tap(
      run<A>(sql.unsafe(`FETCH ${batchSize} FROM batches`)),
      (rows) => rows.length === 0 ? run(sql`CLOSE batches`) : Effect.void
    )
    const batches = Stream.takeWhile(Stream.fromEffectRepeat(fetch), (rows) => rows.length > 0)
    return Stream.unwrap(Effect.as(run(sql`DECLARE batches NO SCROLL CURSOR WITH HOLD FOR ${query}`), batches))
  }

  const accounts = sql`accounts_of_app AS MATERIALIZED (
    SELECT m.external_id COLLATE "C" AS id, a.id AS account FROM app_accounts m JOIN accounts a ON a.id = m.account
    WHERE m.app = ${app.id} AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id))`

  return {
    add: (lines: ReadonlyArray<Staged>, bad: ReadonlyArray<BadLine>) =>
      Effect.gen(function*() {
        for (const [kind, some] of Map.groupBy(lines, (line) => line.kind)) {
          const text = (key: "id" | "person" | "other" | "data") => texts(some.map((line) => line[key]))
          yield* run(sql`
            INSERT INTO ${sql.literal(`staged_${kind}`)} SELECT * FROM unnest(${int4s(some.map(({ line }) => line))},
              ${text("id")}, ${text("person")}, ${text("other")}, ${float8s(some.map(({ at }) => at))}, ${
                text("data")
              })`)
        }
        if (bad.length === 0) return
        yield* run(sql`
          INSERT INTO bad_lines SELECT * FROM unnest(${int4s(bad.map(({ line }) => line))},
            ${texts(bad.map(({ reason }) => storable(reason)))})`)
      }),
    /** The ids of posts that are replied to, and are not in the file. */
    missingPosts: batchesOf<{ readonly id: string }>(sql`
      SELECT other AS id FROM staged_post WHERE other IS NOT NULL EXCEPT SELECT id FROM staged_post`),
    /** Records those that other cells have, once for each post. Call it before `check`. */
    addPostsElsewhere: (ids: ReadonlyArray<string>) =>
      run(sql`INSERT INTO posts_elsewhere SELECT unnest(${texts(ids)})`),
    /** Moves lines that contradict others or the database to the bad ones. Returns how many there are of each kind. */
    check: Effect.gen(function*() {
      yield* run(sql`ANALYZE staged_person, staged_follow, staged_post`)
      for (const [table, query] of checks(sql, app)) {
        // The sort makes the query end before the first write.
        yield* run(sql`
          WITH found AS MATERIALIZED (SELECT * FROM (${query}) q ORDER BY reason, line),
            moved AS (DELETE FROM ${sql.literal(table)} WHERE line IN (SELECT line FROM found))
          INSERT INTO bad_lines SELECT line, reason FROM found WHERE reason IS NOT NULL`)
      }
      const [counts] = yield* run<Record<Staged["kind"] | "bad", number>>(sql`
        SELECT (SELECT count(*) FROM staged_person)::int AS person, (SELECT count(*) FROM staged_follow)::int AS follow,
          (SELECT count(*) FROM staged_post)::int AS post, (SELECT count(*) FROM bad_lines)::int AS bad`)
      return counts!
    }),
    badLines: (limit: number | null) =>
      batchesOf<BadLine>(sql`SELECT * FROM bad_lines ORDER BY line LIMIT ${limit}::int`),
    people: batchesOf<Staged>(sql`SELECT * FROM staged_person ORDER BY at, line`),
    /** The ids of all people that good lines name. */
    everybody: batchesOf<{ readonly id: string }>(sql`
      SELECT id FROM staged_person UNION SELECT person FROM staged_post
      UNION SELECT person FROM staged_follow UNION SELECT other FROM staged_follow`),
    /** Oldest first. Read it when the people are written, as the next ones. */
    follows: batchesOf<Resolved>(sql`
      WITH ${accounts} SELECT f.*, a.account, b.account AS "otherAccount" FROM staged_follow f
      LEFT JOIN accounts_of_app a ON a.id = f.person LEFT JOIN accounts_of_app b ON b.id = f.other ORDER BY at, line`),
    /** Oldest first, but a reply always comes after its post. */
    posts: batchesOf<Resolved>(sql`
      WITH ${threads(sql, app)}, ${accounts} SELECT p.*, a.account, b.account AS "otherAccount"
      FROM threads t JOIN staged_post p USING (line)
      LEFT JOIN accounts_of_app a ON a.id = p.person LEFT JOIN accounts_of_app b ON b.id = t.parent_person
      ORDER BY t.due, t.depth, line`),
    authors: batchesOf<{ readonly account: AccountId }>(
      sql`WITH ${accounts} SELECT account FROM accounts_of_app WHERE id IN (SELECT person FROM staged_post)`
    )
  }
})

export type Staging = NonNullable<Effect.Success<ReturnType<typeof make>>>
