/**
 * Bulk writes for the importer: follow graphs and posts, without the actors that usually own these rows.
 *
 * Counters and sequence numbers stay correct, and every call can be repeated. But running actors do not see the changes
 * in their windows and follower sets. So use it on a database without runners, or restart the runners afterwards.
 */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { usernameKey } from "../accounts/AccountStore.ts"
import { isFormerName } from "../accounts/NameSql.ts"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { float8s, int2s, int4s, int8s, operation, storable, texts } from "../db/Statement.ts"
import { isGroup } from "../groups/GroupSql.ts"
import { stored } from "../posts/AudienceSql.ts"
import type { StoreError } from "../StoreError.ts"

type Import<A> = Effect.Effect<A, StoreError, SqlClient.SqlClient>

export interface ImportAccount {
  /** Used only if the username is new. */
  readonly id: AccountId
  readonly shard: number
  readonly username: string
}

export interface ImportedAccount {
  readonly id: AccountId
  readonly no: LocalNo
  readonly username: string
  /** Whether the account belongs to another datacenter. */
  readonly remote: boolean
}

export interface ImportEdge {
  readonly follower: AccountId
  readonly followee: AccountId
  /** When the follow began, in milliseconds since 1970. Default: now. */
  readonly at?: number
}

export interface ImportPost {
  readonly id: PostId
  readonly author: AccountId
  readonly authorNo: LocalNo
  readonly text: string
}

export interface ImportProgress {
  readonly nextLine: number
  readonly finished: boolean
}

/** Returns the accounts with these usernames, in any order. At most 10,000. */
export const accountsNamed = (usernames: ReadonlyArray<string>): Import<ReadonlyArray<ImportedAccount>> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.accounts",
      sql<ImportedAccount>`
      SELECT id, no, username, remote FROM accounts WHERE username_key = ANY(${texts(usernames.map(usernameKey))})`
    ))

export interface UnusableName {
  readonly username: string
  readonly reason: "person" | "remote" | "deleted"
}

/**
 * Returns those of the usernames that an import must leave alone: groups, and accounts that somebody uses. An imported
 * account has been taken over if it gets an email address or a password, becomes a moderator or is locked.
 * At most 10,000.
 */
export const unusableNames = (usernames: ReadonlyArray<string>): Import<ReadonlyArray<UnusableName>> => {
  const keys = texts(usernames.map(usernameKey))
  return Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.accounts",
      sql<UnusableName>`
      SELECT username, CASE WHEN remote THEN 'remote' ELSE 'person' END AS reason FROM accounts
      WHERE username_key = ANY(${keys})
        AND (remote OR email IS NOT NULL OR password_hash IS NOT NULL OR admin OR role IS NOT NULL OR locked
          OR ${sql.literal(isGroup("accounts.id"))})
      UNION ALL
      SELECT key, 'deleted' FROM retired_usernames WHERE key = ANY(${keys})
      UNION ALL
      SELECT username, 'person' FROM former_usernames WHERE username_key = ANY(${keys})
      ORDER BY username`
    ))
}

const insertAccounts = (
  accounts: ReadonlyArray<ImportAccount>,
  begun: boolean
): Import<ReadonlyArray<ImportedAccount>> => {
  const ids = int8s(accounts.map((account) => account.id))
  const usernames = accounts.map(({ username }) => storable(username))
  return Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* operation(
      "import.accounts",
      sql`
      WITH begun AS (
        DELETE FROM username_attempts WHERE account IN (
          SELECT account FROM username_attempts WHERE account = ANY(${ids}) ORDER BY account FOR UPDATE
        ) RETURNING account
      ), made AS (
        INSERT INTO accounts (id, shard, username, username_key)
        SELECT i.* FROM unnest(${ids}, ${int2s(accounts.map((account) => account.shard))}, ${texts(usernames)},
          ${texts(usernames.map(usernameKey))}) AS i (id, shard, username, key)
        WHERE (NOT ${begun} OR i.id IN (SELECT account FROM begun)) AND NOT EXISTS (SELECT FROM retired_usernames r WHERE r.key = i.key)
          -- A conflict would use up a local number, so each repeat of an import would use as many as the first.
          AND NOT EXISTS (SELECT FROM accounts a WHERE a.username_key = i.key) AND NOT ${
            sql.literal(isFormerName("i.key"))
          }
        ON CONFLICT (username_key) DO NOTHING RETURNING id, no
      ), authors AS (INSERT INTO authors (account, no) SELECT id, no FROM made)
      INSERT INTO readers (account) SELECT id FROM made`
    )
    // The inserting statement cannot see its own rows, so read them with another one.
    return yield* accountsNamed(usernames)
  })
}

/**
 * Creates accounts for new usernames. Returns all accounts with the given names, in any order; names of deleted
 * accounts are skipped. At most 10,000, each name once.
 */
export const importAccounts = (accounts: ReadonlyArray<ImportAccount>) => insertAccounts(accounts, false)

/**
 * Works like `importAccounts`, for names that are reserved across datacenters. Skips accounts whose creation was
 * abandoned since `UsernameReservationStore.beginCreation`.
 */
export const importReservedAccounts = (accounts: ReadonlyArray<ImportAccount>) => insertAccounts(accounts, true)

/**
 * Creates follow edges and updates all counters. Returns how many are new. Skips edges that exist, edges of unknown
 * accounts, and those from an account to itself. At most 10,000. Locks rows in the same order as a follow: readers,
 * edges, authors.
 */
export const importEdges = (edges: ReadonlyArray<ImportEdge>): Import<number> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.edges",
      Effect.map(
        sql<{ changed: bigint }>`
        WITH input AS MATERIALIZED (
          SELECT DISTINCT ON (a.id, b.id) a.id AS follower, b.id AS followee, a.no AS follower_no, b.no AS followee_no, a.shard,
            coalesce(to_timestamp(nullif(i.at, 0) / 1000), now()) AS at
          FROM unnest(${int8s(edges.map((edge) => edge.follower))}, ${int8s(edges.map((edge) => edge.followee))},
            ${float8s(edges.map((edge) => edge.at ?? 0))}) AS i (follower, followee, at)
          JOIN accounts a ON a.id = i.follower JOIN readers r ON r.account = a.id JOIN accounts b ON b.id = i.followee
          WHERE a.id <> b.id
        ), locked AS MATERIALIZED (
          SELECT r.account FROM readers r
          WHERE r.account IN (SELECT follower FROM input) ORDER BY r.account FOR UPDATE
        ), edge AS MATERIALIZED (
          INSERT INTO follows AS f (follower, followee, follower_no, followee_no, follower_shard, active, created_at)
          SELECT follower, followee, follower_no, followee_no, shard, true, at
          -- This runs after all locks. A join with them would compare each edge with each lock: Postgres expects few rows.
          FROM input WHERE (SELECT count(*) FROM locked) > 0 ORDER BY at, follower, followee
          ON CONFLICT (follower, followee) DO UPDATE SET active = true, version = f.version + 1, id = excluded.id,
            created_at = excluded.created_at WHERE NOT f.active
          RETURNING f.follower, f.followee
        ), read AS (
          UPDATE readers SET follow_version = follow_version + 1, following = following + made.n
          FROM (SELECT follower, count(*) AS n FROM edge GROUP BY follower) made WHERE account = made.follower
        ), written AS MATERIALIZED (
          SELECT a.account, made.n FROM (SELECT followee, count(*) AS n FROM edge GROUP BY followee) made
          JOIN authors a ON a.account = made.followee ORDER BY a.account FOR UPDATE OF a
        ), counted AS (
          UPDATE authors a SET followers = followers + n, edge_sequence = edge_sequence + n
          FROM written WHERE a.account = written.account
        )
        SELECT count(*) AS changed FROM edge`,
        ([row]) => Number(row!.changed)
      )
    ))

/** Writes public posts without fan-out. Returns how many are new. All authors must exist. At most 10,000. */
export const importPosts = (posts: ReadonlyArray<ImportPost>): Import<number> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.posts",
      Effect.map(
        sql<{ made: bigint }>`
        WITH made AS MATERIALIZED (
          INSERT INTO posts (id, author, author_no, visibility, text)
          SELECT id, author, no, ${stored.public}::smallint, text FROM unnest(${int8s(posts.map((post) => post.id))},
            ${int8s(posts.map((post) => post.author))}, ${int4s(posts.map((post) => post.authorNo))},
            ${texts(posts.map((post) => storable(post.text)))}) AS i (id, author, no, text)
          ORDER BY id ON CONFLICT DO NOTHING RETURNING author, id
        ), written AS MATERIALIZED (
          SELECT a.account, n, at FROM (
            SELECT author, count(*) AS n, max(id) AS at FROM made GROUP BY author
          ) m JOIN authors a ON a.account = m.author ORDER BY a.account FOR UPDATE OF a
        ), counted AS (
          UPDATE authors a SET statuses = statuses + n,
            last_status_at = greatest(last_status_at, to_timestamp(((at >> 22) + ${
              BigInt(Snowflake.epochMillis)
            }) / 1000.0))
          FROM written WHERE a.account = written.account
        )
        SELECT count(*) AS made FROM made`,
        ([row]) => Number(row!.made)
      )
    ))

/**
 * Raises the follow-set versions of these authors and their followers. So snapshots of their windows, which lack the
 * imported posts, are no longer used. At most 10,000.
 */
export const invalidateWindows = (authors: ReadonlyArray<AccountId>): Import<void> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.readers",
      Effect.asVoid(sql`
      WITH authors AS MATERIALIZED (
        SELECT * FROM unnest(${int8s(authors)}) AS a (id)
      ), audience AS MATERIALIZED (
        SELECT id AS account FROM authors
        UNION SELECT f.follower FROM authors JOIN follows f ON f.followee = authors.id WHERE f.active
      ), locked AS MATERIALIZED (
        SELECT r.account FROM readers r WHERE r.account IN (SELECT account FROM audience) ORDER BY r.account FOR UPDATE
      )
      UPDATE readers SET follow_version = follow_version + 1 FROM locked WHERE readers.account = locked.account`)
    ))

/** Returns the progress of the file with this hash. Undefined if its import never started. */
export const importProgress = (fileHash: string): Import<ImportProgress | undefined> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.progress",
      Effect.map(
        sql<{ nextLine: bigint; finished: boolean }>`
        SELECT next_line AS "nextLine", finished FROM imports WHERE file_hash = ${fileHash}`,
        ([row]) => row && { nextLine: Number(row.nextLine), finished: row.finished }
      )
    ))

export const saveImportProgress = (fileHash: string, progress: ImportProgress): Import<void> =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    operation(
      "import.progress",
      sql`
      INSERT INTO imports (file_hash, next_line, finished)
      VALUES (${fileHash}, ${BigInt(progress.nextLine)}, ${progress.finished})
      ON CONFLICT (file_hash) DO UPDATE SET next_line = excluded.next_line, finished = excluded.finished,
        updated_at = now()`.pipe(Effect.andThen(CacheChanges.logImport(sql)), Effect.asVoid)
    ))
