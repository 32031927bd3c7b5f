/** A post as the database stores it, and the draft that it is made from. */
import { Effect, Schema } from "effect"
import { AccountId, AppId, LocalNo, MediaId, PostId } from "../ids/Ids.ts"
import { Media } from "../media/Media.ts"
import { Poll, PollDraft } from "../polls/Poll.ts"
import * as PartsBlob from "./PartsBlob.ts"

/**
 * The names are those of the client API. The database stores the index, so never reorder these. Who may see a post also
 * depends on its parts: ask Audience.ts.
 */
export const visibilities = ["public", "unlisted", "private", "direct"] as const
export const Visibility = Schema.Literals(visibilities)
export type Visibility = typeof Visibility.Type

export const visibilityNumber = (visibility: Visibility): number => visibilities.indexOf(visibility)

export const narrower = (one: Visibility, other: Visibility): Visibility =>
  visibilityNumber(other) > visibilityNumber(one) ? other : one

/** A post that a person wants to publish. With `repostOf` it is a repost, which has no text of its own. */
export const PostDraft = Schema.Struct({
  text: Schema.String,
  spoiler: Schema.String,
  sensitive: Schema.Boolean,
  visibility: Visibility,
  language: Schema.NullOr(Schema.String),
  replyTo: Schema.NullOr(PostId),
  repostOf: Schema.NullOr(PostId),
  /** Usernames of the people mentioned, from TextTokens.namesOf. Unknown names are ignored. */
  mentions: Schema.optionalKey(Schema.Array(Schema.String)),
  /** The pictures, in order. All must belong to the author, and to no other post. */
  media: Schema.optionalKey(Schema.Array(MediaId)),
  poll: Schema.optionalKey(PollDraft),
  /** Optional content (Parts.ts). A repost has none. */
  parts: Schema.optionalKey(PartsBlob.Checked),
  /** The app that sent the post. */
  app: Schema.optionalKey(AppId)
})
export type PostDraft = typeof PostDraft.Type

/** The posts whose counters change when this one is published or deleted. */
export const parentsOf = ({ replyTo, repostOf }: Pick<PostDraft, "replyTo" | "repostOf">): ReadonlyArray<PostId> =>
  [replyTo, repostOf].filter((id) => id !== null)

/** A person whom a post mentions. The username keeps its owner's upper and lower case. */
export const Mention = Schema.Struct({ id: AccountId, username: Schema.String })
export type Mention = typeof Mention.Type

/** `Counts` of Reactions.ts. */
export const ReactionCounts = Schema.Array(Schema.Tuple([Schema.String, Schema.Int]))

/** A post row with its counters. Times are in milliseconds since 1970; the id contains the time of creation. */
export const Post = Schema.Struct({
  id: PostId,
  author: AccountId,
  authorNo: LocalNo,
  text: Schema.String,
  spoiler: Schema.String,
  sensitive: Schema.Boolean,
  visibility: Visibility,
  language: Schema.NullOr(Schema.String),
  replyTo: Schema.NullOr(PostId),
  replyToAuthor: Schema.NullOr(AccountId),
  repostOf: Schema.NullOr(PostId),
  editedAt: Schema.NullOr(Schema.Number),
  /**
   * Rises with every edit and change of parts. A writer names the version that it changes, so a stale one is refused.
   */
  version: Schema.Int,
  likes: Schema.Int,
  /** The likes that have an emoji. Missing if there are none. */
  reactions: Schema.optionalKey(ReactionCounts),
  reposts: Schema.Int,
  replies: Schema.Int,
  /**
   * Whether this datacenter has a reply to it, even a private or deleted one. Missing if that is not known. It is never
   * shown.
   */
  hasReplies: Schema.optionalKey(Schema.Boolean),
  /** Bookmarks and private reposts, which only the people who made them see. This number is never shown. */
  bookmarks: Schema.Int,
  /** Public and unlisted quotes that are not revoked. Missing if there are none. */
  quotes: Schema.optionalKey(Schema.Int),
  /** Set if the author of the post that this one quotes has detached it. */
  isQuoteRevoked: Schema.optionalKey(Schema.Literal(true)),
  pinned: Schema.Boolean,
  mentions: Schema.Array(Mention),
  media: Schema.Array(Media),
  poll: Schema.optionalKey(Poll),
  /** Optional content. `Parts.read` returns its fields. */
  parts: Schema.optionalKey(PartsBlob.PartsBlob),
  /** The app that sent the post, if this datacenter owns it. Only the author sees it. */
  app: Schema.NullOr(AppId).pipe(Schema.withDecodingDefaultKey(Effect.succeed(null))),
  /**
   * Set if this datacenter has the post without its content. Then all texts are empty, usernames in `mentions` too; the
   * owner has them.
   */
  absent: Schema.optionalKey(Schema.Literal(true))
})
export type Post = typeof Post.Type

/** Whether everybody may see the post. Counters and the time of an account's last post include only such posts. */
export const isVisibleToAnyone = (visibility: Visibility): boolean =>
  visibility === "public" || visibility === "unlisted"

/** Whether followers find a post outside groups in their home timelines. For any post, ask Audience.ts. */
export const reachesFollowers = (visibility: Visibility): boolean =>
  isVisibleToAnyone(visibility) || visibility === "private"
