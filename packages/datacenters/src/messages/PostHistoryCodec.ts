/**
 * Encodes requests for the edit history of a remote post, and the owner's answers. Each view fetches the history anew;
 * there is no cache. Both may end with extensions (Extensions.ts); the items of an answer are the versions.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { PostEdit } from "@rookery/store/posts/PostStore"
import * as ByteCodec from "./ByteCodec.ts"
import * as MediaCodec from "./MediaCodec.ts"
import * as PartsCodec from "./PartsCodec.ts"

/** Enough for the highest `POST_TEXT_MAX`, in the longest emoji. */
const textBytesMax = 360 * 1024
const revisionsMax = 100_000
/** Maximum options of a poll. Other datacenters may allow more than this one. */
const optionsMax = 100
/** Most bytes of versions in one answer. */
const bytesMax = 300 * 1024

export const encodeRequest = (id: PostId): Uint8Array => {
  const out = ByteCodec.writer(16)
  ByteCodec.putId(out, id)
  return ByteCodec.bytesOf(out)
}

/** Throws `RangeError` if the bytes are not a valid request. */
export const decodeRequest = (bytes: Uint8Array): PostId => ByteCodec.takePost(ByteCodec.reader(bytes))

/** Values of the flags of a version, which are added up. Unknown ones are ignored. */
const flags = { sensitive: 1, poll: 2 } as const

const encodeRevision = ({ at, media, poll, sensitive, spoiler, text }: PostEdit): Uint8Array => {
  const out = ByteCodec.writer(1024)
  ByteCodec.putNumber(out, at)
  ByteCodec.putByte(out, (sensitive ? flags.sensitive : 0) + (poll === null ? 0 : flags.poll))
  ByteCodec.putText(out, text)
  ByteCodec.putText(out, spoiler)
  MediaCodec.putAll(out, media)
  if (poll !== null) {
    ByteCodec.putNumber(out, poll.length)
    for (const option of poll) ByteCodec.putText(out, option)
  }
  return ByteCodec.bytesOf(out)
}

/**
 * Encodes the versions of a post, oldest first. If they do not all fit, the oldest are left out. An empty answer means
 * that the post does not exist, or that the requesting datacenter may not see it.
 */
export const encodeAnswer = (revisions: ReadonlyArray<PostEdit>): Uint8Array => {
  const encoded: Array<Uint8Array> = []
  let size = 0
  for (const revision of revisions.toReversed()) {
    const bytes = encodeRevision(revision)
    size += bytes.length + PartsCodec.sizeOf(revision)
    if (size > bytesMax && encoded.length > 0) break
    encoded.push(bytes)
  }
  const head = ByteCodec.writer(8)
  ByteCodec.putNumber(head, encoded.length)
  const extensions = ByteCodec.writer(0)
  PartsCodec.putAll(extensions, revisions.slice(revisions.length - encoded.length))
  return Buffer.concat([ByteCodec.bytesOf(head), ...encoded.toReversed(), ByteCodec.bytesOf(extensions)])
}

const takeOptions = (from: ByteCodec.ByteReader): ReadonlyArray<string> => {
  const count = ByteCodec.takeNumber(from)
  if (count > optionsMax) throw new RangeError("too many options")
  return Array.from({ length: count }, () => ByteCodec.takeText(from, textBytesMax))
}

const takeRevision = (from: ByteCodec.ByteReader): PostEdit => {
  const at = ByteCodec.takeNumber(from)
  const sum = ByteCodec.takeByte(from)
  return {
    at,
    sensitive: (sum & flags.sensitive) !== 0,
    text: ByteCodec.takeText(from, textBytesMax),
    spoiler: ByteCodec.takeText(from, textBytesMax),
    media: MediaCodec.takeAll(from),
    poll: (sum & flags.poll) === 0 ? null : takeOptions(from)
  }
}

/** Throws `RangeError` if the bytes are not a valid answer. */
export const decodeAnswer = (bytes: Uint8Array): ReadonlyArray<PostEdit> => {
  const from = ByteCodec.reader(bytes)
  const count = ByteCodec.takeNumber(from)
  if (count > revisionsMax) throw new RangeError("too many versions")
  return PartsCodec.takeAll(from, Array.from({ length: count }, () => takeRevision(from)))
}
