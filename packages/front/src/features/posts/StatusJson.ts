/**
 * Renders a post as JSON that is the same for every viewer: `prefix`, then the author's account, then `tail`. What
 * may differ in the prefix has a slot (Slots.ts). The viewer state (liked, reposted and so on) has fixed places in the
 * tail. `true ` is as long as `false`, so setting a value only overwrites five bytes of a copy.
 */
import * as CurrentNames from "@rookery/domain/accounts/CurrentNames"
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Reading } from "@rookery/domain/formatting/Reading"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId, AppId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Links from "@rookery/domain/links/Links"
import type { Poll } from "@rookery/domain/polls/Poll"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post, Visibility } from "@rookery/domain/posts/Post"
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { Addresses } from "../../http/Addresses.ts"
import type { KeysIn, None } from "../../http/json/Mismatches.ts"
import * as JsonBytes from "../../read/json/JsonBytes.ts"
import { filled, type Slotted } from "../../read/json/Slots.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as Emoji from "../community/Emoji.ts"
import * as CardJson from "../links/CardJson.ts"
import * as MediaJson from "../media/MediaJson.ts"
import * as PollJson from "../polls/PollJson.ts"
import * as QuoteJson from "../quotes/QuoteJson.ts"
import * as PartsJson from "./PartsJson.ts"
import type { Status, StatusMismatches } from "./PostSchemas.ts"
import * as ReactionJson from "./reactions/ReactionJson.ts"
import { type Origin, originOf } from "./StatusOrigin.ts"
import { pieces } from "./StatusPieces.ts"
import * as TextHtml from "./TextHtml.ts"

export interface RenderedPost extends Slotted {
  readonly id: PostId
  readonly authorNo: LocalNo
  /** The local number of its group. */
  readonly groupNo?: LocalNo | undefined
  /** The username of its group. */
  readonly groupName?: string | undefined
  /** As it is stored. The JSON of a private group's post has another. */
  readonly visibility: Visibility
  readonly mark: Audience.Mark | undefined
  /** The root of a comment. */
  readonly commentOn: PostId | null
  readonly hasMedia: boolean
  readonly repostOf: PostId | null
  /** The ids of all who have reposted it, if they are known (RepeatedReposts.ts). */
  readonly reposters?: BigInt64Array | undefined
  /** The author of the post replied to. */
  readonly replyToAuthor: AccountId | null
  /** Ids of the people whom the post mentions. */
  readonly mentioned: ReadonlyArray<AccountId>
  /** The people whom its text links to, with their stored names. */
  readonly linked: Post["mentions"]
  /** What the JSON has instead of these names (MentionedNames.ts); undefined for most posts. */
  readonly changedNames: CurrentNames.CurrentNames | undefined
  readonly pinned: boolean
  /** Whether anybody liked, reposted or bookmarked it. */
  readonly hasInteractions: boolean
  /** The app that sent the post. Only its author sees it. */
  readonly app: AppId | null
  readonly poll: Poll | undefined
  /** The post that this one quotes. The JSON has nothing of it; QuoteStates.ts adds it for each viewer. */
  readonly quoteOf: PostId | null
  readonly isQuoteRevoked: boolean
  readonly quotePolicy: QuotePolicy
  /** Its policy for replies, and the hidden ones; undefined for most posts. */
  readonly replyChoices?: ReplyRules.Choices | undefined
  /** Its custom emoji; undefined if it has none. With them, it has a tail of its own. */
  readonly emojis?: ReadonlyArray<Emoji.Entity> | undefined
  /** What CardStates.ts adds to its card for each viewer; undefined for most posts. */
  readonly liveCard?: CardJson.LiveCard | undefined
  readonly post: Post
  /** The author's username when the post was rendered. Its URLs contain that name. */
  readonly username: string
  /** Hashtags, normalised as in TextTokens. */
  readonly tags: ReadonlyArray<string>
  /** For a repost, it ends where the reposted status is inserted. */
  readonly tail: Buffer
}

/** The viewer state in the tail. */
const viewerStateJson =
  ',"favourited":false,"reblogged":false,"bookmarked":false,"pinned":false,"muted":false,"filtered":[]'
const offsetOf = (name: string): number => viewerStateJson.indexOf(`"${name}":`) + name.length + 3
export const favouritedAt = offsetOf("favourited")
export const rebloggedAt = offsetOf("reblogged")
export const bookmarkedAt = offsetOf("bookmarked")
export const pinnedAt = offsetOf("pinned")
export const mutedAt = offsetOf("muted")
/** Where the viewer's matching filters are inserted, between the brackets. */
export const filteredAt = offsetOf("filtered") + 1
/** Where the app of the author's own post replaces `null`. */
export const applicationAt = viewerStateJson.length + ',"application":'.length
/** Replaces `false` when a value is set. JSON allows the space. */
export const trueBytes = Buffer.from("true ")
export const nullBytes = Buffer.from("null")

/** Ends the JSON of a repost, after the reposted status. */
export const repostEnd = Buffer.from("}")

/** Returns the people and the host to which names in the text can link. */
export const namesOf = (
  post: Pick<Post, "mentions" | "parts">,
  publicUrl: string,
  changedNames?: CurrentNames.CurrentNames
): TextHtml.Names => ({
  publicUrl,
  host: originOf(publicUrl).host,
  people: new Map(
    Groups.linkedPeople(post).map(({ id, username }) => [username.toLowerCase(), changedNames?.get(id) ?? username])
  )
})

const mentionEntity = (publicUrl: string) => ({ id, username }: Post["mentions"][number]) => ({
  id: String(id),
  username,
  url: AccountJson.profileUrl(publicUrl, username),
  acct: username
})

const tagEntity = (publicUrl: string) => (name: string) => ({ name, url: TextHtml.tagUrl(publicUrl, name) })

type Mention = ReturnType<ReturnType<typeof mentionEntity>>
type Tag = ReturnType<ReturnType<typeof tagEntity>>

type _Checked = [
  None<Exclude<KeysIn<typeof viewerStateJson | typeof pollField>, keyof Status>>,
  None<StatusMismatches<Optional & { mentions: Array<Mention>; tags: Array<Tag>; group: Mention }>>
]

interface Optional {
  readonly card?: CardJson.Entity | null
  readonly activity_type?: string
}

/** Parsed links, mentions and hashtags of a text. */
interface Named {
  readonly reading: Reading
  readonly linked: Post["mentions"]
  readonly changedNames: CurrentNames.CurrentNames | undefined
  /** The keys of its optional content. Undefined if the tail has their defaults. */
  readonly optional: Optional | undefined
  readonly liveCard: CardJson.LiveCard | undefined
}

const writeId = (id: bigint | null): void => JsonBytes.ascii(id === null ? "null" : `"${id}"`)

const writeOrNull = (text: string | null): void => text === null ? JsonBytes.ascii("null") : JsonBytes.string(text)

const writeFacts = (id: string, post: Post): void => {
  JsonBytes.bytes(pieces.id)
  JsonBytes.ascii(id)
  JsonBytes.bytes(pieces.createdAt)
  // A repost has no parts, so an imported one has its time only in its id.
  JsonBytes.instant(post.repostOf === null ? Parts.shownAt(post.id, post.parts) : PastIds.millisOf(post.id))
  JsonBytes.bytes(pieces.replyTo)
  writeId(post.replyTo)
  JsonBytes.bytes(pieces.replyToAuthor)
  writeId(post.replyToAuthor)
  JsonBytes.bytes(pieces.sensitive)
  JsonBytes.slot("sensitive", JsonBytes.ascii, post.sensitive ? "true" : "false")
  JsonBytes.bytes(pieces.spoiler)
  JsonBytes.string(post.spoiler)
  JsonBytes.bytes(pieces.visibility)
  JsonBytes.ascii(Audience.shownAs(Audience.of(post)))
  JsonBytes.bytes(pieces.language)
  writeOrNull(post.language)
}

/** Writes the URLs of the post. The last string stays open; `writeCounts` closes it. */
const writeAddresses = (id: string, username: string, { uri, url }: Origin): void => {
  JsonBytes.bytes(uri)
  JsonBytes.inner(username)
  JsonBytes.bytes(pieces.ofUri)
  JsonBytes.ascii(id)
  JsonBytes.bytes(pieces.url)
  JsonBytes.slot("url", () => {
    JsonBytes.bytes(url)
    JsonBytes.inner(username)
    JsonBytes.ascii("/")
    JsonBytes.ascii(id)
  }, undefined)
}

const writeCounts = ({ editedAt, likes, quotes = 0, replies, reposts }: Post): void => {
  JsonBytes.bytes(pieces.replies)
  JsonBytes.ascii(String(replies))
  JsonBytes.bytes(pieces.reposts)
  JsonBytes.ascii(String(reposts))
  JsonBytes.bytes(pieces.likes)
  JsonBytes.slot("likes", JsonBytes.ascii, String(likes))
  JsonBytes.bytes(pieces.quotes)
  JsonBytes.ascii(String(quotes))
  JsonBytes.bytes(pieces.editedAt)
  writeOrNull(editedAt === null ? null : new Date(editedAt).toISOString())
}

const writeList = <A>(items: ReadonlyArray<A>, entity: (item: A) => unknown): void =>
  items.length === 0 ? JsonBytes.ascii("[]") : JsonBytes.json(JSON.stringify(items.map(entity)))

/** The address ends with `ticket=`. */
const writeWithTicket = (url: string): void => {
  JsonBytes.ascii('"')
  JsonBytes.inner(url)
  JsonBytes.slot("ticket", JsonBytes.ascii, "")
  JsonBytes.ascii('"')
}

/** A private group's post gets empty tickets, which GroupMedia.ts fills for each viewer. */
const writeMedia = (post: Post, addresses: Addresses): void => {
  if (Audience.isPrivateGroup(Audience.of(post))) {
    const writers = { url: writeWithTicket, preview_url: writeWithTicket }
    const own = MediaJson.withTicket(addresses, "")
    return JsonBytes.list(post.media, (media) => JsonBytes.object(MediaJson.entity(media, own), writers))
  }
  writeList(post.media, (media) => MediaJson.entity(media, addresses, post))
}

const writeOptional = (optional: Optional, liveCard: CardJson.LiveCard | undefined): void => {
  JsonBytes.ascii(",")
  JsonBytes.keys(optional, {
    card: (card) => CardJson.write(card ?? null, liveCard),
    activity_type: (type) => JsonBytes.slot("activityType", JsonBytes.value, type)
  })
}

const prefixOf = (post: Post, username: string, named: Named, addresses: Addresses): Slotted => {
  const { publicUrl } = addresses
  const { changedNames, linked } = named
  const id = String(post.id)
  const html = TextHtml.ofReading(
    named.reading,
    named.reading.tokens.length === 0 ? undefined : namesOf(post, publicUrl, changedNames)
  )
  JsonBytes.begin()
  writeFacts(id, post)
  writeAddresses(id, username, originOf(publicUrl))
  writeCounts(post)
  if (post.reactions !== undefined) ReactionJson.writeKey(post.reactions, addresses)
  JsonBytes.bytes(pieces.content)
  JsonBytes.slot("content", JsonBytes.string, html)
  JsonBytes.bytes(pieces.mentions)
  writeList(changedNames ? CurrentNames.ofMentions(linked, changedNames) : linked, mentionEntity(publicUrl))
  JsonBytes.bytes(pieces.tags)
  writeList(TextTokens.shownTagsAmong(named.reading.tokens), tagEntity(publicUrl))
  JsonBytes.bytes(pieces.media)
  writeMedia(post, addresses)
  if (named.optional !== undefined) writeOptional(named.optional, named.liveCard)
  JsonBytes.slot("keys", JsonBytes.ascii, "")
  JsonBytes.bytes(pieces.account)
  return JsonBytes.finishSlotted()
}

/** `application`, which only the author sees, must follow the viewer state. `poll` has one place in all tails. */
const makeTail = (more: Partial<Status>, end: string): Buffer =>
  Buffer.from(
    `${viewerStateJson},${
      JSON.stringify({ application: null, poll: null, emojis: [], ...more } satisfies Partial<Status>).slice(1, -1)
    },${end}`
  )

const makeTails = (more: Partial<Status>): Readonly<Record<QuotePolicy, Buffer>> => ({
  public: makeTail(more, QuoteJson.tailEnd("public")),
  followers: makeTail(more, QuoteJson.tailEnd("followers")),
  nobody: makeTail(more, QuoteJson.tailEnd("nobody"))
})

const plainTails = makeTails(PartsJson.statusDefaults)
const repostTail = makeTail(PartsJson.statusDefaults, QuoteJson.repostTailEnd)
/** A post with parts has their keys in its prefix. So all posts still share their tails. */
const tailsBesideParts = makeTails({})

/** Pages skip the viewer state of other posts. That is why bookmarks are counted, although nobody sees the number. */
const hasInteractions = ({ bookmarks, likes, reposts }: Post): boolean => likes > 0 || reposts > 0 || bookmarks > 0

const tailOf = (isRepost: boolean, hasParts: boolean, policy: QuotePolicy): Buffer => {
  if (isRepost) return repostTail
  const tails = hasParts ? tailsBesideParts : plainTails
  return policy === "public" ? tails.public : tails[policy]
}

const textsOf = ({ poll, spoiler, text }: Post): ReadonlyArray<string> => [spoiler, text, ...poll?.options ?? []]

/** It has its own memory, since a part of Node's pool would keep the whole pool in the cache. */
const tailWithEmojis = (post: Post, emojis: ReadonlyArray<Emoji.Entity>, hasParts: boolean): Buffer => {
  const tail = makeTail(
    { ...hasParts ? {} : PartsJson.statusDefaults, emojis },
    QuoteJson.tailEnd(Quotes.policyOf(post))
  )
  return Buffer.alloc(tail.length, tail)
}

const pollField = '"poll":'
const pollAt = plainTails.public.indexOf(`${pollField}null`) + pollField.length

/** The tail of a post with a poll, as one viewer sees it now. */
export const tailWithPoll = (
  { emojis, id, tail }: RenderedPost,
  poll: Poll,
  choices: ReadonlyArray<number> | undefined
): Buffer =>
  Buffer.concat([
    tail.subarray(0, pollAt),
    Buffer.from(JSON.stringify(PollJson.entity(id, poll, choices, emojis))),
    tail.subarray(pollAt + "null".length)
  ])

/** `group` is the account of the post's group. */
export const render = (
  post: Post,
  username: string,
  addresses: Addresses,
  group?: Post["mentions"][number] & { readonly no: LocalNo },
  changedNames?: CurrentNames.CurrentNames
): RenderedPost => {
  const reading = PostText.read(post)
  const { tokens } = reading
  const tags = TextTokens.tagsAmong(tokens)
  const { app, authorNo, id, pinned, replyToAuthor, repostOf, visibility } = post
  const quotePolicy = Quotes.policyOf(post)
  const used = Emoji.of(addresses, post, textsOf)
  const emojis = used.length === 0 || repostOf !== null ? undefined : used
  const link = tokens.length === 0 ? undefined : Links.linkOf(post, originOf(addresses.publicUrl).host, tokens)
  const card = Links.cardOf(post, link)
  const liveCard = CardJson.liveCardOf(link, card)
  const hasParts = repostOf === null && (post.parts !== undefined || liveCard !== undefined)
  const optional = hasParts
    ? {
      ...PartsJson.ofStatus(post, addresses),
      ...PartsJson.ofAudience(post),
      ...PartsJson.ofTime(post),
      ...group && { group: mentionEntity(addresses.publicUrl)(group) },
      ...card && { card: CardJson.ofPage(card, Links.targetOf(post, card, tokens), addresses) }
    }
    : undefined
  const linked = Groups.linkedPeople(post)
  const { prefix, slots } = prefixOf(post, username, { reading, linked, changedNames, optional, liveCard }, addresses)
  return {
    id,
    authorNo,
    groupNo: group?.no,
    groupName: group?.username,
    visibility,
    mark: Audience.markOf(post),
    commentOn: Audience.commentOn(post),
    hasMedia: post.media.length > 0,
    repostOf,
    replyToAuthor,
    mentioned: post.mentions.map((mention) => mention.id),
    linked,
    changedNames,
    pinned,
    hasInteractions: hasInteractions(post),
    app,
    poll: post.poll,
    quoteOf: Quotes.quotedBy(post),
    isQuoteRevoked: post.isQuoteRevoked === true,
    quotePolicy,
    replyChoices: ReplyRules.choicesOf(post),
    emojis,
    liveCard,
    post,
    username,
    tags,
    prefix,
    slots,
    tail: emojis === undefined
      ? tailOf(repostOf !== null, hasParts, quotePolicy)
      : tailWithEmojis(post, emojis, hasParts)
  }
}

/** The post for an app that will send its text again, in an edit or a new post. */
export const withCurrentText = ({ changedNames, linked, post }: RenderedPost, publicUrl: string): Post =>
  changedNames === undefined
    ? post
    : { ...post, text: CurrentNames.inText(post, linked, changedNames, originOf(publicUrl).host) }

/** Changes the number of likes without rendering the post again. */
export const withLikes = (rendered: RenderedPost, likes: number): RenderedPost => {
  const post = { ...rendered.post, likes }
  const json = filled(rendered, { likes: () => String(likes) })
  return { ...rendered, ...json, post, hasInteractions: hasInteractions(post) }
}
