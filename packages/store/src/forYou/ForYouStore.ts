/** What readers of "For you" have chosen and seen, their ranked lists, and the sources that are the same for all. */
import type { ShowLess } from "@rookery/domain/forYou/Controls"
import * as Controls from "@rookery/domain/forYou/Controls"
import { popularMin, postAgeMillisMax } from "@rookery/domain/forYou/Score"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { uniqueLookup } from "../db/Lookups.ts"
import { int4s, int8s, operations, type Sql, type Stored, texts } from "../db/Statement.ts"
import { isOpen, isPublic } from "../posts/AudienceSql.ts"
import * as Share from "../posts/Share.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { communityPosts } from "../trends/TrendStore.ts"
import * as TuningSql from "./TuningSql.ts"

export interface Choices {
  readonly controls: Controls.Controls
  /** Newest first. */
  readonly showLess: ReadonlyArray<ShowLess>
}

export interface History {
  /** The posts on the reader's latest pages. */
  readonly seen: ReadonlyArray<bigint>
  /** The reader's latest likes, newest first. */
  readonly liked: ReadonlyArray<bigint>
}

/** All that a ranking needs to know about a reader. */
export interface Start extends Choices, History {
  /** The trends of their community. */
  readonly community: ReadonlyArray<bigint>
}

/** An account that may be named in a reason. */
export interface Engager {
  readonly id: AccountId
  readonly no: number
  readonly username: string
  readonly displayName: string
  readonly postId: bigint
  /** What it has done with the post and not taken back: 1 like, 2 repost, 3 reply. */
  readonly kinds: ReadonlyArray<number>
}

/** A post, and how many established accounts have liked or reposted it. */
export interface Backed {
  readonly id: bigint
  readonly backers: number
}

export const seenMax = 2_000
export const likedMax = 500

/** A reader has this many lists, one for each open tab or device. Each lasts a day at least. */
export const listsMax = 4

export interface StoredList {
  readonly id: bigint
  /** The front decides the format. */
  readonly entries: string
  /**
   * The posts that have their places, in order. A list that has them keeps its entries out of the WAL. After a crash, a
   * failover or a restore of Postgres, they are {@link lostEntries}.
   */
  readonly placed?: ReadonlyArray<bigint> | null
}

/** Stands for the entries of a list in its logged row. A reader gets it if a crash has emptied the unlogged rankings. */
export const lostEntries = "[]"

/** `newest` reads this many posts, and returns at most that many. */
const newestRead = 2_000
export const newestMax = 300
const newestPerAuthor = 3

/** Likes, and reposts, of one post that `backedByEstablished` reads. */
const backersMax = 500

const rejectedMax = 2_000

const idBefore = (millis: number): bigint => Snowflake.floorAt(Date.now() - millis)

const idsOf = (rows: ReadonlyArray<{ readonly id: bigint }>): ReadonlyArray<bigint> => rows.map(({ id }) => id)

interface ChoicesRow {
  readonly strangers: number | null
  readonly languages: ReadonlyArray<string> | null
  readonly less: ReadonlyArray<readonly [postId: string, author: string, tags: ReadonlyArray<string>]> | null
}

const choices = (sql: SqlClient.SqlClient, reader: AccountId) => sql<ChoicesRow>`
  SELECT c.strangers, c.languages, (
    SELECT jsonb_agg(jsonb_build_array(post_id::text, author::text, tags) ORDER BY id DESC) FROM for_you_less WHERE account = ${reader}
  ) AS less FROM (SELECT) one LEFT JOIN for_you_controls c ON c.account = ${reader}`

const choicesOf = ({ languages, less, strangers }: ChoicesRow): Choices => ({
  controls: { strangers: strangers ?? Controls.defaults.strangers, languages: languages ?? [] },
  showLess: (less ?? []).map(([postId, author, tags]) => ({ postId: BigInt(postId), author: BigInt(author), tags }))
})

const history = (sql: SqlClient.SqlClient, reader: AccountId) => sql<History>`
  SELECT (
      ARRAY(SELECT unnest(post_ids) FROM (SELECT post_ids FROM for_you_seen_parts WHERE account = ${reader} ORDER BY id DESC) p)
    )[:${seenMax}::int] AS seen,
    ARRAY(SELECT post_id FROM likes WHERE account = ${reader} ORDER BY id DESC LIMIT ${likedMax}) AS liked`

const start = (sql: SqlClient.SqlClient, reader: AccountId, no: number) =>
  Effect.map(
    sql<ChoicesRow & Omit<Start, keyof Choices>>`
      SELECT *, ARRAY(${communityPosts(sql, no)}) AS community FROM (${choices(sql, reader)}) c, (${
        history(sql, reader)
      }) h`,
    ([row]): Start => ({ ...choicesOf(row!), seen: row!.seen, liked: row!.liked, community: row!.community })
  )

const setControls = (sql: SqlClient.SqlClient, reader: AccountId, change: Partial<Controls.Controls>) => {
  const { languages, strangers } = { ...Controls.defaults, ...change }
  return sql`
    INSERT INTO for_you_controls AS c (account, strangers, languages) VALUES (${reader}, ${strangers}::int, ${
      texts(languages)
    })
    ON CONFLICT (account) DO UPDATE SET
      strangers = CASE WHEN ${change.strangers === undefined} THEN c.strangers ELSE excluded.strangers END,
      languages = CASE WHEN ${change.languages === undefined} THEN c.languages ELSE excluded.languages END`
}

/** Deletes the reader's rows besides the newest `kept`. */
const trim = (
  sql: SqlClient.SqlClient,
  table: "for_you_less" | "for_you_lists",
  reader: AccountId,
  kept: number
) => sql`
  DELETE FROM ${sql.literal(table)} WHERE account = ${reader} AND id <= (
    SELECT id FROM ${sql.literal(table)} WHERE account = ${reader} ORDER BY id DESC OFFSET ${kept} LIMIT 1)`

const addShowLess = (sql: SqlClient.SqlClient, reader: AccountId, { author, postId, tags }: Controls.ShowLess) =>
  Effect.andThen(
    sql`
      INSERT INTO for_you_less (account, post_id, author, tags) VALUES (${reader}, ${postId}, ${author}, ${texts(tags)})
      ON CONFLICT DO NOTHING`,
    trim(sql, "for_you_less", reader, Controls.showLessMax)
  )

const marking = (sql: SqlClient.SqlClient, reader: AccountId, postIds: ReadonlyArray<bigint>) =>
  sql`for_you_mark_seen(${reader}, ${int8s(postIds)}, ${idBefore(postAgeMillisMax)}, ${seenMax}::int)`

type Ids = ReadonlyArray<bigint>

const addList = (sql: SqlClient.SqlClient, reader: AccountId, entries: string, seen: Ids, placed: Ids) =>
  Effect.map(
    sql<{ id: bigint }>`
      WITH given AS MATERIALIZED (
        SELECT ${entries}::text AS entries, ${placed.length > 0}::boolean AS is_unlogged
      ), trimmed AS (${trim(sql, "for_you_lists", reader, listsMax - 1)}), list AS (
        INSERT INTO for_you_lists (account, entries, placed)
        SELECT ${reader}::bigint, CASE WHEN is_unlogged THEN ${lostEntries} ELSE entries END,
          CASE WHEN is_unlogged THEN ${int8s(placed)} END
        FROM given RETURNING account, id
      ), ranked AS (INSERT INTO for_you_rankings SELECT account, id, entries FROM list, given WHERE is_unlogged)
      SELECT id FROM list${seen.length === 0 ? sql`` : sql`, ${marking(sql, reader, seen)}`}`,
    ([row]) => row!.id
  )

const lists = (sql: SqlClient.SqlClient, reader: AccountId, id: bigint | undefined) => sql<StoredList>`
  SELECT id, coalesce(r.entries, l.entries) AS entries, l.placed
  FROM for_you_lists l LEFT JOIN for_you_rankings r USING (account, id)
  WHERE account = ${reader} AND id BETWEEN ${id ?? 0n} AND ${id ?? Snowflake.idMax} ORDER BY id DESC`

const replaceList = (sql: SqlClient.SqlClient, reader: AccountId, list: StoredList, entries: string, placed: Ids) =>
  (list.placed ?? null) === null
    ? sql`
      UPDATE for_you_lists SET entries = ${entries}
      WHERE account = ${reader} AND id = ${list.id} AND entries IN (${list.entries}, ${entries}) RETURNING 1`
    : sql`
      WITH ranked AS (
        INSERT INTO for_you_rankings AS r
        SELECT account, id, ${entries} FROM for_you_lists WHERE account = ${reader} AND id = ${list.id} FOR NO KEY UPDATE
        ON CONFLICT (account, id) DO UPDATE SET entries = excluded.entries
        WHERE r.entries IN (${list.entries}, excluded.entries) RETURNING account, id
      )
      UPDATE for_you_lists l SET placed = ${
        int8s(placed)
      } FROM ranked r WHERE (l.account, l.id) = (r.account, r.id) RETURNING 1`

const newest = (sql: SqlClient.SqlClient, newAccountMillis: number, share: Share.Share) => sql<{ id: bigint }>`
  SELECT id FROM (
    SELECT p.id, row_number() OVER (PARTITION BY p.author ORDER BY p.id DESC) AS place
    FROM (
      SELECT id, author, reply_to, sensitive FROM posts
      WHERE id >= ${idBefore(postAgeMillisMax)} AND ${sql.literal(Share.isIn(share, "id"))}
        AND deleted_at IS NULL AND ${sql.literal(isPublic())} AND repost_of IS NULL AND (reply_to IS NULL
          OR reply_to_author = author)
      ORDER BY id DESC LIMIT ${newestRead}
    ) p JOIN accounts a ON a.id = p.author
    WHERE p.reply_to IS NULL AND NOT p.sensitive AND a.discoverable AND a.disabled_at IS NULL
      AND (a.id < ${idBefore(newAccountMillis)} OR (SELECT min(id) FROM accounts) >= ${idBefore(2 * newAccountMillis)})
  ) p WHERE place <= ${newestPerAuthor} ORDER BY id DESC LIMIT ${newestMax}`

const backedByEstablished = (
  sql: SqlClient.SqlClient,
  postIds: ReadonlyArray<bigint>,
  newAccountMillis: number,
  share: Share.Share
) => sql<Backed>`
  SELECT p.id, backers::int FROM unnest(${int8s(postIds)}) AS p (id) CROSS JOIN LATERAL (
    SELECT count(DISTINCT account) AS backers FROM (
      (SELECT account FROM likes WHERE post_id = p.id ORDER BY id LIMIT ${backersMax})
      UNION ALL (${sql.literal(Share.remoteLikers(share, "p.id"))} ORDER BY place LIMIT ${backersMax})
      UNION ALL (SELECT account FROM reposts WHERE post_id = p.id AND NOT private ORDER BY wrapper LIMIT ${backersMax})
    ) e WHERE account < ${idBefore(newAccountMillis)}
  ) e WHERE backers >= ${popularMin} AND ${sql.literal(Share.isIn(share, "p.id"))}
  ORDER BY backers DESC, p.id DESC`

type Pairs = ReadonlyArray<readonly [accountNo: number, postId: bigint]>

const engagementIn = (sql: SqlClient.SqlClient, table: string) =>
  sql.literal(uniqueLookup(table, { account: "a.id", post_id: "e.post" }))

const engagers = (sql: SqlClient.SqlClient, pairs: Pairs) => sql<Engager>`
  SELECT a.id, a.no, a.username, a.display_name AS "displayName", e.post AS "postId", ARRAY(
    SELECT 1 FROM ${engagementIn(sql, "likes")} l
    UNION ALL SELECT 1 FROM ${engagementIn(sql, "remote_likes")} l WHERE l.active
    UNION ALL SELECT 2 FROM ${engagementIn(sql, "reposts")} r WHERE NOT r.private
    UNION ALL SELECT 3 WHERE EXISTS (
      SELECT FROM posts p
      WHERE p.reply_to = e.post AND p.id > e.post AND p.author = a.id AND p.deleted_at IS NULL
        AND ${sql.literal(isOpen("p"))})
  ) AS kinds
  FROM unnest(${int4s(pairs.map(([no]) => no))}, ${int8s(pairs.map(([, post]) => post))}) AS e (no, post)
  CROSS JOIN LATERAL (
    SELECT id, no, username, display_name FROM accounts
    WHERE no = e.no AND disabled_at IS NULL AND NOT hide_collections
      AND (SELECT suspended_at FROM restrictions WHERE account = accounts.id) IS NULL
    LIMIT 1
  ) a`

const rejected = (sql: SqlClient.SqlClient) => sql<{ id: bigint }>`
  SELECT key::bigint AS id FROM trend_reviews WHERE kind = 'status' AND NOT approved ORDER BY 1 DESC LIMIT ${rejectedMax}`

/** Deletes the lists of earlier days. Returns their number. */
export const sweepLists = (sql: SqlClient.SqlClient, limit: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM for_you_lists WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM for_you_lists WHERE created_at < now() - interval '1 day'
        ORDER BY created_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (rows) => rows.length
  )

export const make = Effect.map(SqlClient.SqlClient, (sql) => ({
  ...operations("ForYouStore", {
    choices: (reader: AccountId): Sql<Choices> => Effect.map(choices(sql, reader), ([row]) => choicesOf(row!)),
    history: (reader: AccountId): Sql<History> => Effect.map(history(sql, reader), ([row]) => row!),
    /** Both of these and more, in one statement. */
    start: (reader: AccountId, no: number): Sql<Start> => start(sql, reader, no),
    /** Missing values stay as they are. */
    setControls: (reader: AccountId, change: Partial<Controls.Controls>) =>
      Effect.asVoid(setControls(sql, reader, change)),
    addShowLess: (reader: AccountId, less: ShowLess) => Effect.asVoid(addShowLess(sql, reader, less)),
    /** Without a post, removes all. */
    removeShowLess: (reader: AccountId, postId: bigint | undefined) =>
      Effect.asVoid(sql`
        DELETE FROM for_you_less WHERE account = ${reader} AND post_id BETWEEN ${postId ?? 0n} AND ${
          postId ?? Snowflake.idMax
        }`),
    /** Stores a list, marks its first page as seen, and returns the list's id. */
    addList: (reader: AccountId, entries: string, seen: Ids, placed: Ids = []): Sql<bigint> =>
      addList(sql, reader, entries, seen, placed),
    /** Returns one list, or all. Newest first. */
    lists: (reader: AccountId, id?: bigint): Sql<ReadonlyArray<StoredList>> => lists(sql, reader, id),
    /** Returns false if the list has changed since it was read. */
    replaceList: (reader: AccountId, list: StoredList, entries: string, placed?: Ids): Sql<boolean> =>
      Effect.map(replaceList(sql, reader, list, entries, placed ?? list.placed ?? []), (rows) => rows.length > 0),
    markSeen: (reader: AccountId, postIds: Ids) => Effect.asVoid(sql`SELECT FROM ${marking(sql, reader, postIds)}`),
    /** Leaves out the pairs of accounts that are suspended or hide their follows. */
    engagers: (pairs: Pairs): Sql<ReadonlyArray<Engager>> => engagers(sql, pairs),
    tuning: TuningSql.read(sql),
    /** The newest posts that moderators have rejected as trends. */
    rejected: Effect.map(rejected(sql), idsOf)
  }),
  /**
   * Returns the newest public posts of discoverable authors, at most three of each. It leaves out authors who are
   * younger than `newAccountMillis`, unless the server itself is less than twice as old.
   */
  newest: (millis: number, share: Share.Share = "unasked"): Stored<ReadonlyArray<bigint>> =>
    heavyRead(sql, "ForYouStore.newest", Effect.map(newest(sql, millis, share), idsOf)),
  /** Returns those posts that enough accounts above that age liked or reposted, most of them first. */
  backedByEstablished: (postIds: ReadonlyArray<bigint>, millis: number): Stored<ReadonlyArray<bigint>> =>
    heavyRead(
      sql,
      "ForYouStore.backedByEstablished",
      Effect.map(backedByEstablished(sql, postIds, millis, "unasked"), idsOf)
    ),
  /** The same in a form that can be merged with the lists of other datacenters. */
  backers: (postIds: ReadonlyArray<bigint>, millis: number, share: Share.Share): Stored<ReadonlyArray<Backed>> =>
    heavyRead(sql, "ForYouStore.backers", backedByEstablished(sql, postIds, millis, share))
}))

export class ForYouStore extends Context.Service<ForYouStore>()("rookery/store/ForYouStore", { make }) {}
