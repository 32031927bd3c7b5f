/**
 * Messages of the TimelineShard actor. It hosts the home timelines (windows) of all people on one cluster shard, and
 * never ends while the shard is here. `ShardDirectory` finds its entity id, which must hash to the shard.
 *
 * Frequent messages are binary: `DeliveryBatch`, `RunnerBatch`, `PageBatch` and `EventBatch`.
 */
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { ModeRow } from "./Author.ts"
import { Unavailable } from "./Errors.ts"

/**
 * Puts posts into the windows of any shards of the same runner, and then returns. Calls may be repeated or arrive out of
 * order. `batches` is a `RunnerBatch`, and `statuses` has the result for each shard. `runner` identifies the running process.
 */
export const DeliverToRunner = Rpc.make("DeliverToRunner", {
  payload: { batches: Schema.Uint8Array },
  success: Schema.Struct({ runner: Schema.Int, statuses: Schema.Uint8Array }),
  error: Unavailable
})

/** Reads pages of home timelines. Request and answer are a `PageBatch`. */
export const Read = Rpc.make("Read", {
  payload: { requests: Schema.Uint8Array },
  success: Schema.Uint8Array,
  error: Unavailable
})

/**
 * Reads pages from memory only. The people may be on any shard of the same runner; `shards` has the shard of each
 * request, as a 32-bit word. `runner` is a random number that identifies the running process.
 * It never waits, unless `load` is set. Then it first loads the missing windows.
 */
export const ReadMemory = Rpc.make("ReadMemory", {
  payload: { shards: Schema.Uint8Array, requests: Schema.Uint8Array, load: Schema.optionalKey(Schema.Boolean) },
  success: Schema.Struct({ runner: Schema.Int, answers: Schema.Uint8Array }),
  error: Unavailable
})

/** Sets the fan-out modes of authors. Returns when every window of the shard is ready for reads in the new modes. */
export const ApplyModes = Rpc.make("ApplyModes", { payload: { modes: Schema.Array(ModeRow) }, error: Unavailable })

/**
 * Updates the reader's window after a block, a mute or another change of a relation. Returns when the window shows it.
 */
export const ChangeRelation = Rpc.make("ChangeRelation", {
  payload: {
    readerNo: LocalNo,
    followVersion: Schema.Int,
    otherNo: LocalNo,
    other: AccountId,
    following: Schema.Boolean,
    hidden: Schema.Boolean,
    /** Milliseconds until `hidden` ends by itself, for a mute with an end. */
    hiddenMillis: Schema.NullOr(Schema.Number)
  },
  error: Unavailable
})

/**
 * Adds the followee's recent posts to the window. Called when the Author actor knows the new follower, so that no post
 * is missed.
 */
export const Backfill = Rpc.make("Backfill", {
  payload: { readerNo: LocalNo, followeeNo: LocalNo, followee: AccountId, mode: ModeRow },
  error: Unavailable
})

/** Sends an `EventBatch` to the people who are connected. An event that arrives twice is sent once. */
export const Notify = Rpc.make("Notify", { payload: { events: Schema.Uint8Array }, error: Unavailable })

/**
 * Returns those of the given people who are connected to any front of this datacenter. People are local numbers, as
 * 32-bit words.
 */
export const Online = Rpc.make("Online", {
  payload: { people: Schema.Uint8Array },
  success: Schema.Uint8Array,
  error: Unavailable
})

/**
 * Streams live events (`EventBatch`) for the people connected to this front. The stream ends when the shard moves to
 * another runner; then the front subscribes again. The first chunk is empty. After it, the front must call
 * `Session.Connect` for all its people, also for those who were connected before.
 *
 * All streams to one runner with the same `sharedBy` send their events through one of them (decision 173).
 */
export const Events = Rpc.make("Events", {
  payload: { front: Schema.String, sharedBy: Schema.String },
  success: Schema.Uint8Array,
  error: Unavailable,
  stream: true
}).annotate(ClusterSchema.InterruptOnTermination, true)

/**
 * Adds posts to the public and hashtag timelines (`topics`) that this shard holds. Calls may be repeated or arrive out
 * of order.
 */
export const PublicTimelinePosts = Rpc.make("PublicTimelinePosts", {
  payload: { posts: Schema.Array(Schema.Struct({ postId: Schema.BigInt, topics: Schema.Array(Schema.String) })) },
  error: Unavailable
})

const PublicTimelineQuery = Schema.Struct({
  topic: Schema.String,
  maxId: Schema.NullOr(Schema.BigInt),
  sinceId: Schema.BigInt,
  minId: Schema.BigInt,
  limit: Schema.Int
})
export type PublicTimelineQuery = typeof PublicTimelineQuery.Type

/** Reads pages of public and hashtag timelines, newest post first. A page is null if it could not be read now. */
export const PublicTimelinePages = Rpc.make("PublicTimelinePages", {
  payload: { queries: Schema.Array(PublicTimelineQuery) },
  success: Schema.Array(Schema.NullOr(Schema.Array(Schema.BigInt))),
  error: Unavailable
})

export const TimelineShard = Entity.make("TimelineShard", [
  DeliverToRunner,
  Read,
  ReadMemory,
  ApplyModes,
  ChangeRelation,
  Backfill,
  Events,
  Notify,
  Online,
  PublicTimelinePosts,
  PublicTimelinePages
]).annotate(ClusterSchema.ClientTracingEnabled, false)
