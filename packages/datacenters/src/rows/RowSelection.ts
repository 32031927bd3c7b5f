/**
 * Decides which announced posts get a row in a sparse datacenter. The receiver decides, in the transaction that applies
 * the announcement. A follow that commits later queues a backfill, whose request then finds the post at its owner.
 */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import { storable, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { type Datacenters, isOwn } from "../Datacenters.ts"
import { audienceOf, type ReplicatedPost, sourceOf } from "../messages/ReplicatedChange.ts"
import type { ChangeSet } from "../postgres/ChangeSet.ts"
import type { Sources } from "../postgres/Sources.ts"
import * as ExpiredPosts from "./ExpiredPosts.ts"
import * as Retention from "./Retention.ts"

/**
 * What becomes of a post without a row. `deliver`: a row, with fan-out, notifications and live events. `store`: only a
 * row. `skip`: no row.
 */
export type Treatment = "deliver" | "store" | "skip"

export interface RowSelection {
  readonly of: (post: ReplicatedPost) => Treatment
  /** The hashtags of a post that get rows. */
  readonly tagsOf: (post: ReplicatedPost) => ReadonlyArray<string>
  /** Whether a post without a row may have had one, and so may be in a home timeline here. */
  readonly mayHaveExpired: (post: Pick<ReplicatedPost, "id" | "author" | "group">) => boolean
  readonly isSparse: boolean
}

export const everything: RowSelection = {
  of: () => "deliver",
  tagsOf: ({ tags }) => tags,
  mayHaveExpired: () => false,
  isSparse: false
}

/** Why the changes are being applied. */
export interface Arrival {
  /** Whether this datacenter requested the changes from the owner. */
  readonly confirmed: boolean
  /** Posts that somebody here is about to act on. */
  readonly wanted: ReadonlyArray<PostId>
}

const publicTagsOf = (post: ReplicatedPost): ReadonlyArray<string> =>
  Audience.isPublic(audienceOf(post)) ? post.tags.map((tag) => storable(Feeds.storedKey(tag))) : []

/** Returns the followed hashtags, each with the id below which a waiting backfill covers its posts, or 0. */
const followedTags = (sql: SqlClient.SqlClient, { Post }: ChangeSet, { confirmed }: Arrival) => {
  const tags = [...new Set(Post.flatMap(publicTagsOf))]
  return tags.length === 0 ? Effect.succeed(new Map<string, bigint>()) : Effect.map(
    sql<{ tag: string; backfilledTo: bigint }>`
      SELECT t.tag,
        (SELECT coalesce(max(followed_at), 0) FROM backfills b WHERE ${confirmed} AND b.author IS NULL AND b.tag = t.tag) AS "backfilledTo"
      FROM unnest(${texts(tags)}) AS t (tag) WHERE EXISTS (SELECT FROM followed_tags f WHERE f.tag = t.tag OFFSET 0)`,
    (rows) => new Map(rows.map(({ backfilledTo, tag }) => [tag, backfilledTo]))
  )
}

/**
 * Whether a post needs a row for good: it mentions somebody here, or belongs to a thread, the reposts or the quotes of
 * a post that no other datacenter can be asked about, or to such a group. `Expiry.ts` keeps the same posts.
 */
const concernsUs = (datacenters: Datacenters, retention: Retention.Retention, post: ReplicatedPost): boolean =>
  post.mentions.some((id) => isOwn(datacenters, id)) ||
  (post.commentOn !== undefined &&
    [post.commentOn, ...post.groupMentions ?? []].some((id) => isOwn(datacenters, id))) ||
  [post.replyTo, post.repostOf, post.conversation, post.quoted ?? null, post.group ?? null].some((id) =>
    id !== null && !Retention.isAsked(datacenters, retention, id)
  )

/** Selects the rows for the changes of an owner in `askedOwners`. */
export const find = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  datacenters: Datacenters,
  retention: Retention.Retention,
  set: ChangeSet,
  sources: Sources,
  arrival: Arrival
): Effect.fn.Return<RowSelection, SqlError.SqlError> {
  const tags = yield* followedTags(sql, set, arrival)
  const tagsOf = (post: ReplicatedPost) => publicTagsOf(post).filter((tag) => tags.has(tag))
  // An announcement has the version at the time of sending, so a post may first arrive as an edit.
  const oldEdits = set.Post.filter(({ id, version }) => !arrival.confirmed && version > 1 && id < retention.rowsFrom)
  const unseen = yield* ExpiredPosts.neverArrived(
    sql,
    oldEdits.map((post) => ({ id: post.id, source: sourceOf(post) }))
  )

  const of = (post: ReplicatedPost): Treatment => {
    if (concernsUs(datacenters, retention, post)) return "deliver"
    const source = sources.get(sourceOf(post))
    const follows = [source?.isFollowed ? source.backfilledTo : [], tagsOf(post).map((tag) => tags.get(tag)!)].flat()
    // Home asks the owner for old posts. 0.11 does that only for authors who are older than the post.
    const isHistory = post.imported === true && sourceOf(post) < post.id
    // A new post is delivered however long its link was down.
    const isNew = !isHistory && ((!arrival.confirmed && post.version === 1) || unseen.has(post.id))
    if (follows.length === 0 || (post.id < retention.rowsFrom && !isNew)) {
      return arrival.wanted.includes(post.id) ? "store" : "skip"
    }
    return arrival.confirmed && follows.every((backfilledTo) => post.id < backfilledTo) ? "store" : "deliver"
  }

  return {
    of,
    // The owner of a group answers for its timeline, also by hashtag.
    tagsOf: (post) => post.group !== undefined && isOwn(datacenters, post.group) ? post.tags : tagsOf(post),
    mayHaveExpired: ({ author, group, id }) =>
      id < retention.rowsFrom && group === undefined && sources.get(author)?.isFollowed === true,
    isSparse: true
  }
})
