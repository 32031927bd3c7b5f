/** Sends cache invalidations to the fronts. A failed send is only logged, since all caches then expire early. */
import * as Barrier from "@rookery/bus/Barrier"
import type { Bus } from "@rookery/bus/Bus"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import { isVisibleToAnyone, parentsOf, type Post } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import * as BusMessages from "@rookery/protocol/BusMessages"
import { Effect } from "effect"

/**
 * The messages are plain JSON, and their types are checked already. Encoding with their schemas would take several
 * times as long.
 */
const encode = (message: BusMessages.Invalidation | BusMessages.PublicTimelineEvent): Uint8Array =>
  Buffer.from(JSON.stringify(message))

export const send = (bus: Bus["Service"], message: BusMessages.Invalidation): Effect.Effect<void> =>
  Effect.suspend(() => bus.publish(BusMessages.invalidationSubject, encode(message))).pipe(
    Effect.catch((error) => Effect.logWarning("a cache invalidation could not be sent", error))
  )

/** Ends when the bus has the message, so that the response to a write cannot overtake it. */
const sendConfirmed = (bus: Bus["Service"], message: BusMessages.Invalidation): Effect.Effect<void> =>
  Effect.andThen(send(bus, message), Effect.asVoid(Barrier.shared(bus)))

export const postsChanged = (bus: Bus["Service"], ids: ReadonlyArray<PostId>): Effect.Effect<void> =>
  send(bus, { _tag: "PostChanged", postIds: ids.map(String), by: [] })

/** Announces new totals after likes from other datacenters, so that caches can keep the posts. */
export const likesRose = (
  bus: Bus["Service"],
  posts: ReadonlyArray<Pick<Post, "id" | "likes">>,
  since: number
): Effect.Effect<void> =>
  send(bus, {
    _tag: "PostChanged",
    postIds: posts.map(({ id }) => String(id)),
    by: [],
    likes: { since, counts: posts.map(({ likes }) => likes) }
  })

/**
 * Announces that the accounts `by` have changed their likes, reposts or votes of these posts. Ends when the bus has the
 * message, so that the response to those accounts cannot overtake it. With `likes`, fronts can keep their copies.
 */
export type Interacted = (
  ids: ReadonlyArray<PostId>,
  by: ReadonlyArray<AccountId>,
  likes?: (typeof BusMessages.PostChanged.Type)["likes"]
) => Effect.Effect<void>

export const makeInteracted = (bus: Bus["Service"]): Interacted => (ids, by, likes) =>
  sendConfirmed(bus, { _tag: "PostChanged", postIds: ids.map(String), by: by.map(String), ...likes && { likes } })

/** Announces an edit or a deletion. `parents` are posts whose counters changed with it. */
export const postEvent = (
  bus: Bus["Service"],
  kind: "edit" | "delete",
  { author, id }: NewPost,
  parents: ReadonlyArray<PostId> = []
): Effect.Effect<void> =>
  send(bus, {
    _tag: "PostChanged",
    postIds: [id, ...parents].map(String),
    // It may have been a repost.
    by: parents.length === 0 ? [] : [String(author)],
    event: { kind, accountId: String(author) }
  })

export type NewPost = Pick<Post, "id" | "author"> & Partial<Pick<Post, "replyTo" | "visibility">> & {
  /** The first post of its thread. */
  readonly conversation?: PostId | null
}

const isReply = ({ replyTo = null }: NewPost): boolean => replyTo !== null

const postedMessage = (posts: ReadonlyArray<NewPost>): BusMessages.Invalidation => ({
  _tag: "AuthorsPosted",
  accountIds: posts.map(({ author }) => String(author)),
  postIds: posts.map(({ id }) => String(id)),
  ...posts.every(({ visibility }) => visibility !== undefined) &&
    { areOpen: posts.map(({ visibility }) => isVisibleToAnyone(visibility!)) },
  ...posts.some(isReply) &&
    { threadPosts: posts.map((post) => isReply(post) ? String(post.conversation ?? post.id) : null) }
})

export const authorsPosted = (bus: Bus["Service"], posts: ReadonlyArray<NewPost>): Effect.Effect<void> =>
  send(bus, postedMessage(posts))

export const imported = (bus: Bus["Service"]): Effect.Effect<void> => send(bus, { _tag: "Imported" })

/** The invalidations that follow writes of posts. */
export interface PostInvalidations {
  /** Tells the fronts that these posts changed. */
  readonly postsChanged: (ids: ReadonlyArray<PostId>) => Effect.Effect<void>
  readonly interacted: Interacted
  /** Tells the fronts about an edit or a deletion, and that the counters of `parents` changed with it. */
  readonly postEvent: (kind: "edit" | "delete", post: NewPost, parents?: ReadonlyArray<PostId>) => Effect.Effect<void>
  /** Tells the fronts about new posts. Ends when the bus has this message and all earlier ones. */
  readonly authorsPosted: (posts: ReadonlyArray<NewPost>) => Effect.Effect<void>
  /** Tells the fronts that a bulk import may have changed anything. */
  readonly imported: Effect.Effect<void>
}

export const make = (bus: Bus["Service"]): PostInvalidations => ({
  postsChanged: (ids) => postsChanged(bus, ids),
  interacted: makeInteracted(bus),
  postEvent: (kind, post, parents) => postEvent(bus, kind, post, parents),
  authorsPosted: (posts) => sendConfirmed(bus, postedMessage(posts)),
  imported: imported(bus)
})

/** Announces that the counters of the posts that these repost or reply to have changed. */
export const parentsChanged = (
  to: PostInvalidations,
  posts: ReadonlyArray<Pick<Post, "author" | "replyTo" | "repostOf">>
): Effect.Effect<void> => {
  const parents = [...new Set(posts.flatMap(parentsOf))]
  if (parents.length === 0) return Effect.void
  const reposters = posts.filter((post) => post.repostOf !== null).map((post) => post.author)
  return reposters.length === 0 ? to.postsChanged(parents) : to.interacted(parents, reposters)
}

/** For a request that was repeated after its commit. The response must not overtake the invalidation (I6). */
export const repeated = (to: PostInvalidations, posts: ReadonlyArray<Post>): Effect.Effect<void> => {
  const replies = posts.filter((post) => post.replyTo !== null)
  const others = posts.filter((post) => post.replyTo === null)
  const parents = [...new Set(replies.flatMap(parentsOf))]
  return Effect.andThen(parentsChanged(to, others), parents.length === 0 ? Effect.void : to.interacted(parents, []))
}

export const published = (to: PostInvalidations, posts: ReadonlyArray<Post>): Effect.Effect<void> =>
  Effect.andThen(parentsChanged(to, posts), to.authorsPosted(posts))

export const accountsChanged = (bus: Bus["Service"], accounts: ReadonlyArray<AccountId>): Effect.Effect<void> =>
  send(bus, { _tag: "AccountChanged", accountIds: accounts.map(String) })

export const relationsChanged = (bus: Bus["Service"], accounts: ReadonlyArray<AccountId>): Effect.Effect<void> =>
  sendConfirmed(bus, { _tag: "RelationChanged", accountIds: accounts.map(String) })

/** Sends a live event to the streams of public and hashtag timelines, or of the people in a direct conversation. */
export const sendStreamEvent = (bus: Bus["Service"], event: BusMessages.PublicTimelineEvent): Effect.Effect<void> =>
  Effect.suspend(() => bus.publish(BusMessages.publicTimelineSubject, encode(event))).pipe(
    Effect.catch((error) => Effect.logWarning("a live event for streams could not be sent", error))
  )

/**
 * Sends the live event for a post. Does nothing if no public timeline, hashtag timeline or conversation has the post.
 */
export const sendPostEvent = (
  bus: Bus["Service"],
  kind: BusMessages.PublicTimelineEvent["kind"],
  post: Post,
  sourceNo: number = post.authorNo
): Effect.Effect<void> => {
  const timelines = PublicTimelines.forPost(post)
  const people = Audience.isMessage(Audience.of(post))
    ? [post.author, ...post.mentions.map((mention) => mention.id)].map(String)
    : []
  return timelines.length === 0 && people.length === 0
    ? Effect.void
    : sendStreamEvent(bus, { kind, postId: String(post.id), authorNo: sourceNo, topics: timelines, people })
}
