/**
 * What changes of posts invalidate. This front drops its copies before it answers, so that people see their own writes.
 * If the write went through an actor, the actor tells the other fronts.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import type { MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import type { ListCache } from "../lists/ListCache.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"
import type { AuthorPages } from "../timelines/AuthorPages.ts"

export interface Needs extends Pick<Deps, "hydration"> {
  readonly interactions: Pick<Deps["interactions"], "addLike" | "barrier" | "clear" | "drop" | "dropUnlessLiked">
}

/** A reply, repost or quote also changes the counters of the post that it refers to. */
const dropAround = ({ hydration, interactions }: Needs, post: Post): void => {
  hydration.dropPost(post.id)
  if (post.replyTo !== null) hydration.dropPost(post.replyTo)
  if (post.repostOf !== null) {
    hydration.dropPost(post.repostOf)
    interactions.drop(post.author)
  }
  const quoted = Quotes.quotedBy(post)
  if (quoted !== null) hydration.dropPost(quoted)
}

export const published = (
  deps: Needs & { readonly authorPages: AuthorPages; readonly listCache: ListCache },
  post: Post
): void => {
  dropAround(deps, post)
  deps.authorPages.drop(post.author)
  const group = Groups.of(post)
  if (group !== null) deps.authorPages.drop(group)
  deps.listCache.posted(group ?? post.author, post.id)
  deps.hydration.published(post)
}

export const edited = (deps: Pick<Needs, "hydration">, id: PostId): void => deps.hydration.dropPost(id)

/**
 * The counters of a remote post are those that its owner last told, plus the changes here since. So they are read before
 * a reply or a quote is deleted: right afterwards, the owner would still count it.
 */
export const beforeRemoval = (
  { hydration }: Pick<Needs, "hydration">,
  id: PostId
): Effect.Effect<unknown, StoreError> =>
  Effect.flatMap(hydration.posts([id]), ([item]) => {
    const post = item?.rendered.post
    return hydration.posts(
      post === undefined ? [] : [post.replyTo, Quotes.quotedBy(post)].filter((one) => one !== null)
    )
  })

export const removed = (deps: Needs, post: Post): void => {
  dropAround(deps, post)
  deps.hydration.dropAccountNo(post.authorNo)
}

/** Every front stops serving these attachments of a deleted post. */
export const mediaRemoved = (
  deps: Pick<Deps, "bus">,
  id: PostId,
  media: ReadonlyArray<MediaId>
): Effect.Effect<void> =>
  Invalidations.announce(deps, { _tag: "PostChanged", postIds: [String(id)], by: [], mediaIds: media.map(String) })

/** The actor's message has usually updated both caches by now. `post` is the actor's answer. */
export const liked = (deps: Needs, me: Account, post: Post): void => {
  deps.hydration.dropPostUnlessEqual(post)
  deps.interactions.dropUnlessLiked(me.id, post.id)
}

/** A like got an emoji, or another one. */
export const reacted = (deps: Needs, me: Account): void => deps.interactions.drop(me.id)

/** A like was taken back, or a vote was cast. */
export const interacted = (deps: Needs, me: Account, id: PostId): void => {
  deps.hydration.dropPost(id)
  deps.interactions.drop(me.id)
}

/** `repost` is undefined if it was gone already. The cache may not know that yet. */
export const repostUndone = (deps: Needs, me: Account, original: PostId, repost: PostId | undefined): void => {
  if (repost !== undefined) deps.hydration.dropPost(repost)
  interacted(deps, me, original)
  deps.hydration.dropAccountNo(me.no)
}

/** There was no repost to take back. An earlier request may have deleted it, and failed before its invalidation. */
export const repostMissing = (
  deps: Pick<Deps, "bus">,
  me: Account,
  original: PostId
): Effect.Effect<void> =>
  Invalidations.announce(deps, { _tag: "PostChanged", postIds: [String(original)], by: [String(me.id)] })

/** A bookmark or pin was set or taken back. The cached rendering says whether the post has any interactions. */
export const saved = (deps: Needs & Pick<Deps, "bus">, me: Account, id: PostId): Effect.Effect<void> =>
  Effect.gen(function*() {
    interacted(deps, me, id)
    yield* Invalidations.announce(deps, { _tag: "PostChanged", postIds: [String(id)], by: [String(me.id)] })
  })

/** A conversation was muted or unmuted. The viewer context says whether a person mutes any. */
export const conversationMuted = (deps: Pick<Deps, "blocksAndMutes" | "bus">, me: Account): Effect.Effect<void> =>
  RelationChanges.viewerContext(deps, me)

export const listener = ({ hydration, interactions }: Needs): Invalidations.Listener => ({
  // An import may have added replies and likes.
  Imported: () => {
    hydration.revalidatePosts()
    interactions.clear()
  },
  // A block or a suspension withholds the emoji of their likes, and a move brings their bookmarks.
  AccountChanged: ({ accountIds }) => accountIds.forEach((id) => interactions.drop(BigInt(id))),
  PostChanged: ({ by, likes, postIds }) => {
    postIds.forEach((id, i) => {
      const count = likes?.counts[i] ?? null
      if (count === null) hydration.dropPost(BigInt(id))
      else hydration.likesRose(BigInt(id), count, likes!.since)
    })
    if (by === undefined) interactions.clear()
    by?.forEach((account, i) => {
      const post = likes?.liked?.[i] ?? null
      if (post === null) interactions.drop(BigInt(account))
      else interactions.addLike(BigInt(account), BigInt(post), likes!.since)
    })
  },
  clear: () => {
    hydration.clear()
    interactions.clear()
  }
})
