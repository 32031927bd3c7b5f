/**
 * The compact form of rendered posts in the cache: one object and one string each. The full form has eleven objects,
 * and the garbage collector would visit them for each of a hundred thousand posts.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { AccountId, AppId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Post, Visibility } from "@rookery/domain/posts/Post"
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import * as StatusJson from "../features/posts/StatusJson.ts"
import * as Slots from "./json/Slots.ts"
import * as PostBytes from "./PostBytes.ts"

const lengthBytes = 2
const prefixAtMax = 0xffff

class CompactPost implements StatusJson.RenderedPost {
  /** `packed post | slots | length of the slots in two bytes | prefix`. The prefix begins at `prefixAt`. */
  readonly bytes: string
  /**
   * `prefixAt` in the upper half, and the flags of the packed post in the lower. With these and the author, the rules need
   * not read the string of most posts, which would be another cache miss.
   */
  readonly word: number
  readonly authorNo: LocalNo
  /** The id as two signed 32-bit words. V8 stores these in the object itself. */
  readonly hi: number
  readonly lo: number

  constructor(id: bigint, bytes: string, prefixAt: number) {
    this.bytes = bytes
    this.word = (prefixAt << 16) | PostBytes.flagsIn(bytes)
    this.authorNo = PostBytes.authorNoIn(bytes)
    this.hi = Snowflake.high(id) | 0
    this.lo = Snowflake.low(id) | 0
  }

  get id(): PostId {
    return Snowflake.fromWords(this.hi, this.lo >>> 0) as PostId
  }
  get prefixAt(): number {
    return this.word >>> 16
  }
  get visibility(): Visibility {
    return PostBytes.visibilityOf(this.word)
  }
  get repostOf(): PostId | null {
    return PostBytes.isRepost(this.word) ? PostBytes.repostOfIn(this.bytes) : null
  }
  get replyToAuthor(): AccountId | null {
    return PostBytes.isReply(this.word) ? PostBytes.replyToAuthorIn(this.bytes) : null
  }
  get mentioned(): ReadonlyArray<AccountId> {
    return PostBytes.mentionedIn(this.bytes)
  }
  get pinned(): boolean {
    return PostBytes.isPinnedIn(this.bytes)
  }
  get hasInteractions(): boolean {
    return PostBytes.hasInteractionsIn(this.bytes)
  }
  get app(): AppId | null {
    return PostBytes.appIn(this.bytes)
  }
  get quoteOf(): PostId | null {
    return PostBytes.quoteOfIn(this.bytes)
  }
  get quotePolicy(): QuotePolicy {
    return PostBytes.quotePolicyIn(this.bytes)
  }
  /** Revoked quotes are not packed. */
  get isQuoteRevoked(): boolean {
    return false
  }
  /** Posts with polls are not packed. */
  get poll(): undefined {
    return undefined
  }
  get post(): Post {
    return this.unpacked().post
  }
  get username(): string {
    return this.unpacked().username
  }
  get tags(): ReadonlyArray<string> {
    return PostText.tagsOf(this.post)
  }
  get prefix(): string {
    return this.bytes.slice(this.prefixAt)
  }
  get slots(): string {
    return this.bytes.slice(this.slotsAt, this.prefixAt - lengthBytes)
  }
  get head(): string {
    return this.prefix
  }
  get tail(): Buffer {
    return StatusJson.tailOf(PostBytes.isRepostIn(this.bytes), PostBytes.hasPartsIn(this.bytes), this.quotePolicy)
  }

  private get slotsAt(): number {
    const end = this.prefixAt - lengthBytes
    return end - (this.bytes.charCodeAt(end) | (this.bytes.charCodeAt(end + 1) << 8))
  }

  private unpacked() {
    return PostBytes.unpack(this.id, Buffer.from(this.bytes.slice(0, this.slotsAt), "latin1"))
  }
}

/** Only posts in groups and reposted ones pay for these fields. */
class LargerPost extends CompactPost {
  readonly groupNo: LocalNo | undefined
  readonly groupName: string | undefined
  readonly reposters: BigInt64Array | undefined

  constructor({ groupName, groupNo, id, reposters }: StatusJson.RenderedPost, bytes: string, prefixAt: number) {
    super(id, bytes, prefixAt)
    this.groupNo = groupNo
    this.groupName = groupName
    this.reposters = reposters
  }
}

/** Returns the compact form of a rendering. A post that cannot be packed (PostBytes.ts) is returned unchanged. */
export const compact = (rendered: StatusJson.RenderedPost): StatusJson.RenderedPost => {
  // The compact form has only the shared tails.
  if (
    rendered instanceof CompactPost || rendered.emojis !== undefined || rendered.liveCard !== undefined ||
    rendered.replyChoices !== undefined
  ) {
    return rendered
  }
  return packedOf(rendered, rendered.post, rendered) ?? rendered
}

const packedOf = (rendered: StatusJson.RenderedPost, post: Post, json: Slots.Slotted) => {
  const { groupNo, id, reposters, username } = rendered
  const packed = PostBytes.pack(post, username)
  if (packed === undefined) return undefined
  const prefixAt = packed.length + json.slots.length + lengthBytes
  if (prefixAt > prefixAtMax) return undefined
  return groupNo === undefined && reposters === undefined
    ? new CompactPost(id, joined(packed, json), prefixAt)
    : new LargerPost(rendered, joined(packed, json), prefixAt)
}

/** Returns the rendering of `post`, which differs from that of `rendered` only in its number of likes. */
export const withLikes = (rendered: StatusJson.RenderedPost, post: Post): StatusJson.RenderedPost | undefined => {
  const json = Slots.filled(rendered, { likes: () => String(post.likes) })
  return rendered instanceof CompactPost
    ? packedOf(rendered, post, json)
    : { ...rendered, ...json, post, hasInteractions: StatusJson.hasInteractions(post) }
}

/** Reused memory, large enough for nearly all posts. */
const scratch = Buffer.alloc(16 * 1024)

/** Joins all into one flat string. The `+` operator would keep the parts and add further objects. */
const joined = (packed: Buffer, { prefix, slots }: Slots.Slotted): string => {
  const length = packed.length + slots.length + lengthBytes + prefix.length
  const memory = length > scratch.length ? Buffer.alloc(length) : scratch
  packed.copy(memory)
  const slotsEnd = packed.length + memory.write(slots, packed.length, "latin1")
  memory.write(prefix, memory.writeUInt16LE(slots.length, slotsEnd), "latin1")
  return memory.toString("latin1", 0, length)
}

/** Overhead of a compact post: the object and the string's header. */
const objectBytes = 88
/** Overhead of a post that is not packed: its objects. */
const unpackedBytes = 600
const typedArrayBytes = 200

/** The memory that a rendering takes, objects included, in bytes. */
export const sizeOf = (rendered: StatusJson.RenderedPost): number =>
  contentBytes(rendered) + (rendered.reposters === undefined ? 0 : typedArrayBytes + rendered.reposters.byteLength)

const contentBytes = (rendered: StatusJson.RenderedPost): number =>
  rendered instanceof CompactPost
    ? rendered.bytes.length + objectBytes
    : rendered.prefix.length + rendered.slots.length +
      (rendered.post.text.length + (rendered.post.parts?.length ?? 0)) * 2 + unpackedBytes +
      // Its own tail, and the objects of the emoji.
      (rendered.emojis === undefined ? 0 : 3 * rendered.tail.length)
