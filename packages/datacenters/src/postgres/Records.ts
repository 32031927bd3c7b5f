/** Records that can be compared with another datacenter. Each has a key and a number for its state. */
import {
  commentOn,
  groupOf,
  hasMark,
  isComment,
  isInGroup,
  isMessageOrInPrivateGroup,
  isOpenToFollowers
} from "@rookery/store/posts/AudienceSql"
import { allEverywhereSql } from "@rookery/store/releases/FeatureLevelStore"
import type { SqlClient, Statement } from "effect/sql"
import type { GossipKind } from "../gossip/GossipTypes.ts"
import { kinds } from "../messages/ReplicatedChange.ts"

/** Which datacenters compare a record with its origin. */
export const reaches = {
  all: 0,
  /** Those in `askers`. */
  askers: 1,
  /** All that are not sparse, those in `askers`, and from their `rowsFrom` on those with a follower of `author`. */
  keepers: 2
} as const

/** A `GossipRange` as SQL. */
export interface Bounds {
  readonly from: Statement.Fragment
  readonly to: Statement.Fragment
  readonly deletedAfter: Statement.Fragment
  readonly withAllDirect: boolean
}

/** How to find the records of a kind, and how to turn them into changes. */
interface Source {
  /** The number of the change's kind, or SQL for it. */
  readonly kind: number | string
  readonly payload: string
  /** Selects the `Columns` of all rows within the bounds, whatever their origin, so that a limit bounds the work. */
  readonly rows: (sql: SqlClient.SqlClient, bounds: Bounds) => Statement.Fragment
}

/** All values are SQL. */
interface Columns {
  readonly key: string
  readonly other?: string
  readonly state: string
  readonly origin?: string
  /** One of `reaches`, or NULL for a row that nobody compares. */
  readonly reach: number | string
  readonly askers?: string
  readonly author?: string
  /** What the payload is made from. */
  readonly r?: string
}

const select = (
  sql: SqlClient.SqlClient,
  { askers = "NULL", author = "NULL", key, origin = `home_of(${key})`, other = "0", r = "r", reach, state }: Columns
) =>
  sql.literal(`SELECT ${key} AS key, (${other})::bigint AS other, (${state})::bigint AS state, ${origin} AS origin,
    ${reach} AS reach, (${askers})::smallint[] AS askers, (${author})::bigint AS author, ${r} AS r`)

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

export const mentioned = (post: string): string =>
  `ARRAY(SELECT home_of((m->>'id')::bigint) FROM jsonb_array_elements(${post}.mentions) m)`

/**
 * The sparse datacenters that keep a live post. Both sides must select the same posts, so this leaves out reasons which
 * the origin does not know, such as a followed hashtag or the members of a group.
 */
const keepersOf = (post: string) => ({
  askers: `ARRAY[home_of(${post}.reply_to), home_of(${post}.repost_of), home_of(${post}.conversation),
    home_of(${groupOf(post)}), home_of(${commentOn(post)})] || ${mentioned(post)}
    || ARRAY(SELECT home_of((m->>'id')::bigint) FROM jsonb_array_elements(${post}.parts -> 'groupMentions') m WHERE ${
      isComment(post)
    })
    || ARRAY(SELECT home_of(k.quoted) FROM quotes k WHERE k.post_id = ${post}.id)`,
  author: `CASE WHEN NOT ${isInGroup(post)} THEN ${post}.author END`
})

/** A post that does not meet `condition` reaches only the datacenters of the people that it mentions. */
const keepersIf = (condition: string, post: string) => ({
  ...keepersOf(post),
  reach: `CASE WHEN ${condition} THEN ${reaches.keepers} ELSE ${reaches.askers} END`,
  askers: `CASE WHEN ${condition} THEN ${keepersOf(post).askers} ELSE ${mentioned(post)} END`
})

/** While 0.11 runs anywhere, all datacenters compare as it does. Otherwise its digests would never be equal. */
const knowsAudiences = allEverywhereSql("audiences")

/** Condition: the post is announced to all datacenters, even if it is stored as direct. */
const goesToAll = (post: string): string => `(${isInGroup(post)} OR ${hasMark(post)} AND ${knowsAudiences})`

/**
 * The state of the live post `r`. It shows where a process of an earlier version has dropped the group or the root, or
 * has stored a version without its narrower visibility. Other posts have the same state as in 0.11.
 */
const liveState = `version + (${isInGroup("r")}::int::bigint << 32)
  + (CASE WHEN (${isComment("r")} OR r.parts -> 'narrowed' IS NOT NULL) AND ${knowsAudiences}
    THEN r.visibility ELSE 0 END::bigint << 33)`

/** Live direct posts have a kind of their own. Their tombstones are compared here, with all datacenters. */
const posts: Source["rows"] = (sql, { deletedAfter, from, to }) => {
  const columns = select(sql, {
    ...keepersOf("r"),
    key: "id",
    state: `CASE WHEN deleted_at IS NULL THEN ${liveState} ELSE -1 END`,
    reach: `CASE WHEN deleted_at IS NULL AND ${isOpenToFollowers()} THEN ${reaches.keepers}
      WHEN millis_of(deleted_at) >= tombstones_from THEN ${reaches.all} END`
  })
  return sql`${columns} FROM posts r, (SELECT ${deletedAfter} AS tombstones_from) given WHERE id >= ${from} AND id < ${to}`
}

/** Posts of private groups, comments and "only me" are stored as direct posts. */
const direct: Source["rows"] = (sql, { from, to, withAllDirect }) => {
  const reach = withAllDirect ? { reach: reaches.all } : keepersIf(goesToAll("r"), "r")
  return sql`${select(sql, { ...reach, key: "id", state: liveState })}
      FROM posts r WHERE id >= ${from} AND id < ${to} AND ${sql.literal(isMessageOrInPrivateGroup())}
        AND deleted_at IS NULL`
}

/** Posts with a quote or a link. A process of an earlier version stores a post without them. */
const references: Source["rows"] = (sql, { from, to, withAllDirect }) => {
  const reach = keepersIf(`${withAllDirect} OR ${isOpenToFollowers("(p.r)")}`, "(p.r)")
  return sql`${select(sql, { ...reach, key: "x.post_id", state: "x.state", r: "p.r" })}
      FROM (
        SELECT post_id, quoted # coalesce((SELECT link FROM post_links l WHERE l.post_id = q.post_id), 0) AS state FROM quotes q
        UNION ALL SELECT post_id, link FROM post_links l WHERE NOT EXISTS (SELECT FROM quotes q WHERE q.post_id = l.post_id)
      ) x CROSS JOIN LATERAL (SELECT r FROM posts r WHERE id = post_id AND deleted_at IS NULL LIMIT 1) p
      WHERE post_id >= ${from} AND post_id < ${to}`
}

/** The datacenter that owns an account keeps a record of its deletion in `accounts_gone`. */
const accounts: Source["rows"] = (sql, { from, to }) => {
  const present = select(sql, {
    key: "id",
    state: "gossip_version",
    reach: `CASE WHEN gossip_version > 0 THEN ${reaches.all} END`,
    r: "CASE WHEN a.gone THEN gossip_gone(id, gossip_version) ELSE gossip_account(a) END"
  })
  const gone = select(sql, { key: "id", state: "version", reach: reaches.all, r: "gossip_gone(id, version)" })
  return sql`${present} FROM accounts a WHERE id >= ${from} AND id < ${to}
      UNION ALL ${gone} FROM accounts_gone WHERE id >= ${from} AND id < ${to}`
}

/** Adds a column to a state, to show where a process of an earlier version has dropped reactions. */
const withReactions = (state: string, column: "emoji" | "reactions"): string =>
  `(${state}) # coalesce(hashtextextended(${column}::text, 0), 0)`

/** A sparse asker keeps only the reports about its own posts. */
const postCounts: Source["rows"] = (sql, { from, to }) => {
  const columns = select(sql, {
    key: "post_id",
    state: withReactions("version", "reactions"),
    origin: "datacenter",
    reach: reaches.keepers,
    askers: "ARRAY[home_of(post_id)]"
  })
  return sql`${columns} FROM post_counts_elsewhere r WHERE post_id >= ${from} AND post_id < ${to}`
}

const accountCounts: Source["rows"] = (
  sql,
  { from, to }
) => sql`${select(sql, { key: "account", state: "version", reach: reaches.all })}
      FROM account_counts r WHERE account >= ${from} AND account < ${to}`

/** Polls of direct posts are not compared, since they are rare and end soon. */
const polls: Source["rows"] = (sql, { from, to, withAllDirect }) => {
  const columns = select(sql, {
    ...keepersOf("p"),
    key: "r.post_id",
    state: "r.version",
    reach: `CASE WHEN p.id IS NOT NULL AND (${withAllDirect} OR ${isOpenToFollowers("p")} OR ${goesToAll("p")})
      THEN ${reaches.keepers} END`
  })
  return sql`${columns} FROM polls r
      LEFT JOIN LATERAL (SELECT * FROM posts WHERE id = r.post_id AND deleted_at IS NULL LIMIT 1) p ON true
      WHERE r.post_id >= ${from} AND r.post_id < ${to}`
}

/** Selects pairs. The datacenter of `writer` is their origin, and only that of `reader` compares them. */
const pairs =
  (
    table: string,
    [writer, reader]: readonly [string, string],
    [key, other]: readonly [string, string],
    state: string,
    exists: string
  ): Source["rows"] =>
  (sql, { from, to }) => {
    const columns = select(sql, {
      key,
      other,
      state,
      origin: `home_of(${writer})`,
      reach: `CASE WHEN ${exists} THEN ${reaches.askers} END`,
      askers: `ARRAY[home_of(${reader})]`
    })
    return sql`${columns} FROM ${sql.literal(table)} r WHERE bucket >= ${from} AND bucket < ${to}`
  }

/** Condition: somebody in the datacenter `there` follows the record's `author`. */
export const isFollowedIn = (there: string): string =>
  `EXISTS (SELECT FROM follows f WHERE f.followee = author AND f.active AND home_of(f.follower) = ${there} OFFSET 0)`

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
  accounts: { kind: kinds.Account, payload: "r", rows: accounts },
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
