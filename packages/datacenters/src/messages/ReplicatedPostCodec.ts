/**
 * Encodes replicated posts, which have no content: ids, and a byte of flags that says which optional fields follow.
 * Posts with tags or pictures have a second part with these.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { visibilityNumber } from "@rookery/domain/posts/Post"
import { mentionsMax, tagBytesMax, tagsMax } from "@rookery/domain/text/TextTokens"
import * as Bytes from "./ByteCodec.ts"
import { flagsOf, takeFlags } from "./FlagCodec.ts"
import type { ReplicatedPost } from "./ReplicatedChange.ts"

/**
 * Stands for any visibility that a later version has stored. A higher number would overflow its two bits into `public`.
 */
const narrowest = visibilityNumber("direct")

/** Whether the post needs the second part (`putParts`). */
export const hasParts = ({ pictures, tags }: ReplicatedPost): boolean => pictures || tags.length > 0

/** Writes the first part of a post. */
export const put = (out: Bytes.ByteWriter, post: ReplicatedPost): void => {
  const { conversation, editedAt, mentions, replyTo, replyToAuthor, repostOf } = post
  Bytes.putId(out, post.id)
  Bytes.putId(out, post.author)
  Bytes.putNumber(out, post.version)
  Bytes.putByte(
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
    Bytes.putId(out, replyTo)
    // A reply always has the author of the post that it answers, even if it is the same person.
    Bytes.putId(out, replyToAuthor ?? post.author)
  }
  if (repostOf !== null) Bytes.putId(out, repostOf)
  if (conversation !== null) Bytes.putId(out, conversation)
  if (editedAt > 0) Bytes.putNumber(out, editedAt)
  if (mentions.length > 0) Bytes.putNumber(out, mentions.length)
  for (const mention of mentions) Bytes.putId(out, mention)
}

export const putParts = (out: Bytes.ByteWriter, { pictures, tags }: ReplicatedPost): void => {
  Bytes.putByte(out, flagsOf(pictures, tags.length > 0))
  if (tags.length > 0) Bytes.putNumber(out, tags.length)
  for (const tag of tags) Bytes.putText(out, tag)
}

const takeTags = (from: Bytes.ByteReader): ReadonlyArray<string> => {
  const count = Bytes.takeNumber(from)
  if (count < 1 || count > tagsMax) throw new RangeError("too many tags, or none")
  return Array.from({ length: count }, () => Bytes.takeText(from, tagBytesMax))
}

const takeParts = (from: Bytes.ByteReader): Pick<ReplicatedPost, "pictures" | "tags"> => {
  const [pictures, hasTags] = takeFlags(from, 2) as [boolean, boolean]
  return { pictures, tags: hasTags ? takeTags(from) : [] }
}

const takeMentions = (from: Bytes.ByteReader): ReadonlyArray<AccountId> => {
  const count = Bytes.takeNumber(from)
  if (count < 1 || count > mentionsMax) throw new RangeError("too many mentions, or none")
  return Array.from({ length: count }, () => Bytes.takeAccount(from))
}

export const take = (from: Bytes.ByteReader): ReplicatedPost => {
  const id = Bytes.takePost(from)
  const author = Bytes.takeAccount(from)
  const version = Bytes.takeCount(from)
  const flags = Bytes.takeByte(from)
  const has = (bit: number): boolean => (flags & (1 << bit)) !== 0
  return {
    _tag: "Post",
    id,
    author,
    version,
    visibility: flags >> 6,
    sensitive: has(5),
    replyTo: has(0) ? Bytes.takePost(from) : null,
    replyToAuthor: has(0) ? Bytes.takeAccount(from) : null,
    repostOf: has(1) ? Bytes.takePost(from) : null,
    conversation: has(2) ? Bytes.takePost(from) : null,
    editedAt: has(3) ? Bytes.takeNumber(from) : 0,
    mentions: has(4) ? takeMentions(from) : [],
    tags: [],
    pictures: false
  }
}

export const takeWithParts = (from: Bytes.ByteReader): ReplicatedPost => {
  const post = take(from)
  return { ...post, ...takeParts(from) }
}
