/**
 * Packs posts into bytes, which the garbage collector does not scan. A post of 140 characters takes some 200 bytes.
 * Posts with pictures or polls, and revoked quotes, are not packed.
 */
import type { AccountId, AppId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { type Post, visibilities, type Visibility, visibilityNumber } from "@rookery/domain/posts/Post"
import { quotePolicies, type QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type * as Reactions from "@rookery/domain/reactions/Reactions"
import * as StatusJson from "../features/posts/StatusJson.ts"

/**
 * The layout is `flags | mentions | authorNo | version | likes | reposts | replies | bookmarks | author | replyTo? |
 * replyToAuthor? | repostOf? | editedAt? | app? | quoteOf? | quotes? | mentions × id | texts`. The texts are username,
 * language, spoiler, text, mentioned names, and the reactions and the blob of the parts if there are any, separated by NUL, which none of
 * them contains. `quoteOf` and the quote policy repeat the parts, so that pages need not parse these.
 */
const bits = {
  sensitive: 1,
  pinned: 2,
  language: 4,
  replyTo: 8,
  replyToAuthor: 16,
  repostOf: 32,
  editedAt: 64,
  hasInteractions: 512,
  app: 1024,
  parts: 2048,
  quoteOf: 4096,
  quotes: 8192
} as const
/** The visibility and the quote policy take two bits of the flags each. */
const visibilityShift = 7
const quotePolicyShift = 14
/** All 16 flags are taken, so these are the top bits of the number of mentions. `bytesMax` keeps the number below them. */
const reactionsBit = 0x8000
const repliedBit = 0x4000
const unrepliedBit = 0x2000
const mentionsMask = 0x1fff
const authorNoAt = 4
const authorAt = 28
const fixedBytes = 36
/** Size of each id and of the edit time. */
const wordBytes = 8
const separator = 0

const none: ReadonlyArray<never> = []

/** Larger posts are not packed. Ordinary posts never reach this size. A length fits into 16 bits. */
const bytesMax = 0xffff
const scratch = Buffer.alloc(bytesMax)
const scratchView = new DataView(scratch.buffer, scratch.byteOffset, bytesMax)

const quoteFlagsOf = (post: Post): number =>
  (Quotes.quotedBy(post) === null ? 0 : bits.quoteOf) | (post.quotes === undefined ? 0 : bits.quotes) |
  (quotePolicies.indexOf(Quotes.policyOf(post)) << quotePolicyShift)

const flagsOf = (post: Post): number =>
  quoteFlagsOf(post) |
  (post.sensitive ? bits.sensitive : 0) | (post.pinned ? bits.pinned : 0) |
  (post.language === null ? 0 : bits.language) |
  (post.replyTo === null ? 0 : bits.replyTo) | (post.replyToAuthor === null ? 0 : bits.replyToAuthor) |
  (post.repostOf === null ? 0 : bits.repostOf) | (post.editedAt === null ? 0 : bits.editedAt) |
  (post.app === null ? 0 : bits.app) | (post.parts === undefined ? 0 : bits.parts) |
  (StatusJson.hasInteractions(post) ? bits.hasInteractions : 0) | (visibilityNumber(post.visibility) << visibilityShift)

const moreFlagsOf = ({ hasReplies, reactions }: Post): number =>
  (reactions === undefined ? 0 : reactionsBit) | (hasReplies === undefined ? 0 : hasReplies ? repliedBit : unrepliedBit)

const isPlain = ({ absent, isQuoteRevoked, media, poll }: Post): boolean =>
  media.length === 0 && poll === undefined && absent !== true && isQuoteRevoked !== true

/** An upper bound of the packed size, in bytes. */
const sizeMax = (post: Post, username: string): number => {
  let units = username.length + (post.language?.length ?? 0) + post.spoiler.length + post.text.length + 3
  for (const mention of post.mentions) units += mention.username.length + 1
  if (post.reactions !== undefined) units += JSON.stringify(post.reactions).length + 1
  if (post.parts !== undefined) units += post.parts.length + 1
  return fixedBytes + (7 + post.mentions.length) * wordBytes + units * 3
}

/** Writes an id to `scratch` at `at` and returns where it ends. The functions below do the same for texts. */
const putId = (id: bigint | null, at: number): number => {
  if (id === null) return at
  scratchView.setBigInt64(at, id, true)
  return at + wordBytes
}

const putText = (text: string, at: number): number => text === "" ? at : at + scratch.write(text, at)

const putNextText = (text: string, at: number): number => {
  scratch[at] = separator
  return putText(text, at + 1)
}

const putNumbers = (post: Post): void => {
  scratchView.setUint16(0, flagsOf(post), true)
  scratchView.setUint16(2, post.mentions.length | moreFlagsOf(post), true)
  scratchView.setUint32(authorNoAt, post.authorNo, true)
  scratchView.setInt32(8, post.version, true)
  scratchView.setInt32(12, post.likes, true)
  scratchView.setInt32(16, post.reposts, true)
  scratchView.setInt32(20, post.replies, true)
  scratchView.setInt32(24, post.bookmarks, true)
  scratchView.setBigInt64(authorAt, post.author, true)
}

/**
 * Packs a post and its author's name. The result is valid until the next call. Undefined if the post cannot be packed.
 */
export const pack = (post: Post, username: string): Buffer | undefined => {
  if (!isPlain(post) || sizeMax(post, username) > bytesMax) return undefined
  putNumbers(post)
  let at = putId(post.repostOf, putId(post.replyToAuthor, putId(post.replyTo, fixedBytes)))
  if (post.editedAt !== null) at = scratch.writeDoubleLE(post.editedAt, at)
  at = putId(Quotes.quotedBy(post), putId(post.app, at))
  if (post.quotes !== undefined) at = putId(BigInt(post.quotes), at)
  for (const { id } of post.mentions) at = putId(id, at)
  at = putText(username, at)
  at = putNextText(post.language ?? "", at)
  at = putNextText(post.spoiler, at)
  at = putNextText(post.text, at)
  for (const mention of post.mentions) at = putNextText(mention.username, at)
  if (post.reactions !== undefined) at = putNextText(JSON.stringify(post.reactions), at)
  if (post.parts !== undefined) at = putNextText(post.parts, at)
  return scratch.subarray(0, at)
}

/** Reads the optional texts at the end of a packed post. The others end at `textsEnd`. */
const lastTextsOf = (bytes: Buffer) => {
  let textsEnd = bytes.length
  const takeLast = (): string => {
    const end = textsEnd
    textsEnd = bytes.lastIndexOf(separator, end - 1)
    return bytes.toString("utf8", textsEnd + 1, end)
  }
  const parts = (bytes.readUInt16LE(0) & bits.parts) === 0 ? undefined : takeLast() as PartsBlob.PartsBlob
  const reactions = (bytes.readUInt16LE(2) & reactionsBit) === 0
    ? undefined
    : JSON.parse(takeLast()) as Reactions.Counts
  return { parts, reactions, textsEnd }
}

/** Reverses {@link pack}. */
export const unpack = (id: bigint, bytes: Buffer): { readonly post: Post; readonly username: string } => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const flags = view.getUint16(0, true)
  const moreFlags = view.getUint16(2, true)
  const mentioned = moreFlags & mentionsMask
  let at = fixedBytes
  const take = (bit: number): bigint | null => {
    if ((flags & bit) === 0) return null
    at += wordBytes
    return view.getBigInt64(at - wordBytes, true)
  }
  const replyTo = take(bits.replyTo) as PostId | null
  const replyToAuthor = take(bits.replyToAuthor) as AccountId | null
  const repostOf = take(bits.repostOf) as PostId | null
  const editedAt = (flags & bits.editedAt) === 0 ? null : view.getFloat64(at, true)
  if (editedAt !== null) at += wordBytes
  const app = take(bits.app) as AppId | null
  take(bits.quoteOf)
  const quotes = take(bits.quotes)
  const idsAt = at
  const { parts, reactions, textsEnd } = lastTextsOf(bytes)
  const texts = bytes.toString("utf8", idsAt + mentioned * wordBytes, textsEnd)
  const languageAt = texts.indexOf("\0") + 1
  const spoilerAt = texts.indexOf("\0", languageAt) + 1
  const textAt = texts.indexOf("\0", spoilerAt) + 1
  const textEnd = mentioned === 0 ? texts.length : texts.indexOf("\0", textAt)
  const post: Post = {
    id: id as PostId,
    author: view.getBigInt64(authorAt, true) as AccountId,
    authorNo: view.getUint32(authorNoAt, true) as LocalNo,
    text: texts.slice(textAt, textEnd),
    spoiler: texts.slice(spoilerAt, textAt - 1),
    sensitive: (flags & bits.sensitive) !== 0,
    visibility: visibilities[(flags >> visibilityShift) & 3]!,
    language: (flags & bits.language) === 0 ? null : texts.slice(languageAt, spoilerAt - 1),
    replyTo,
    replyToAuthor,
    repostOf,
    editedAt,
    version: view.getInt32(8, true),
    likes: view.getInt32(12, true),
    reposts: view.getInt32(16, true),
    replies: view.getInt32(20, true),
    bookmarks: view.getInt32(24, true),
    pinned: (flags & bits.pinned) !== 0,
    mentions: mentioned === 0 ?
      none :
      texts.slice(textEnd + 1).split("\0").map((username, i) => ({
        id: view.getBigInt64(idsAt + i * wordBytes, true) as AccountId,
        username
      })),
    media: none,
    app,
    ...(quotes === null ? undefined : { quotes: Number(quotes) }),
    ...reactions && { reactions },
    ...(moreFlags & (repliedBit | unrepliedBit)) !== 0 && { hasReplies: (moreFlags & repliedBit) !== 0 }
  }
  return { post: PartsBlob.attach(post, parts), username: texts.slice(0, languageAt - 1) }
}

/**
 * The functions below read single fields of a packed post, given as a string with one character for each byte. They do
 * not unpack the rest.
 */
const wordAt = (packed: string, at: number): number =>
  packed.charCodeAt(at) | (packed.charCodeAt(at + 1) << 8) | (packed.charCodeAt(at + 2) << 16) |
  (packed.charCodeAt(at + 3) << 24)

export const flagsIn = (packed: string): number => packed.charCodeAt(0) | (packed.charCodeAt(1) << 8)

export const authorNoIn = (packed: string): LocalNo => (wordAt(packed, authorNoAt) >>> 0) as LocalNo
export const visibilityOf = (flags: number): Visibility => visibilities[(flags >> visibilityShift) & 3]!
export const isRepost = (flags: number): boolean => (flags & bits.repostOf) !== 0
export const isReply = (flags: number): boolean => (flags & bits.replyToAuthor) !== 0
export const isPinnedIn = (packed: string): boolean => (flagsIn(packed) & bits.pinned) !== 0
export const hasInteractionsIn = (packed: string): boolean => (flagsIn(packed) & bits.hasInteractions) !== 0
export const hasPartsIn = (packed: string): boolean => (flagsIn(packed) & bits.parts) !== 0
export const isRepostIn = (packed: string): boolean => isRepost(flagsIn(packed))

const idAt = (packed: string, at: number): bigint =>
  Snowflake.fromWords(wordAt(packed, at + 4), wordAt(packed, at) >>> 0)

/** Returns where an optional field begins, after those of the optional fields `before` it that the post has. */
const afterFields = (flags: number, ...before: ReadonlyArray<number>): number =>
  before.reduce((at, bit) => (flags & bit) === 0 ? at : at + wordBytes, fixedBytes)

export const replyToAuthorIn = (packed: string): AccountId | null => {
  const flags = flagsIn(packed)
  return (flags & bits.replyToAuthor) === 0 ? null : idAt(packed, afterFields(flags, bits.replyTo)) as AccountId
}

export const repostOfIn = (packed: string): PostId | null => {
  const flags = flagsIn(packed)
  return (flags & bits.repostOf) === 0
    ? null
    : idAt(packed, afterFields(flags, bits.replyTo, bits.replyToAuthor)) as PostId
}

export const appIn = (packed: string): AppId | null => {
  const flags = flagsIn(packed)
  return (flags & bits.app) === 0
    ? null
    : idAt(packed, afterFields(flags, bits.replyTo, bits.replyToAuthor, bits.repostOf, bits.editedAt)) as AppId
}

export const quotePolicyIn = (packed: string): QuotePolicy => quotePolicies[flagsIn(packed) >> quotePolicyShift]!

const afterApp = (flags: number): number =>
  afterFields(flags, bits.replyTo, bits.replyToAuthor, bits.repostOf, bits.editedAt, bits.app)

export const quoteOfIn = (packed: string): PostId | null => {
  const flags = flagsIn(packed)
  return (flags & bits.quoteOf) === 0 ? null : idAt(packed, afterApp(flags)) as PostId
}

/** Ids of the people whom the post mentions. */
export const mentionedIn = (packed: string): ReadonlyArray<AccountId> => {
  const count = (packed.charCodeAt(2) | (packed.charCodeAt(3) << 8)) & mentionsMask
  if (count === 0) return none
  const flags = flagsIn(packed)
  const from = afterApp(flags) + afterFields(flags, bits.quoteOf, bits.quotes) - fixedBytes
  return Array.from({ length: count }, (_, i) => idAt(packed, from + i * wordBytes) as AccountId)
}
