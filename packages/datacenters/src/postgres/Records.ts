/** Records that can be compared with another datacenter. Each has a key and a number for its state. */
import { groupOf, isMessageOrInPrivateGroup, isOpenToFollowers } from "@rookery/store/posts/AudienceSql"
import type { SqlClient, Statement } from "effect/sql"
import type { GossipKind, GossipRange } from "../gossip/GossipTypes.ts"
import { kinds } from "../messages/ReplicatedChange.ts"

/** How to find the records of a kind, and how to turn them into changes. */
interface Source {
  /** The number of the change's kind, or SQL for it. */
  readonly kind: number | string
  readonly payload: string
  /**
   * Selects all rows of the range, so that a limit bounds the work. Each has `key`, `other`, `state`, and `asked`:
   * whether the comparison includes it. The row `r` has the columns for the change.
   */
  readonly rows: (sql: SqlClient.SqlClient, range: GossipRange) => Statement.Fragment
}

/**
 * The last arguments of `gossip_post` for a row of posts. Each is a single index lookup. The caller passes them, so
 * that Postgres can inline the function.
 */
export const partsOf = (row: string): string =>
  `(SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = ${row}.id AND ${
    isOpenToFollowers("t")
  }), ${row}.media IS NOT NULL`

const postPayload =
  `CASE WHEN r.deleted_at IS NULL THEN gossip_post(r.id, r.author, r.version, r.visibility, r.sensitive, r.reply_to,
  r.reply_to_author, r.repost_of, r.conversation, r.edited_at, r.mentions, ${
    partsOf("r")
  }) || gossip_group(r.parts) ELSE gossip_tombstone(r.id, r.author, r.deleted_at) END`

/**
 * Condition: the asker keeps the live post `p`. Both sides must select the same posts, so it leaves out posts that the
 * asker keeps for reasons which the origin does not know, such as a followed hashtag or the members of a group.
 */
const isKept = (sql: SqlClient.SqlClient, { asker, rowsFrom }: GossipRange, post: string): Statement.Fragment => {
  if (rowsFrom === undefined) return sql`true`
  const [p, there] = [sql.literal(post), sql`${asker}::smallint`]
  const group = sql.literal(groupOf(post))
  return sql`(${there} IN (home_of(${p}.reply_to), home_of(${p}.repost_of), home_of(${p}.conversation), home_of(${group}))
    OR ${p}.id >= ${rowsFrom} AND ${group} IS NULL AND EXISTS (
      SELECT FROM follows f WHERE f.followee = ${p}.author AND f.active AND home_of(f.follower) = ${there} OFFSET 0)
    OR EXISTS (SELECT FROM jsonb_array_elements(${p}.mentions) m WHERE home_of((m->>'id')::bigint) = ${there})
    OR EXISTS (SELECT FROM quotes k WHERE k.post_id = ${p}.id AND home_of(k.quoted) = ${there} OFFSET 0)) IS TRUE`
}

const isInGroup = (sql: SqlClient.SqlClient, post: string): Statement.Fragment =>
  sql.literal(`(${groupOf(post)} IS NOT NULL)`)

/** The state of the live post `r`. It shows where a process of an earlier version has dropped the group. */
const stateOf = (sql: SqlClient.SqlClient): Statement.Fragment =>
  sql`(version + (${isInGroup(sql, "r")}::int::bigint << 32))`

/** Live direct posts are compared only with datacenters of mentioned people, their tombstones with all. */
const posts = (
  sql: SqlClient.SqlClient,
  range: GossipRange
) => {
  const { deletedAfter, from, origin, to } = range
  return sql`SELECT id AS key, 0::bigint AS other, CASE WHEN deleted_at IS NULL THEN ${
    stateOf(sql)
  } ELSE -1 END::bigint AS state,
        home_of(id) = ${origin}::smallint AND CASE WHEN deleted_at IS NULL THEN ${sql.literal(isOpenToFollowers())}
          AND ${isKept(sql, range, "r")}
          ELSE millis_of(deleted_at) >= ${BigInt(Math.floor(deletedAfter))} END AS asked, r
      FROM posts r WHERE id >= ${from} AND id < ${to}`
}

/** Posts of private groups are stored as direct posts. */
const direct = (sql: SqlClient.SqlClient, range: GossipRange) => {
  const { asker, from, origin, to, withAllDirect = false } = range
  return sql`SELECT id AS key, 0::bigint AS other, ${stateOf(sql)} AS state, home_of(id) = ${origin}::smallint
      AND (${withAllDirect} OR ${isInGroup(sql, "r")} AND ${isKept(sql, range, "r")} OR EXISTS (
        SELECT FROM jsonb_array_elements(mentions) m WHERE home_of((m->>'id')::bigint) = ${asker}::smallint)) AS asked, r
      FROM posts r WHERE id >= ${from} AND id < ${to} AND ${sql.literal(isMessageOrInPrivateGroup())}
        AND deleted_at IS NULL`
}

/** Posts with a quote or a link. A process of an earlier version stores a post without them. */
const references = (
  sql: SqlClient.SqlClient,
  range: GossipRange
) => {
  const { asker, from, origin, to, withAllDirect = false } = range
  return sql`SELECT post_id AS key, 0::bigint AS other, x.state,
        home_of(post_id) = ${origin}::smallint AND ${isKept(sql, range, "(p.r)")}
          AND (${sql.literal(isOpenToFollowers("(p.r)"))} OR ${withAllDirect} OR EXISTS (
          SELECT FROM jsonb_array_elements((p.r).mentions) m WHERE home_of((m->>'id')::bigint) = ${asker}::smallint)) AS asked, p.r
      FROM (
        SELECT post_id, quoted # coalesce((SELECT link FROM post_links l WHERE l.post_id = q.post_id), 0) AS state FROM quotes q
        UNION ALL SELECT post_id, link FROM post_links l WHERE NOT EXISTS (SELECT FROM quotes q WHERE q.post_id = l.post_id)
      ) x CROSS JOIN LATERAL (SELECT r FROM posts r WHERE id = post_id AND deleted_at IS NULL LIMIT 1) p
      WHERE post_id >= ${from} AND post_id < ${to}`
}

/** The datacenter that owns an account keeps a record of its deletion in `accounts_gone`. */
const accounts = (
  sql: SqlClient.SqlClient,
  { from, origin, to }: GossipRange
) => sql`SELECT id AS key, 0::bigint AS other, gossip_version AS state, home_of(id) = ${origin}::smallint AND gossip_version > 0 AS asked,
        CASE WHEN r.gone THEN gossip_gone(id, gossip_version) ELSE gossip_account(r) END AS made
      FROM accounts r WHERE id >= ${from} AND id < ${to}
      UNION ALL
      SELECT id, 0, version, home_of(id) = ${origin}::smallint, gossip_gone(id, version) FROM accounts_gone
      WHERE id >= ${from} AND id < ${to}`

/** Adds a column to a state, to show where a process of an earlier version has dropped reactions. */
const withReactions = (state: string, column: "emoji" | "reactions"): string =>
  `(${state}) # coalesce(hashtextextended(${column}::text, 0), 0)`

/** A sparse asker keeps only the reports about its own posts. */
const postCounts = (
  sql: SqlClient.SqlClient,
  { asker, from, origin, rowsFrom, to }: GossipRange
) => sql`SELECT post_id AS key, 0::bigint AS other, ${sql.literal(withReactions("version", "reactions"))} AS state,
        datacenter = ${origin}::smallint
        AND (${rowsFrom === undefined} OR home_of(post_id) = ${asker}::smallint) AS asked, r
      FROM post_counts_elsewhere r WHERE post_id >= ${from} AND post_id < ${to}`

const accountCounts = (
  sql: SqlClient.SqlClient,
  { from, origin, to }: GossipRange
) => sql`SELECT account AS key, 0::bigint AS other, version AS state, home_of(account) = ${origin}::smallint AS asked, r
      FROM account_counts r WHERE account >= ${from} AND account < ${to}`

/** Polls of direct posts are not compared, since they are rare and end soon. */
const polls = (
  sql: SqlClient.SqlClient,
  range: GossipRange
) => {
  const { from, origin, to, withAllDirect = false } = range
  return sql`SELECT post_id AS key, 0::bigint AS other, version AS state, home_of(post_id) = ${origin}::smallint AND EXISTS (
        SELECT FROM posts p WHERE p.id = r.post_id AND p.deleted_at IS NULL
          AND (${withAllDirect} OR ${sql.literal(isOpenToFollowers("p"))} OR ${isInGroup(sql, "p")}) AND ${
            isKept(sql, range, "p")
          }) AS asked, r
      FROM polls r WHERE post_id >= ${from} AND post_id < ${to}`
}

/** Selects pairs whose first side belongs to the origin and whose second side belongs to the asker. */
const pairs =
  (
    table: string,
    [writer, other]: readonly [string, string],
    [one, two]: readonly [string, string],
    state: string,
    exists: string
  ) =>
  (sql: SqlClient.SqlClient, { asker, from, origin, to }: GossipRange) => sql`SELECT ${sql.literal(one)} AS key, ${
    sql.literal(two)
  } AS other, ${sql.literal(state)} AS state, ${sql.literal(exists)}
        AND home_of(${sql.literal(writer)}) = ${origin}::smallint AND home_of(${
          sql.literal(other)
        }) = ${asker}::smallint AS asked, r
      FROM ${sql.literal(table)} r WHERE bucket >= ${Number(from)} AND bucket < ${Number(to)}`

const edge = ["follower", "followee"] as const
const active = "version * 2 + active::int"

export const sources: Readonly<Record<GossipKind, Source>> = {
  posts: {
    kind: `CASE WHEN (r).deleted_at IS NULL THEN ${kinds.Post} ELSE ${kinds.Tombstone} END`,
    payload: postPayload.replaceAll("r.", "(r)."),
    rows: posts
  },
  direct: { kind: kinds.Post, payload: postPayload.replaceAll("r.", "(r)."), rows: direct },
  references: {
    kind: kinds.Post,
    payload: `${postPayload} || gossip_references(r.id, r.version, r.visibility)`.replaceAll("r.", "(r)."),
    rows: references
  },
  accounts: { kind: kinds.Account, payload: "made", rows: accounts },
  counts: { kind: kinds.Counts, payload: "gossip_counts(r)", rows: postCounts },
  accountCounts: {
    kind: kinds.AccountCounts,
    payload: "gossip_account_counts(r)",
    rows: accountCounts
  },
  polls: { kind: kinds.Poll, payload: "gossip_poll(r)", rows: polls },
  follows: {
    kind: kinds.Follow,
    payload: "gossip_follow(r)",
    rows: pairs("remote_follows", edge, edge, "version * 4 + active::int * 2 + asked::int", "version > 0")
  },
  answers: {
    kind: kinds.Answer,
    payload: "gossip_answer(r)",
    rows: pairs("remote_follows", ["followee", "follower"], edge, "answer_version * 4 + verdict", "answer_version > 0")
  },
  blocks: {
    kind: kinds.Block,
    payload: "gossip_block(r)",
    rows: pairs("remote_blocks", ["account", "target"], ["account", "target"], active, "true")
  },
  likes: {
    kind: kinds.Like,
    payload: "gossip_like(r)",
    rows: pairs("remote_likes", ["account", "post_id"], ["account", "post_id"], withReactions(active, "emoji"), "true")
  }
}
