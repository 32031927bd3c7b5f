/**
 * Questions about recent engagement, for the "For you" timeline. The entity id is that of a timeline shard
 * (ShardDirectory.ts). People are local numbers. Lists of people are 32-bit words, and lists of posts 64-bit ids.
 */
import type { Engaged } from "@rookery/domain/forYou/Score"
import { LocalNo } from "@rookery/domain/ids/Ids"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { Unavailable } from "./Errors.ts"

const Bytes = Schema.Uint8Array

/** The `related` signal of each post, as 32-bit floats. */
const related = Schema.optionalKey(Bytes)

/** Goes to the reader's shard, which asks all other runners. Null while that runner is loading its engagement. */
export const Recommend = Rpc.make("Recommend", {
  payload: {
    reader: LocalNo,
    /** Followees whose engagement must not count. */
    ignored: Bytes,
    /** The reader's latest likes, newest first. */
    liked: Bytes,
    /** Posts from other sources, whose engagement the front wants to know. */
    offered: Bytes,
    excluded: Bytes
  },
  /** `own` has the posts that the reader engaged with last. */
  success: Schema.NullOr(Schema.Struct({ posts: Bytes, related, own: Bytes })),
  error: Unavailable
})
export type RecommendRequest = typeof Recommend.payloadSchema.Type
export type Recommended = typeof Recommend.successSchema.Type

/** Searches the engagement of all shards of one runner (graph/forYou/Candidates.ts). Null while it is loading. */
export const Search = Rpc.make("Search", {
  payload: { reader: LocalNo, followees: Bytes, seeds: Bytes, offered: Bytes, excluded: Bytes },
  success: Schema.NullOr(Schema.Struct({ runner: Schema.Number, posts: Bytes, related, similarity: Schema.Number }))
})

/** Returns the shards of the runner. */
export const Shards = Rpc.make("Shards", { success: Schema.Array(Schema.Int) })

export const Recommendations = Entity.make("Recommendations", [Recommend, Search, Shards])
  .annotate(ClusterSchema.ClientTracingEnabled, false)

export const encodeIds = (ids: ReadonlyArray<bigint>): Uint8Array => new Uint8Array(BigUint64Array.from(ids).buffer)

/** The copy aligns the bytes. */
export const decodeIds = (bytes: Uint8Array): Array<bigint> =>
  Array.from(new BigUint64Array(new Uint8Array(bytes).buffer))

const postBytes = 32

export const encodePosts = (posts: ReadonlyArray<Engaged>): Uint8Array => {
  const view = new DataView(new ArrayBuffer(posts.length * postBytes))
  posts.forEach((post, i) => {
    const at = i * postBytes
    view.setBigUint64(at, post.id)
    view.setFloat32(at + 8, post.followees)
    view.setFloat32(at + 12, post.similar)
    view.setFloat32(at + 16, post.popular)
    view.setUint32(at + 20, post.count)
    view.setUint32(at + 24, post.followee)
    view.setUint32(at + 28, post.kind)
  })
  return new Uint8Array(view.buffer)
}

export const encodeRelated = (posts: ReadonlyArray<Engaged>): Uint8Array =>
  new Uint8Array(new Float32Array(posts.map((post) => post.related ?? 0)).buffer)

export const decodePosts = (bytes: Uint8Array, relatedBytes?: Uint8Array): Array<Engaged> => {
  const values = new Float32Array(new Uint8Array(relatedBytes ?? []).buffer)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  return Array.from({ length: bytes.byteLength / postBytes }, (_, i) => {
    const at = i * postBytes
    return {
      id: view.getBigUint64(at),
      followees: view.getFloat32(at + 8),
      similar: view.getFloat32(at + 12),
      related: values[i] ?? 0,
      popular: view.getFloat32(at + 16),
      count: view.getUint32(at + 20),
      followee: view.getUint32(at + 24),
      kind: view.getUint32(at + 28)
    }
  })
}
