/**
 * Messages of the RemoteContentFetcher actor, which fetches the content of remote posts for all processes of this
 * datacenter. If many processes need a post at the same time, the owner gets only one request. The entity id is the
 * number of the owning datacenter, `-`, and a part number. Each part handles some of the posts.
 */
import { PostId } from "@rookery/domain/ids/Ids"
import { Unavailable } from "@rookery/protocol/Errors"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"

/**
 * Actors for each owner. This is enough to spread the work over runners, and few enough that requests share messages.
 */
const partsMax = 16

export const fetcherIdOf = (owner: number, post: PostId): string =>
  `${owner}-${Number((post ^ (post >> 22n)) % BigInt(partsMax))}`

/**
 * Fetches contents. PostContentCodec.ts describes `wants` and the answer. If the owner does not answer in time, the
 * actor returns all posts as `later`.
 */
export const Fetch = Rpc.make("Fetch", {
  payload: { wants: Schema.Uint8Array },
  success: Schema.Uint8Array,
  error: Unavailable
})

/**
 * Stores a row for a remote post before a write such as a like or reply. `changes` has the post's announcement and poll
 * (`encodeChanges`), so the message works while the owner is unavailable. A deleted post gets no row.
 */
export const Keep = Rpc.make("Keep", { payload: { id: PostId, changes: Schema.Uint8Array }, error: Unavailable })

export const RemoteContentFetcher = Entity.make("RemoteContentFetcher", [Fetch, Keep]).annotate(
  ClusterSchema.ClientTracingEnabled,
  false
)
