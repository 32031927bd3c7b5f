/**
 * Encodes replicated posts, which have no content: ids, and a byte of flags that says which optional fields follow.
 * Posts with tags or pictures have a second part with these.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { visibilityNumber } from "@rookery/domain/posts/Post"
import { mentionsMax, tagBytesMax, tagsMax } from "@rookery/domain/text/TextTokens"
import * as ByteCodec from "./ByteCodec.ts"
import { flagsOf, takeFlags } from "./FlagCodec.ts"
import type { ReplicatedPost } from "./ReplicatedChange.ts"

/**
 * Stands for any visibility that a later version has stored. A higher number would overflow its two bits into `public`.
 */
const narrowest = visibilityNumber("direct")

/** Whether the post needs the second part (`putParts`). */
export const hasParts = ({ pictures, tags }: ReplicatedPost): boolean => pictures || tags.length > 0

/** Writes the first part of a post. */
export const put = (out: ByteCodec.ByteWriter, post: ReplicatedPost): void => {
  const { conversation, editedAt, mentions, replyTo, replyToAuthor, repostOf } = post
  ByteCodec.putId(out, post.id)
  ByteCodec.putId(out, post.author)
  ByteCodec.putNumber(out, post.version)
  ByteCodec.putByte(
    out,
    Math.min(post.visibility, narrowest) << 6 |
      flagsOf(
        replyTo !== null,
        repostOf !== null,
        conversation !== null,
        editedAt > 0,
        mentions.length > 0,
        post.sensitive
      )
  )
  if (replyTo !== null) {
    ByteCodec.putId(out, replyTo)
    // A reply always has the author of the post that it answers, even if it is the same person.
    ByteCodec.putId(out, replyToAuthor ?? post.author)
  }
  if (repostOf !== null) ByteCodec.putId(out, repostOf)
  if (conversation !== null) ByteCodec.putId(out, conversation)
  if (editedAt > 0) ByteCodec.putNumber(out, editedAt)
  if (mentions.length > 0) ByteCodec.putNumber(out, mentions.length)
  for (const mention of mentions) ByteCodec.putId(out, mention)
}

export const putParts = (out: ByteCodec.ByteWriter, { pictures, tags }: ReplicatedPost): void => {
  ByteCodec.putByte(out, flagsOf(pictures, tags.length > 0))
  if (tags.length > 0) ByteCodec.putNumber(out, tags.length)
  for (const tag of tags) ByteCodec.putText(out, tag)
}

const takeTags = (from: ByteCodec.ByteReader): ReadonlyArray<string> => {
  const count = ByteCodec.takeNumber(from)
  if (count < 1 || count > tagsMax) throw new RangeError("too many tags, or none")
  return Array.from({ length: count }, () => ByteCodec.takeText(from, tagBytesMax))
}

const takeParts = (from: ByteCodec.ByteReader): Pick<ReplicatedPost, "pictures" | "tags"> => {
  const [pictures, hasTags] = takeFlags(from, 2) as [boolean, boolean]
  return { pictures, tags: hasTags ? takeTags(from) : [] }
}

const takeMentions = (from: ByteCodec.ByteReader): ReadonlyArray<AccountId> => {
  const count = ByteCodec.takeNumber(from)
  if (count < 1 || count > mentionsMax) throw new RangeError("too many mentions, or none")
  return Array.from({ length: count }, () => ByteCodec.takeAccount(from))
}

export const take = (from: ByteCodec.ByteReader): ReplicatedPost => {
  const id = ByteCodec.takePost(from)
  const author = ByteCodec.takeAccount(from)
  const version = ByteCodec.takeCount(from)
  const flags = ByteCodec.takeByte(from)
  const has = (bit: number): boolean => (flags & (1 << bit)) !== 0
  return {
    _tag: "Post",
    id,
    author,
    version,
    visibility: flags >> 6,
    sensitive: has(5),
    replyTo: has(0) ? ByteCodec.takePost(from) : null,
    replyToAuthor: has(0) ? ByteCodec.takeAccount(from) : null,
    repostOf: has(1) ? ByteCodec.takePost(from) : null,
    conversation: has(2) ? ByteCodec.takePost(from) : null,
    editedAt: has(3) ? ByteCodec.takeNumber(from) : 0,
    mentions: has(4) ? takeMentions(from) : [],
    tags: [],
    pictures: false
  }
}

export const takeWithParts = (from: ByteCodec.ByteReader): ReplicatedPost => {
  const post = take(from)
  return { ...post, ...takeParts(from) }
}
