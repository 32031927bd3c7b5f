/**
 * Answers requests from other datacenters for the contents and edit histories of posts that this datacenter owns. The
 * asker may not even have the announcement of the post.
 */
import { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as OwnerAnswers from "../gossip/OwnerAnswers.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as PostHistoryCodec from "../messages/PostHistoryCodec.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import * as OwnPositions from "../restrictions/OwnPositions.ts"
import { nameOf } from "../Topology.ts"
import * as PostContent from "./PostContent.ts"

/**
 * Returns contents, and changes that the asker does not know. A post counts as missing if it was deleted, never
 * existed, or is a direct post to nobody in the asker's datacenter. The asker decides who there may see the returned
 * posts.
 */
const contents = (context: GossipContext, posts: PostStore["Service"], asker: number, data: Uint8Array) =>
  Effect.gen(function*() {
    const wants = yield* Effect.try({ try: () => PostContentCodec.decodeWants(data), catch: String })
    const changes = yield* context.gossip.postsOf(wants.map(({ id }) => id), asker)
    const live = changes.flatMap((change) => change._tag === "Post" ? [change.id] : [])
    const found = yield* posts.byIds(live.map((id) => PostId.make(id)))
    const known = new Map(wants.map(({ id, version }) => [id, version]))
    const newer = changes.filter((change) =>
      change._tag === "Tombstone" || change._tag === "Post" && change.version !== known.get(change.id)
    )
    // The asker judges a text by its announcement, so a post that was edited between the two reads must be asked for again.
    const announced = new Map(changes.flatMap((change) => change._tag === "Post" ? [[change.id, change.version]] : []))
    const { current = [], edited = [] } = Object.groupBy(
      found,
      (post) => post.version === announced.get(post.id) || Audience.isOpen(Audience.of(post)) ? "current" : "edited"
    )
    return PostContentCodec.encodeOwnerAnswer(
      nameOf(context, context.datacenters.own),
      newer,
      { contents: current.map(PostContent.ofPost), later: edited.map(({ id }) => id) },
      yield* OwnPositions.forChanges(context, newer)
    )
  })

/** Returns the edit history of a post. Empty for posts that count as missing. */
const history = (context: GossipContext, posts: PostStore["Service"], asker: number, data: Uint8Array) =>
  Effect.gen(function*() {
    const id = yield* Effect.try({ try: () => PostHistoryCodec.decodeRequest(data), catch: String })
    const [change] = yield* context.gossip.postsOf([id], asker)
    return PostHistoryCodec.encodeAnswer(change?._tag === "Post" ? yield* posts.history(id) : [])
  })

/** Answers requests until the scope closes. */
export const start = (context: GossipContext, posts: PostStore["Service"]) =>
  Effect.all([
    OwnerAnswers.answer(
      context,
      ReplicationRequests.names.content,
      (asker, data) => contents(context, posts, asker, data)
    ),
    OwnerAnswers.answer(
      context,
      ReplicationRequests.names.history,
      (asker, data) => history(context, posts, asker, data)
    )
  ], { discard: true })
