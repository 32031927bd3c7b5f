/** Earlier versions of remote posts. The owner is asked when somebody opens the history. */
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type { Post } from "@rookery/domain/posts/Post"
import { type ApiError, notFound, unavailable } from "@rookery/front/http/Errors"
import type { PostEdit } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as PostHistoryCodec from "../messages/PostHistoryCodec.ts"
import { names } from "../messages/requests/ReplicationRequests.ts"
import * as Topology from "../Topology.ts"

const kind = { name: names.history, readsFrom: "runners" } as const

/** Suggested wait before a retry, in seconds. By then the link or the owner may be back. */
const retrySeconds = 5

const unreachable = unavailable(
  "The datacenter that has the earlier versions of this post cannot be reached: try again later",
  retrySeconds
)

/** Asks the owner for the versions. An empty answer means that the post was deleted after it was read here. */
const ask = (
  topology: Topology.Topology,
  owner: number,
  { id }: Post
): Effect.Effect<ReadonlyArray<PostEdit>, ApiError> =>
  DatacenterCalls.send(topology, owner, kind, PostHistoryCodec.encodeRequest(id)).pipe(
    Effect.flatMap((bytes) => Effect.try({ try: () => PostHistoryCodec.decodeAnswer(bytes), catch: (error) => error })),
    Effect.tapError((error) => Effect.logDebug("the history of a remote post is unavailable", error)),
    Effect.mapError(() => unreachable),
    Effect.flatMap((versions) => versions.length > 0 ? Effect.succeed(versions) : Effect.fail(notFound()))
  )

/** The viewer's access was judged for the version that has arrived here. A later edit may have followed a block. */
const upTo = (
  post: Post,
  editedAt: number,
  versions: ReadonlyArray<PostEdit>
): Effect.Effect<ReadonlyArray<PostEdit>, ApiError> => {
  const count = versions.findLastIndex(({ at }) => at <= editedAt) + 1
  if (count === versions.length || Audience.isOpen(Audience.of(post))) return Effect.succeed(versions)
  return count === 0 ? Effect.fail(unreachable) : Effect.succeed(versions.slice(0, count))
}

/**
 * Returns all versions, oldest first; the last is the current text. Undefined for local posts. Fails with 503 if the
 * owner is unreachable.
 */
export const of = (
  topology: Topology.Topology,
  post: Post
): Effect.Effect<ReadonlyArray<PostEdit>, ApiError> | undefined => {
  const owner = Topology.remoteOwnerOf(topology, post.id)
  if (owner === undefined) return undefined
  const { editedAt, id, media, parts, poll, sensitive, spoiler, text } = post
  return editedAt === null
    ? Effect.succeed([
      PartsBlob.attach(
        { text, spoiler, sensitive, media, poll: poll?.options ?? null, at: Parts.createdAt(id, parts) },
        parts
      )
    ])
    : Effect.flatMap(ask(topology, owner, post), (versions) => upTo(post, editedAt, versions))
}
