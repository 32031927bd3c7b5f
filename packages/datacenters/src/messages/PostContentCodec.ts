/** Encodes requests for the content of remote posts, and the owner's answers. An answer also has the replicated changes that we lack. */
import type { PostContent } from "../posts/PostContent.ts"
import type { Datacenters } from "../Datacenters.ts"
import type { ReplicatedChange } from "./ReplicatedChange.ts"
import type { AccountId, PostId } from "@rookery/domain/Ids"
import * as ReplicationRequests from "./ReplicationRequests.ts"
import * as Bytes from "./ByteCodec.ts"
import type * as GossipMessage from "./GossipMessage.ts"
import * as MediaCodec from "./MediaCodec.ts"

/** A requested post, and the version that the requesting datacenter has, or 0 if it does not know the post. */
export interface Want {
  readonly id: PostId
  readonly version: number
}

/**
 * Contents of the requested posts. `later` has the posts that did not fit. A post in neither list does not exist, or the requesting
 * datacenter may not have it.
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
  const out = Bytes.writer(16 + wants.length * 12)
  Bytes.putNumber(out, wants.length)
  for (const { id, version } of wants) {
    Bytes.putId(out, id)
    Bytes.putNumber(out, version)
  }
  return Bytes.bytesOf(out)
}

const takeMany = <A>(from: Bytes.ByteReader, max: number, take: () => A): Array<A> => {
  const count = Bytes.takeNumber(from)
  if (count > max) throw new RangeError("too many in one message")
  return Array.from({ length: count }, take)
}


/** Throws `RangeError` if the bytes are not a valid request. */
export const decodeWants = (bytes: Uint8Array): ReadonlyArray<Want> => {
  const from = Bytes.reader(bytes)
  return takeMany(from, wantsMax, () => ({ id: Bytes.takePost(from), version: Bytes.takeCount(from) }))
}

export const putContent = (out: Bytes.ByteWriter, { id, language, media, mentions, spoiler, text, version }: PostContent): void => {
  Bytes.putId(out, id)
  Bytes.putNumber(out, version)
  Bytes.putText(out, text)
  Bytes.putText(out, spoiler)
  Bytes.putText(out, language ?? "")
  Bytes.putNumber(out, mentions.length)
  for (const mention of mentions) {
    Bytes.putId(out, mention.id)
    Bytes.putText(out, mention.username)
  }
  MediaCodec.putAll(out, media)
}

export const takeContent = (from: Bytes.ByteReader): PostContent => {
  const id = Bytes.takePost(from)
  const version = Bytes.takeCount(from)
  const text = Bytes.takeText(from, textBytesMax)
  const spoiler = Bytes.takeText(from, textBytesMax)
  const language = Bytes.takeText(from, textBytesMax)
  const mentions = takeMany(from, mentionsMax, () => ({
    id: Bytes.takeId(from) as AccountId,
    username: Bytes.takeText(from, textBytesMax)
  }))
  return { id, version, text, spoiler, language: language === "" ? null : language, mentions, media: MediaCodec.takeAll(from) }
}

/** Encodes an answer. If a content does not fit, only its id is sent, in `later`. */
export const encodeAnswer = ({ contents, later }: Answer): Uint8Array => {
  const out = Bytes.writer(8 * 1024)
  const notSent: Array<PostId> = [...later]
  let count = 0
  for (const content of contents) {
    const before = out.length
    if (before < bytesMax) putContent(out, content)
    if (before < bytesMax && (out.length <= bytesMax || count === 0)) count++
    else {
      out.length = before
      notSent.push(content.id)
    }
  }
  const head = Bytes.writer(64 + notSent.length * 8)
  Bytes.putNumber(head, notSent.length)
  for (const id of notSent) Bytes.putId(head, id)
  Bytes.putNumber(head, count)
  return Buffer.concat([Bytes.bytesOf(head), Bytes.bytesOf(out)])
}

/** Throws `RangeError` if the bytes are not a valid answer. */
export const decodeAnswer = (bytes: Uint8Array): Answer => {
  const from = Bytes.reader(bytes)
  const later = takeMany(from, wantsMax, () => Bytes.takePost(from))
  const contents = takeMany(from, wantsMax, () => takeContent(from))
  if (!Bytes.isAtEnd(from)) throw new RangeError("the answer goes on after its end")
  return { contents, later }
}

/** Encodes an owner's answer: the replicated changes that the requesting datacenter lacks, and the contents. */
export const encodeOwnerAnswer = (origin: string, changes: ReadonlyArray<ReplicatedChange>, answer: Answer): Uint8Array => {
  const encodedChanges = ReplicationRequests.encodeChanges(origin, changes)
  const head = Bytes.writer(8)
  Bytes.putNumber(head, encodedChanges.length)
  return Buffer.concat([Bytes.bytesOf(head), encodedChanges, encodeAnswer(answer)])
}

/** Throws `RangeError` if the bytes are not a valid answer. */
export const decodeOwnerAnswer = (
  datacenters: Datacenters,
  origin: number,
  bytes: Uint8Array
): { readonly changes: GossipMessage.Decoded; readonly answer: Answer } => {
  const from = Bytes.reader(bytes)
  const length = Bytes.takeNumber(from)
  if (from.at + length > bytes.length) throw new RangeError("the answer ends too early")
  const changes = ReplicationRequests.decodeChanges(datacenters, origin, bytes.subarray(from.at, from.at + length))
  return { changes, answer: decodeAnswer(bytes.subarray(from.at + length)) }
}
