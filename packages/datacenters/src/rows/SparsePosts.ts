/**
 * Loads remote posts in a sparse datacenter, with or without a row. A tombstone here always wins, so neither a late
 * answer nor a remembered state brings a deleted post back.
 */
import type { LocalNo, PostId } from "@rookery/domain/internal/ids/Ids"
import { type Post, visibilities } from "@rookery/domain/internal/posts/Post"
import * as Reactions from "@rookery/domain/internal/reactions/Reactions"
import { unavailable } from "@rookery/front/internal/http/Errors"
import type { Owners } from "@rookery/front/internal/read/Owners"
import { int8s, operation } from "@rookery/store/internal/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ownerOf } from "../Datacenters.ts"
import type { ReplicatedPoll } from "../messages/ReplicatedChange.ts"
import { encodeChanges } from "../messages/requests/ReplicationRequests.ts"
import type { Completing, PostContents } from "../posts/PostContents.ts"
import { fetcherIdOf, RemoteContentFetcher } from "../posts/RemoteContentFetcher.ts"
import { type Linked, nameOf } from "../Topology.ts"
import * as PostStates from "./PostStates.ts"
import { isAsked } from "./Retention.ts"
import type { RetentionWatch } from "./RetentionWatch.ts"

export interface SparsePosts extends PostContents, Pick<Owners, "keep"> {}

/** What this database knows of a post, also if it has no row. */
interface Local extends PostStates.Wanted {
  readonly isDeleted: boolean
  readonly bookmarks: number
  /** Whether somebody here has liked the post. */
  readonly isLiked: boolean
  /** The emoji with which people here have. */
  readonly ownEmoji: ReadonlyArray<string> | null
  readonly isQuoteRevoked: boolean
}

interface LocalRow extends Omit<Local, "reactions"> {
  readonly reactions: Reactions.Stored
}

const toLocal = ({ reactions, ...row }: LocalRow): Local => ({ ...row, ...Reactions.fieldOf(reactions) })

const keepMillis = 5_000

const localOf = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>) =>
  operation(
    "SparsePosts.local",
    Effect.map(
      sql<LocalRow>`
      SELECT i.id, coalesce(p.version, 0) AS version, p.deleted_at IS NOT NULL AS "isDeleted",
        coalesce(c.likes, 0) AS likes, coalesce(c.reposts, 0) AS reposts, coalesce(c.replies, 0) AS replies,
        coalesce(c.bookmarks + c.private_reposts, 0) AS bookmarks,
        coalesce((SELECT quotes FROM quote_counts WHERE post_id = i.id), 0) AS quotes,
        coalesce(c.likes, 0) > 0 AND EXISTS (SELECT FROM likes l WHERE l.post_id = i.id OFFSET 0) AS "isLiked",
        c.reactions, (SELECT json_agg(name) FROM jsonb_object_keys(c.reactions) name WHERE EXISTS (
          SELECT FROM likes l WHERE l.post_id = i.id AND l.emoji = name OFFSET 0)) AS "ownEmoji",
        coalesce((SELECT revoked FROM quotes WHERE post_id = i.id), false) AS "isQuoteRevoked"
      FROM unnest(${int8s(ids)}) AS i (id)
      LEFT JOIN LATERAL (SELECT version, deleted_at FROM posts WHERE id = i.id LIMIT 1) p ON true
      LEFT JOIN LATERAL (SELECT * FROM post_counts WHERE post_id = i.id LIMIT 1) c ON true`,
      (rows) => rows.map(toLocal)
    )
  )

const numbersOf = (sql: SqlClient.SqlClient, states: ReadonlyArray<PostStates.State>) =>
  operation(
    "SparsePosts.authors",
    Effect.map(
      sql<{ account: bigint; no: LocalNo }>`
        SELECT account, no FROM authors WHERE account = ANY(${int8s(states.map(({ announced }) => announced.author))})`,
      (rows) => new Map(rows.map(({ account, no }) => [account, no]))
    )
  )

const pollOf = ({ expiresAt, hideTotals, multiple, options, voters, votes }: ReplicatedPoll) =>
  options.length === 0 ? {} : { poll: { options, multiple, hideTotals, expiresAt, votes, voters } }

/** Returns the post as a row without content would give it. */
const postOf = ({ announced, poll }: PostStates.State, local: Local, authorNo: LocalNo): Post => ({
  id: announced.id,
  author: announced.author,
  authorNo,
  text: "",
  spoiler: "",
  sensitive: announced.sensitive,
  visibility: visibilities[announced.visibility]!,
  language: null,
  replyTo: announced.replyTo,
  replyToAuthor: announced.replyToAuthor,
  repostOf: announced.repostOf,
  editedAt: announced.editedAt === 0 ? null : announced.editedAt,
  version: announced.version,
  ...PostStates.countsOf(local),
  bookmarks: local.bookmarks,
  pinned: false,
  mentions: announced.mentions.map((id) => ({ id, username: "" })),
  media: [],
  app: null,
  absent: true,
  ...(local.isQuoteRevoked ? { isQuoteRevoked: true } : {}),
  ...(poll === undefined ? {} : pollOf(poll))
})

/**
 * The totals may lack a like, a reaction or a repost of somebody here, and viewer state is read only for posts with counters above 0.
 * `bookmarks` serves just that test.
 */
const shown = (post: Post, state: PostStates.State, local: Local): Post => {
  const counted = PostStates.withTotals(post, state)
  const lacking = (local.ownEmoji ?? []).filter((name) => Reactions.countOf(counted.reactions, name) === 0)
  const reactions = Reactions.sum([...counted.reactions ?? [], ...lacking.map((name) => [name, 1] as const)])
  return {
    ...counted,
    likes: Math.max(counted.likes, Number(local.isLiked)),
    ...reactions && { reactions },
    bookmarks: post.bookmarks + post.reposts
  }
}

export const make = Effect.fnUntraced(function*(
  topology: Linked,
  retention: RetentionWatch,
  states: PostStates.PostStates,
  contents: PostContents & Completing
) {
  const sql = yield* SqlClient.SqlClient
  const fetcher = yield* RemoteContentFetcher.client
  const mayLackRow = (id: PostId): boolean => isAsked(topology.datacenters, retention.last(), id)

  /** Returns the posts that their states describe, with contents. Those of unknown authors must wait for the profile. */
  const fromStates = Effect.fnUntraced(function*(all: ReadonlyArray<readonly [PostStates.State, Local]>) {
    if (all.length === 0) return { posts: [], later: [] }
    const numbers = yield* numbersOf(sql, all.map(([state]) => state))
    const known = all.filter(([{ announced }]) => numbers.has(announced.author))
    const { later, posts } = yield* contents.complete(
      known.map(([state, local]) => postOf(state, local, numbers.get(state.announced.author)!))
    )
    return { posts, later: [...later, ...all.filter((one) => !known.includes(one)).map(([, { id }]) => id)] }
  })

  const byIds: PostContents["byIds"] = Effect.fnUntraced(function*(ids) {
    const live = (yield* localOf(sql, ids.filter(mayLackRow))).filter(({ isDeleted }) => !isDeleted)
    const stored = [
      ...ids.filter((id) => !mayLackRow(id)),
      ...live.flatMap(({ id, version }) => version > 0 ? [id] : [])
    ]
    const [rows, told] = yield* Effect.all([contents.byIds(stored), states.of(live)], { concurrency: 2 })
    const locals = new Map(live.map((local) => [local.id, local]))
    const newer = live.flatMap((local) => {
      const state = told.get(local.id)
      return typeof state === "object" && state.announced.version > local.version ? [[state, local] as const] : []
    })
    const fetched = yield* fromStates(newer)
    const replaced = new Set(fetched.posts.map(({ id }) => id))
    const posts = [...rows.posts.filter(({ id }) => !replaced.has(id)), ...fetched.posts].flatMap((post) => {
      const state = told.get(post.id)
      return state === "gone" ? [] : [state === undefined ? post : shown(post, state, locals.get(post.id)!)]
    })
    const available = new Set<bigint>(posts.map(({ id }) => id))
    const unanswered = live.flatMap(({ id, version }) => version === 0 && !told.has(id) ? [id] : [])
    const later = [...rows.later, ...fetched.later, ...unanswered]
    return { posts, later: later.filter((id) => !available.has(id) && told.get(id as PostId) !== "gone") }
  })

  const keep: SparsePosts["keep"] = (id) =>
    Effect.suspend(() => {
      const state = states.last(id)
      if (state === undefined || (state.hasRow && id >= retention.last().rowsFrom)) return Effect.void
      const owner = ownerOf(topology.datacenters, id)!
      const changes = encodeChanges(nameOf(topology, owner), [
        state.announced,
        ...state.poll === undefined ? [] : [state.poll]
      ])
      return fetcher(fetcherIdOf(owner, id)).Keep({ id, changes }).pipe(
        Effect.timeout(keepMillis),
        Effect.tapError((error) => Effect.logDebug("a remote post could not be stored", error)),
        Effect.mapBoth({ onFailure: () => unavailable(), onSuccess: () => void (state.hasRow = true) })
      )
    })

  const sparse: SparsePosts = {
    byIds,
    keep,
    fill: (post) => Effect.map(contents.fill(post), states.afterWrite)
  }
  return sparse
})
