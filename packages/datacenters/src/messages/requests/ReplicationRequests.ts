/**
 * Requests of a datacenter's runners to the owner of the data, in another datacenter: for digests (to compare ranges of
 * records), changes, contents (PostContentCodec.ts) and edit histories (PostHistoryCodec.ts).
 */
import { Schema } from "effect"
import type { Datacenters } from "../../Datacenters.ts"
import * as GossipMessage from "../GossipMessage.ts"
import { Id, kind, Post } from "../JsonMessage.ts"
import type { Positions } from "../Positions.ts"
import type { ReplicatedChange } from "../ReplicatedChange.ts"

/** Names of the requests in their NATS subjects. */
export const names = { digest: "digest", facts: "facts", content: "content", history: "history" } as const

/** Most ranges and most ids in one request. */
export const rangesMax = 64
export const idsMax = 500
/** Most changes in one answer. If a range has more, request the rest, from the last received record on. */
export const changesMax = 5_000
/** Most rows that a digest reads, in about a tenth of a second. A larger range is split, and its parts are compared. */
export const digestRowsMax = 100_000

/**
 * A range of the owner's records that the requesting datacenter should have. `kind` is an index into `gossipKinds`
 * (gossip/GossipStore.ts). A later version may ask for a kind that is unknown here; its range is empty. `to` is
 * exclusive.
 */
export const Range = Schema.Struct({
  kind: Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 255 })),
  from: Id,
  to: Id,
  /** Leaves out tombstones before this time, in milliseconds since 1970. */
  deletedAfter: Schema.Number,
  /** Set by a sparse datacenter, which compares only the records that it keeps. */
  rowsFrom: Schema.optionalKey(Id)
})
export type Range = typeof Range.Type

export const DigestRequest = Schema.fromJsonString(
  Schema.Struct({ ranges: Schema.Array(Range).check(Schema.isMaxLength(rangesMax)) })
)
/** The hash has 64 bits, as a decimal number. `isWhole` is false if the range has more rows than a digest reads. */
const Digest = Schema.Struct({
  count: Schema.Int,
  hash: Schema.String.check(Schema.isPattern(/^\d{1,20}$/)),
  isWhole: Schema.Boolean
})

/** One digest for each range, in order. */
export const DigestAnswer = Schema.fromJsonString(
  Schema.Struct({ digests: Schema.Array(Digest).check(Schema.isMaxLength(rangesMax)) })
)

/** The tick and the loop that ranges belong to (gossip/RepairLoop.ts). */
const Due = Schema.Struct({ time: Schema.Number, loop: Schema.Literals(["recent", "hourly", "days"]) })
export type Due = typeof Due.Type

/** Digests from shared scans. The answer covers only the first ranges if the others would take long. */
export const sharedDigests = kind("shared-digest", {
  ...Due.fields,
  ranges: Schema.Array(Range).check(Schema.isMaxLength(rangesMax))
}, {
  digests: Schema.Array(Schema.Struct({ ...Digest.fields, hash: Schema.BigIntFromString })).check(
    Schema.isMinLength(1),
    Schema.isMaxLength(rangesMax)
  )
})

/** Most items in a page of `changedPosts` or `pollVersions`. That is at most 350 kB. */
export const listedMax = 5_000

/** A `ChangePosition`. */
const Position = Schema.NullOr(Schema.Tuple([Id, Id]))

/**
 * Lists the posts that the owner has edited or deleted in the last `millis`, apart from changes that may still be on
 * their way. For the next page, pass `next` as `after`.
 */
export const changedPosts = kind("changed-posts", {
  millis: Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 365 * 86_400_000 })),
  after: Position
}, {
  /** An item has the fields of a `ChangedPost`. */
  posts: Schema.Array(Schema.Tuple([Post, Schema.NullOr(Schema.Int), Schema.Boolean])).check(
    Schema.isMaxLength(listedMax)
  ),
  next: Position,
  /** Changes with each batch of an import. */
  imports: Schema.String,
  /** The time of the owner's new ids. */
  now: Schema.Finite
})

/** Lists the owner's polls, by id. `to` is exclusive. */
export const pollVersions = kind(
  "poll-versions",
  { from: Schema.BigIntFromString, to: Schema.BigIntFromString },
  {
    polls: Schema.Array(Schema.Struct({ id: Post, version: Schema.BigIntFromString })).check(
      Schema.isMaxLength(listedMax)
    )
  }
)

const Ids = Schema.Array(Id).check(Schema.isMaxLength(idsMax))
export const ChangesRequest = Schema.fromJsonString(Schema.Union([
  Schema.Struct({ _tag: Schema.tag("Range"), range: Range }),
  Schema.Struct({ _tag: Schema.tag("Posts"), ids: Ids }),
  Schema.Struct({ _tag: Schema.tag("Accounts"), ids: Ids })
]))

/** Most bytes of an answer. */
const answerBytesMax = 448 * 1024

/** Encodes changes as gossip messages, each after its length. If not all fit, the last ones are left out. */
export const encodeChanges = (
  origin: string,
  changes: ReadonlyArray<ReplicatedChange>,
  positions?: Positions
): Uint8Array => {
  const messages: Array<Uint8Array> = []
  let length = 0
  for (const message of GossipMessage.pack(origin, changes, positions)) {
    if (length + message.length + 4 > answerBytesMax) break
    messages.push(message)
    length += message.length + 4
  }
  const bytes = new Uint8Array(length)
  const view = new DataView(bytes.buffer)
  let at = 0
  for (const message of messages) {
    view.setUint32(at, message.length)
    bytes.set(message, at + 4)
    at += message.length + 4
  }
  return bytes
}

/** Decodes the changes of `origin`. If it may not send one of them, all are refused. */
export const decodeChanges = (datacenters: Datacenters, origin: number, bytes: Uint8Array): GossipMessage.Decoded => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const changes: Array<ReplicatedChange> = []
  let unknown = 0
  for (let at = 0; at < bytes.length;) {
    const length = at + 4 <= bytes.length ? view.getUint32(at) : Infinity
    if (at + 4 + length > bytes.length) return { _tag: "Refused", reason: "malformed" }
    const decoded = GossipMessage.decode(datacenters, origin, bytes.subarray(at + 4, at + 4 + length))
    if (decoded._tag === "Refused") return decoded
    for (const change of decoded.changes) changes.push(change)
    unknown += decoded.unknown ?? 0
    at += 4 + length
  }
  return GossipMessage.accepted(changes, unknown)
}
