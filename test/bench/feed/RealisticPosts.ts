/**
 * Old posts as a server in use has them: most have likes from followers, and some are reposts, replies, pictures and
 * polls. The pictures have no files, since no bench fetches them.
 */
import { bools, int4s, int8s, texts } from "@rookery/store/db/Statement"
import type { ImportPost } from "@rookery/store/graph/BulkImport"
import { followerCounts, type FollowGraph } from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { OldPosts } from "../cluster/LoadGraph.ts"

const shares = { text: 0.59, repost: 0.1, reply: 0.15, picture: 0.15, poll: 0.01 }
/** This share of the posts has likes. Each like is followed by another one with the second chance: three in the mean. */
const likedShare = 0.7
const anotherLike = 2 / 3
/** Half of the replies continue a thread of their own author. */
const threadShare = 0.5

interface Row extends ImportPost {
  readonly kind: keyof typeof shares
  /** The post that it reposts or replies to. */
  readonly target: ImportPost | undefined
  readonly likers: ReadonlyArray<bigint>
}

/** Returns the graph with every edge reversed, so that `followees` has each account's followers. */
export const reversed = (graph: FollowGraph): FollowGraph => {
  const starts = new Uint32Array(graph.accounts + 1)
  followerCounts(graph).forEach((count, i) => starts[i + 1] = starts[i]! + count)
  const next = starts.slice()
  const followees = new Uint32Array(graph.followees.length)
  for (let account = 0; account < graph.accounts; account++) {
    for (const followee of graph.followees.subarray(graph.starts[account], graph.starts[account + 1])) {
      followees[next[followee]!++] = account
    }
  }
  return { accounts: graph.accounts, starts, followees }
}

export const neighbourOf = (
  { followees, starts }: FollowGraph,
  account: number,
  random: Seeded.Seeded
): number | undefined => {
  const count = starts[account + 1]! - starts[account]!
  return count === 0 ? undefined : followees[starts[account]! + random.int(count)]
}

export const pictureOf = ({ id }: { readonly id: bigint }): string =>
  JSON.stringify([{
    id: String(id),
    stem: id.toString(16).padStart(32, "0"),
    extension: "jpg",
    original: { width: 1_920, height: 1_280 },
    small: { width: 600, height: 400 },
    blurhash: "U7E{kNt700Rj00ay~qj[00WB?bof~qofM{WB",
    description: "A rook on a fence post, with a field behind it",
    focus: null
  }])

const insert = Effect.fnUntraced(function*(rows: ReadonlyArray<Row>) {
  const sql = yield* SqlClient.SqlClient
  const targets = (kind: Row["kind"], field: "id" | "author") =>
    int8s(rows.map((row) => row.kind === kind ? row.target![field] : null))
  const likes = rows.flatMap(({ id, likers }) => likers.map((account) => ({ account, id })))
  yield* sql`
    WITH input AS MATERIALIZED (
      SELECT * FROM unnest(${int8s(rows.map((row) => row.id))}, ${int8s(rows.map((row) => row.author))},
        ${int4s(rows.map((row) => row.authorNo))}, ${texts(rows.map((row) => row.kind === "repost" ? "" : row.text))},
        ${targets("reply", "id")}, ${targets("reply", "author")}, ${targets("repost", "id")},
        ${texts(rows.map((row) => row.kind === "picture" ? pictureOf(row) : null))},
        ${bools(rows.map((row) => row.kind === "poll"))}, ${int4s(rows.map((row) => row.likers.length))})
      AS i (id, author, no, text, reply_to, reply_to_author, repost_of, media, polled, likes)
    ), posted AS (
      INSERT INTO posts (id, author, author_no, visibility, text, reply_to, conversation, reply_to_author, repost_of, media)
      SELECT id, author, no, 0, text, reply_to, reply_to, reply_to_author, repost_of, media::jsonb FROM input
    ), reposted AS (
      INSERT INTO reposts (account, post_id, wrapper) SELECT author, repost_of, id FROM input WHERE repost_of IS NOT NULL
    ), polled AS (
      INSERT INTO polls (post_id, author, options, multiple, hide_totals, expires_at, votes)
      SELECT id, author, '{yes,no}', false, false, now() + interval '30 days', '{0,0}' FROM input WHERE polled
    ), liked AS (
      INSERT INTO likes (account, post_id)
      SELECT * FROM unnest(${int8s(likes.map((like) => like.account))}, ${int8s(likes.map((like) => like.id))})
    ), counted AS (
      INSERT INTO post_counts AS c (post_id, likes, reposts, replies, polled)
      SELECT id, sum(likes), sum(reposts), sum(replies), bool_or(polled) FROM (
        SELECT id, likes, 0 AS reposts, 0 AS replies, polled FROM input WHERE likes > 0 OR polled
        UNION ALL SELECT repost_of, 0, 1, 0, false FROM input WHERE repost_of IS NOT NULL
        UNION ALL SELECT reply_to, 0, 0, 1, false FROM input WHERE reply_to IS NOT NULL
      ) changes GROUP BY id
      ON CONFLICT (post_id) DO UPDATE SET reposts = c.reposts + excluded.reposts, replies = c.replies + excluded.replies
    )
    UPDATE authors a SET statuses = statuses + made.posts, last_status_at = now() - interval '1 hour'
    FROM (SELECT author, count(*) AS posts FROM input GROUP BY author) made WHERE a.account = made.author`
})

/** People repost and answer the newest post of somebody whom they follow. */
export const realisticPosts = (graph: FollowGraph, seed: number): OldPosts => {
  const random = Seeded.make(seed)
  const followers = reversed(graph)
  /** Each account's newest post that is neither a repost nor a reply, and who has reposted it. */
  const newest = new Map<number, { readonly post: ImportPost; readonly reposters: Set<number> }>()

  const likersOf = (author: number, ids: BigInt64Array): Array<bigint> => {
    const likers = new Set<bigint>()
    for (let chance = likedShare; random.chance(chance); chance = anotherLike) {
      const follower = neighbourOf(followers, author, random)
      if (follower !== undefined) likers.add(ids[follower]!)
    }
    return [...likers]
  }
  const rowOf = (post: ImportPost, author: number, ids: BigInt64Array): Row => {
    const kind = random.weighted(shares)
    if (kind !== "repost" && kind !== "reply") {
      newest.set(author, { post, reposters: new Set() })
      return { ...post, kind, target: undefined, likers: likersOf(author, ids) }
    }
    const isThread = kind === "reply" && random.chance(threadShare)
    const target = newest.get(isThread ? author : neighbourOf(graph, author, random) ?? author)
    if (target === undefined || target.reposters.has(author)) return rowOf(post, author, ids)
    if (kind === "repost") target.reposters.add(author)
    return { ...post, kind, target: target.post, likers: kind === "repost" ? [] : likersOf(author, ids) }
  }
  return (posts, authors, { ids }) => insert(posts.map((post, i) => rowOf(post, authors[i]!, ids)))
}
