/**
 * Encodes requests for the content of remote posts, and the owner's answers. An answer also has the replicated changes
 * that we lack. Both may end with extensions (Extensions.ts); their items are the wants and the contents.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Datacenters } from "../Datacenters.ts"
import type { PostContent } from "../posts/PostContent.ts"
import * as ByteCodec from "./ByteCodec.ts"
import type * as GossipMessage from "./GossipMessage.ts"
import * as MediaCodec from "./MediaCodec.ts"
import * as PartsCodec from "./PartsCodec.ts"
import type { Positions } from "./Positions.ts"
import type { ReplicatedChange } from "./ReplicatedChange.ts"
import * as ReplicationRequests from "./requests/ReplicationRequests.ts"

/** A requested post, and the version that the requesting datacenter has, or 0 if it does not know the post. */
export interface Want {
  readonly id: PostId
  readonly version: number
}

/**
 * Contents of the requested posts. `later` has the posts that did not fit. A post in neither list does not exist, or
 * the requesting datacenter may not have it.
 */
export interface Answer {
  readonly contents: ReadonlyArray<PostContent>
  readonly later: ReadonlyArray<PostId>
}

/** Most posts in one request. */
export const wantsMax = 200

/** Enough for the highest `POST_TEXT_MAX`, in the longest emoji. */
const textBytesMax = 360 * 1024
const mentionsMax = 1_000
/** Most bytes of contents in one answer, unless it has only one. */
const bytesMax = 300 * 1024

export const encodeWants = (wants: ReadonlyArray<Want>): Uint8Array => {
  const out = ByteCodec.writer(16 + wants.length * 12)
  ByteCodec.putNumber(out, wants.length)
  for (const { id, version } of wants) {
    ByteCodec.putId(out, id)
    ByteCodec.putNumber(out, version)
  }
  return ByteCodec.bytesOf(out)
}

const takeMany = <A>(from: ByteCodec.ByteReader, max: number, take: () => A): Array<A> => {
  const count = ByteCodec.takeNumber(from)
  if (count > max) throw new RangeError("too many in one message")
  return Array.from({ length: count }, take)
}

/** Throws `RangeError` if the bytes are not a valid request. */
export const decodeWants = (bytes: Uint8Array): ReadonlyArray<Want> => {
  const from = ByteCodec.reader(bytes)
  return takeMany(from, wantsMax, () => ({ id: ByteCodec.takePost(from), version: ByteCodec.takeCount(from) }))
}

export const putContent = (
  out: ByteCodec.ByteWriter,
  { id, language, media, mentions, spoiler, text, version }: PostContent
): void => {
  ByteCodec.putId(out, id)
  ByteCodec.putNumber(out, version)
  ByteCodec.putText(out, text)
  ByteCodec.putText(out, spoiler)
  ByteCodec.putText(out, language ?? "")
  ByteCodec.putNumber(out, mentions.length)
  for (const mention of mentions) {
    ByteCodec.putId(out, mention.id)
    ByteCodec.putText(out, mention.username)
  }
  MediaCodec.putAll(out, media)
}

export const takeContent = (from: ByteCodec.ByteReader): PostContent => {
  const id = ByteCodec.takePost(from)
  const version = ByteCodec.takeCount(from)
  const text = ByteCodec.takeText(from, textBytesMax)
  const spoiler = ByteCodec.takeText(from, textBytesMax)
  const language = ByteCodec.takeText(from, textBytesMax)
  const mentions = takeMany(from, mentionsMax, () => ({
    id: ByteCodec.takeId(from) as AccountId,
    username: ByteCodec.takeText(from, textBytesMax)
  }))
  return {
    id,
    version,
    text,
    spoiler,
    language: language === "" ? null : language,
    mentions,
    media: MediaCodec.takeAll(from)
  }
}

/** Encodes an answer. If a content does not fit, only its id is sent, in `later`. */
export const encodeAnswer = ({ contents, later }: Answer): Uint8Array => {
  const out = ByteCodec.writer(8 * 1024)
  const notSent: Array<PostId> = [...later]
  const sent: Array<PostContent> = []
  let partsBytes = 0
  for (const content of contents) {
    const before = out.length
    if (before < bytesMax) putContent(out, content)
    const withParts = partsBytes + PartsCodec.sizeOf(content)
    if (before < bytesMax && (out.length + withParts <= bytesMax || sent.length === 0)) {
      sent.push(content)
      partsBytes = withParts
    } else {
      out.length = before
      notSent.push(content.id)
    }
  }
  PartsCodec.putAll(out, sent)
  const head = ByteCodec.writer(64 + notSent.length * 8)
  ByteCodec.putNumber(head, notSent.length)
  for (const id of notSent) ByteCodec.putId(head, id)
  ByteCodec.putNumber(head, sent.length)
  return Buffer.concat([ByteCodec.bytesOf(head), ByteCodec.bytesOf(out)])
}

/** Throws `RangeError` if the bytes are not a valid answer. */
export const decodeAnswer = (bytes: Uint8Array): Answer => {
  const from = ByteCodec.reader(bytes)
  const later = takeMany(from, wantsMax, () => ByteCodec.takePost(from))
  const contents = takeMany(from, wantsMax, () => takeContent(from))
  return { contents: PartsCodec.takeAll(from, contents), later }
}

/** Encodes an owner's answer: the replicated changes that the requesting datacenter lacks, and the contents. */
export const encodeOwnerAnswer = (
  origin: string,
  changes: ReadonlyArray<ReplicatedChange>,
  answer: Answer,
  positions?: Positions
): Uint8Array => {
  const head = ByteCodec.writer(8)
  ByteCodec.putBlock(head, ReplicationRequests.encodeChanges(origin, changes, positions))
  return Buffer.concat([ByteCodec.bytesOf(head), encodeAnswer(answer)])
}

/** Throws `RangeError` if the bytes are not a valid answer. */
export const decodeOwnerAnswer = (
  datacenters: Datacenters,
  origin: number,
  bytes: Uint8Array
): { readonly changes: GossipMessage.Decoded; readonly answer: Answer } => {
  const from = ByteCodec.reader(bytes)
  const changes = ReplicationRequests.decodeChanges(datacenters, origin, ByteCodec.takeBlock(from))
  return { changes, answer: decodeAnswer(bytes.subarray(from.at)) }
}
