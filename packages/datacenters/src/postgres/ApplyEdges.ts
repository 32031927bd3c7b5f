/**
 * Applies follows, follow answers, blocks and likes from other datacenters. Stores the newest record of each kind, and
 * derives the relation of each pair from them.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { hasRow, uniqueLookup } from "@rookery/store/db/Lookups"
import { bools, int2s, int8s, texts } from "@rookery/store/db/Statement"
import { notificationKind, withdrawNotifications } from "@rookery/store/notifications/NotificationWrites"
import { blockedText } from "@rookery/store/relations/RelationRules"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import {
  type ReplicatedBlock,
  type ReplicatedFollow,
  type ReplicatedFollowAnswer,
  type ReplicatedLike,
  verdicts
} from "../messages/ReplicatedChange.ts"
import type { ChangeSet } from "./ChangeSet.ts"
import { followChanges, marks } from "./Settings.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

type Pair = readonly [one: bigint, other: bigint]

const pairColumns = (pairs: ReadonlyArray<Pair>) =>
  [int8s(pairs.map(([one]) => one)), int8s(pairs.map(([, other]) => other))] as const

const versionsOf = (changes: ReadonlyArray<{ readonly version: number }>) =>
  int8s(changes.map((change) => BigInt(change.version)))

const activeOf = (changes: ReadonlyArray<{ readonly active: boolean }>) => bools(changes.map((change) => change.active))

interface Edge {
  readonly follower: bigint
  readonly followee: bigint
}

/** Stores follows. Returns those of remote people that were accepted before they arrived, as an import's are. */
const follows = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedFollow>) => {
  const [followers, followees] = pairColumns(changes.map((change) => [change.follower, change.followee]))
  return sql<Edge>`
    WITH stored AS (
      INSERT INTO remote_follows AS r (follower, followee, version, active, asked)
      SELECT * FROM unnest(${followers}, ${followees}, ${versionsOf(changes)}, ${activeOf(changes)},
        ${bools(changes.map((change) => change.asked))}) ORDER BY 1, 2
      ON CONFLICT (follower, followee) DO UPDATE SET version = excluded.version, active = excluded.active, asked = excluded.asked
      WHERE r.version < excluded.version RETURNING follower, followee, active, gossip_verdict(r) AS verdict
    )
    SELECT follower, followee FROM stored WHERE active AND verdict = ${verdicts.accepted}::smallint AND is_remote(follower)`
}

/**
 * Does the work of `gossip_settle` for many accepted follows in one statement, at a fraction of its cost. Returns those
 * that began. It leaves out pairs with a block, a request or an earlier follow.
 */
const beginAccepted = (sql: SqlClient.SqlClient, accepted: ReadonlyArray<Edge>): Sql<ReadonlyArray<Edge>> => {
  const [followers, followees] = pairColumns(accepted.map(({ followee, follower }) => [follower, followee]))
  return accepted.length === 0 ? Effect.succeed([]) : sql<Edge>`
    WITH began AS (
      INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
      SELECT a.id, b.id, a.no, b.no, 0, true FROM unnest(${followers}, ${followees}) AS i (follower, followee)
      CROSS JOIN LATERAL (SELECT id, no FROM accounts WHERE id = i.follower OFFSET 0) a
      CROSS JOIN LATERAL (SELECT id, no FROM accounts WHERE id = i.followee OFFSET 0) b
      WHERE NOT ${sql.literal(blockedText("a.id", "b.id"))}
        AND NOT ${sql.literal(hasRow("follow_requests", "account = a.id AND target = b.id"))}
      ON CONFLICT DO NOTHING RETURNING follower, followee
    ), counted AS (
      UPDATE authors SET followers_elsewhere = followers_elsewhere + made.n
      FROM (SELECT followee, count(*) AS n FROM began GROUP BY 1) made WHERE account = made.followee
    ), marked AS (
      INSERT INTO gossip_marks (kind, key) SELECT DISTINCT ${marks.author}::smallint, followee FROM began ORDER BY 2
      ON CONFLICT DO NOTHING
    )
    TABLE began`
}

const answers = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedFollowAnswer>) => {
  const [followers, followees] = pairColumns(changes.map((change) => [change.follower, change.followee]))
  return sql`
    INSERT INTO remote_follows AS r (follower, followee, answer_version, verdict)
    SELECT * FROM unnest(${followers}, ${followees}, ${versionsOf(changes)}, ${
      int2s(changes.map((change) => change.verdict))
    }) ORDER BY 1, 2
    ON CONFLICT (follower, followee) DO UPDATE SET answer_version = excluded.answer_version, verdict = excluded.verdict
    WHERE (r.answer_version, r.verdict) < (excluded.answer_version, excluded.verdict)`
}

/** Stores remote blocks. Returns those that started or ended here. */
const blocks = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<ReplicatedBlock>
): Sql<ReadonlyArray<ReplicatedBlock>> =>
  Effect.gen(function*() {
    const [accounts, targets] = pairColumns(changes.map((change) => [change.account, change.target]))
    yield* sql`
      INSERT INTO remote_blocks AS r (account, target, version, active)
      SELECT * FROM unnest(${accounts}, ${targets}, ${versionsOf(changes)}, ${activeOf(changes)}) ORDER BY 1, 2
      ON CONFLICT (account, target) DO UPDATE SET version = excluded.version, active = excluded.active
      WHERE r.version < excluded.version`
    const changed = yield* sql<{ account: bigint; target: bigint }>`
      SELECT * FROM (
        SELECT i.account, i.target, gossip_settle_block(i.account, i.target) AS changed
        FROM unnest(${accounts}, ${targets}) AS i (account, target)
      ) settled WHERE changed`
    const keys = new Set(changed.map((row) => `${row.account} ${row.target}`))
    return changes.filter((change) => keys.has(`${change.account} ${change.target}`))
  })

/** A like that has changed, and by how much that changes the counter of its post. */
export interface ChangedLike {
  readonly account: bigint
  readonly post: bigint
  readonly active: boolean
  readonly step: number
  /** Whether the like's emoji has changed, and whether nothing else has. */
  readonly hasOtherEmoji?: boolean
  readonly isOnlyEmoji?: boolean
}

/**
 * Withdraws the notifications of likes that ended. A sparse datacenter counts a like itself, unless the liker's
 * datacenter reports its share of the post's counters (ApplyCounts.ts). A known version is applied again if its emoji
 * differs, since an earlier release may have dropped the emoji.
 */
const likes = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedLike>): Sql<ReadonlyArray<ChangedLike>> => {
  const [accounts, posts] = pairColumns(changes.map((change) => [change.account, change.post]))
  return sql<ChangedLike>`
      WITH changed AS (
        INSERT INTO remote_likes AS r (account, post_id, version, active, emoji, place, counted)
        SELECT i.*, CASE WHEN i.active THEN nextval('likes_id_seq') END,
          i.active AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL) AND NOT EXISTS (
            SELECT FROM post_counts_elsewhere e WHERE e.post_id = i.post_id AND e.datacenter = home_of(i.account) OFFSET 0)
        FROM unnest(${accounts}, ${posts}, ${versionsOf(changes)}, ${activeOf(changes)}, ${
          texts(changes.map(({ emoji }) => emoji ?? null))
        }) AS i (account, post_id, version, active, emoji)
        ORDER BY 1, 2
        ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, active = excluded.active,
          emoji = excluded.emoji, counted = excluded.counted,
          place = CASE WHEN r.active AND excluded.active AND r.emoji IS DISTINCT FROM excluded.emoji THEN r.place ELSE excluded.place END
        WHERE r.version < excluded.version OR r.version = excluded.version AND r.emoji IS DISTINCT FROM excluded.emoji
        RETURNING r.account, r.post_id, r.active, r.counted, r.emoji
      ), ${
        withdrawNotifications(
          sql,
          sql`SELECT p.author, ${notificationKind.favourite}::int, c.account, c.post_id FROM changed c
        JOIN posts p ON p.id = c.post_id WHERE NOT c.active`
        )
      }
      SELECT c.account, c.post_id AS post, c.active, c.counted::int - (b.counted IS TRUE)::int AS step,
        c.emoji IS DISTINCT FROM b.emoji AS "hasOtherEmoji",
        c.emoji IS DISTINCT FROM b.emoji AND b.active IS TRUE AND c.active AS "isOnlyEmoji"
      FROM changed c LEFT JOIN LATERAL ${
        sql.literal(uniqueLookup("remote_likes", { account: "c.account", post_id: "c.post_id" }))
      } b ON true`
}

export interface AppliedRelations {
  /** Pairs of a remote follower and an own account that must be notified. */
  readonly followed: ReadonlyArray<Pair>
  readonly requested: ReadonlyArray<Pair>
  readonly liked: ReadonlyArray<Pair>
  /** Counters are locked last, so the caller changes them. */
  readonly changedLikes: ReadonlyArray<ChangedLike>
  /** Remote accounts that ended a block. Notifications that the block suppressed can be created now. */
  readonly unblocking: ReadonlyArray<AccountId>
  readonly related: ReadonlyArray<AccountId>
}

const withdraw = (sql: SqlClient.SqlClient, pairs: ReadonlyArray<Pair>, what: number) => {
  const [followers, followees] = pairColumns(pairs)
  return pairs.length === 0 ? Effect.void : sql`
    WITH ${
      withdrawNotifications(
        sql,
        sql`SELECT i.followee, ${what}::int, i.follower, 0::bigint
      FROM unnest(${followers}, ${followees}) AS i (follower, followee)`
      )
    } SELECT`
}

/** Updates the relation of each pair from its records. */
const applyPairs = (sql: SqlClient.SqlClient, pairs: ReadonlyArray<Pair>, accepted: ReadonlyArray<Edge>) =>
  Effect.gen(function*() {
    const began = yield* beginAccepted(sql, accepted)
    const keys = new Set(began.map(({ followee, follower }) => `${follower} ${followee}`))
    const [followers, followees] = pairColumns(pairs.filter((pair) => !keys.has(pair.join(" "))))
    const settled = yield* sql<Edge & { done: number }>`
      SELECT i.follower, i.followee, gossip_settle(i.follower, i.followee) AS done
      FROM unnest(${followers}, ${followees}) AS i (follower, followee)`
    const rows = [...began.map((edge) => ({ ...edge, done: followChanges.began })), ...settled]
    const having = (bit: number) =>
      rows.filter((row) => (row.done & bit) !== 0).map((row): Pair => [row.follower, row.followee])
    yield* withdraw(sql, having(followChanges.ended), notificationKind.follow)
    yield* withdraw(sql, having(followChanges.unasked), notificationKind.follow_request)
    const changed = rows.filter((row) => row.done !== 0)
    return { followed: having(followChanges.began), requested: having(followChanges.asked), changed }
  })

/** Locks rows in the same order as all changes of relations: readers, then authors, each by id. */
export const lock = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) =>
  Effect.andThen(
    sql`SELECT account FROM readers WHERE account = ANY(${int8s(ids)}) ORDER BY account FOR UPDATE`,
    sql`SELECT account FROM authors WHERE account = ANY(${int8s(ids)}) ORDER BY account FOR UPDATE`
  )

/** Returns each affected pair once. A block affects both directions. */
export const pairsOf = (set: ChangeSet): ReadonlyArray<Pair> => {
  const pairs = new Map<string, Pair>()
  const add = (one: bigint, other: bigint) => pairs.set(`${one} ${other}`, [one, other])
  for (const change of [...set.Follow, ...set.Answer]) add(change.follower, change.followee)
  for (const change of set.Block) {
    add(change.account, change.target)
    add(change.target, change.account)
  }
  return [...pairs.values()]
}

export const edges = (sql: SqlClient.SqlClient, set: ChangeSet): Sql<AppliedRelations> =>
  Effect.gen(function*() {
    const pairs = pairsOf(set)
    let settled: {
      followed: ReadonlyArray<Pair>
      requested: ReadonlyArray<Pair>
      changed: ReadonlyArray<Edge>
    } = { followed: [], requested: [], changed: [] }
    let changedBlocks: ReadonlyArray<ReplicatedBlock> = []
    if (pairs.length > 0) {
      yield* lock(sql, [...new Set(pairs.flat())])
      const accepted = set.Follow.length > 0 ? yield* follows(sql, set.Follow) : []
      if (set.Answer.length > 0) yield* answers(sql, set.Answer)
      if (set.Block.length > 0) changedBlocks = yield* blocks(sql, set.Block)
      settled = yield* applyPairs(sql, pairs, accepted)
    }
    const changedLikes = set.Like.length > 0 ? yield* likes(sql, set.Like) : []
    const touched = [
      ...settled.changed.flatMap((row) => [row.follower, row.followee]),
      ...changedBlocks.flatMap((change) => [change.account, change.target])
    ]
    return {
      followed: settled.followed,
      requested: settled.requested,
      liked: changedLikes.filter(({ active, isOnlyEmoji }) => active && isOnlyEmoji !== true).map((
        { account, post }
      ): Pair => [account, post]),
      changedLikes,
      unblocking: changedBlocks.filter((change) => !change.active).map((change) => change.account),
      related: [...new Set(touched)] as Array<AccountId>
    }
  })
