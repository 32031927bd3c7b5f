/**
 * Messages between processes over the bus. Some may get lost. Then a process uses stale data until it checks its cache
 * again.
 */
import { Effect, Option, Result, Schema } from "effect"
import { kinds } from "./EventBatch.ts"
import * as Tolerant from "./Tolerant.ts"

/**
 * Posts were edited or deleted, or their counters changed. Cached renderings of them are stale. If `event` is set, it
 * happened to the first post, and open streams of lists must show it. `by` has the accounts whose likes, reposts,
 * bookmarks or votes changed with it. Without `by`, it may be anybody.
 *
 * `likes` comes from a commit of likes that began after `since`, in milliseconds since 1970. `counts` has an entry for each
 * post: its number of likes if nothing else changed and no like was taken back, otherwise null. `liked` has an entry for
 * each account in `by`: the post that it now likes, if that is all that it did, otherwise null.
 */
export const PostChanged = Schema.Struct({
  _tag: Schema.tag("PostChanged"),
  postIds: Schema.Array(Schema.String),
  by: Schema.optionalKey(Schema.Array(Schema.String)),
  /** Attachments that were deleted with the posts. */
  mediaIds: Schema.optionalKey(Schema.Array(Schema.String)),
  likes: Schema.optionalKey(
    Schema.Struct({
      since: Schema.Number,
      counts: Schema.Array(Schema.NullOr(Schema.Number)),
      liked: Schema.optionalKey(Schema.Array(Schema.NullOr(Schema.String)))
    })
  ),
  event: Schema.optionalKey(Schema.Struct({ kind: Schema.Literals(["edit", "delete"]), accountId: Schema.String }))
    // An event of an unknown kind is left out. The posts are stale all the same.
    .pipe(Schema.catchDecoding(() => Effect.succeedNone))
})

/**
 * These accounts have a new post, written here or in another datacenter. Cached pages of their profiles and of lists
 * lack it. `postIds` has one post for each account.
 */
export const AuthorsPosted = Schema.Struct({
  _tag: Schema.tag("AuthorsPosted"),
  accountIds: Schema.Array(Schema.String),
  postIds: Schema.Array(Schema.String),
  /**
   * Whether each post is public or unlisted, and so has raised its author's counter. Without it, fronts reload the
   * counters.
   */
  areOpen: Schema.optionalKey(Schema.Array(Schema.Boolean)),
  /**
   * For each reply, a post by which its thread can be found, and null for other posts. It is the first post if the reply
   * may have no row here, and otherwise the reply itself. Missing if there is no reply. 0.11 does not send it.
   */
  threadPosts: Schema.optionalKey(Schema.Array(Schema.NullOr(Schema.String)))
})

/** An operator imported posts. They may be by any account. */
export const Imported = Schema.Struct({ _tag: Schema.tag("Imported") })

/** The profiles of these accounts changed, or their permission to use the API. */
export const AccountChanged = Schema.Struct({
  _tag: Schema.tag("AccountChanged"),
  accountIds: Schema.Array(Schema.String)
})

/**
 * The relations of these accounts to others changed: blocks, mutes, follows or lists. If `listId` is set, this list of
 * the first account changed.
 */
export const RelationChanged = Schema.Struct({
  _tag: Schema.tag("RelationChanged"),
  accountIds: Schema.Array(Schema.String),
  listId: Schema.optionalKey(Schema.String)
})

/** These accounts changed their filters. */
export const FiltersChanged = Schema.Struct({
  _tag: Schema.tag("FiltersChanged"),
  accountIds: Schema.Array(Schema.String)
})

/** A token was revoked. The hash is in hexadecimal. */
export const TokenRevoked = Schema.Struct({ _tag: Schema.tag("TokenRevoked"), tokenHash: Schema.String })

/** A person saved markers. These are their values after the commit. `updatedAt` is in milliseconds since 1970. */
export const MarkersSaved = Schema.Struct({
  _tag: Schema.tag("MarkersSaved"),
  accountId: Schema.String,
  markers: Schema.Array(
    Schema.Struct({ timeline: Schema.String, lastReadId: Schema.String, version: Schema.Int, updatedAt: Schema.Number })
  )
})

/** The notifications of these accounts changed, and they are about to learn of it. */
export const NotificationsChanged = Schema.Struct({
  _tag: Schema.tag("NotificationsChanged"),
  accountIds: Schema.Array(Schema.String)
})

/** A person changed something with the token of this hash. Their web apps with other tokens must read again. */
export const PersonWrote = Schema.Struct({
  accountId: Schema.String,
  tokenHash: Schema.String,
  /** Whether it was only a like, a repost or a vote. */
  isInteraction: Schema.Boolean
})

/** The latest writes at one front. */
export const PeopleWrote = Schema.Struct({ _tag: Schema.tag("PeopleWrote"), writes: Schema.Array(PersonWrote) })

/** The account `by` edited the profile or the pins of this person or group. Web apps that show them must read again. */
export const ProfileEdited = Schema.Struct({
  _tag: Schema.tag("ProfileEdited"),
  accountId: Schema.String,
  isGroup: Schema.Boolean,
  /** Whether only followers can see the change. 0.11 does not send it. */
  isForFollowers: Schema.optionalKey(Schema.Boolean),
  by: Schema.String
})

export const Invalidation = Schema.Union([
  PostChanged,
  AuthorsPosted,
  Imported,
  AccountChanged,
  RelationChanged,
  FiltersChanged,
  TokenRevoked,
  MarkersSaved,
  NotificationsChanged,
  PeopleWrote,
  ProfileEdited
])
export type Invalidation = typeof Invalidation.Type

const invalidationTags: ReadonlySet<string> = new Set(
  Invalidation.members.map(({ fields }) => fields._tag.schema.literal)
)
const decodeKnown = Schema.decodeUnknownResult(Schema.fromJsonString(Invalidation))
const decodeTag = Schema.decodeUnknownOption(Schema.fromJsonString(Schema.Struct({ _tag: Schema.String })))

/** Decodes JSON. Undefined for a kind of a later version, which is about something that this version does not cache. */
export const parseInvalidation = (json: string): Result.Result<Invalidation | undefined, Schema.SchemaError> => {
  const known = decodeKnown(json)
  return Result.isFailure(known) && Option.exists(decodeTag(json), ({ _tag }) => !invalidationTags.has(_tag))
    ? Result.succeed(undefined)
    : known
}

/**
 * A post was published, edited or deleted, and open streams must show it. `topics` names the public and hashtag
 * timelines that contain it (domain/timelines/PublicTimelines.ts). For a direct post, `people` has the account ids of
 * its author and its recipients.
 */
export const PublicTimelineEvent = Schema.Struct({
  kind: Schema.Literals(["update", "edit", "delete"]),
  postId: Schema.String,
  /** The local number of the author, or of the group that delivers the post. Missing if the post only left a feed. */
  authorNo: Schema.optionalKey(Schema.Int),
  topics: Schema.Array(Schema.String),
  people: Schema.Array(Schema.String)
})
export type PublicTimelineEvent = typeof PublicTimelineEvent.Type

/** Decodes an event from JSON. */
export const decodePublicTimelineEvent = Schema.decodeUnknownEffect(Schema.fromJsonString(PublicTimelineEvent))

/** Subject of these events, under the bus's prefix. */
export const publicTimelineSubject = "topics"

/** Subject of cache invalidations within one datacenter, under the bus's prefix. */
export const invalidationSubject = "invalidate"

const SentEvent = Schema.Tuple([Schema.Literals(Object.values(kinds)), Schema.BigIntFromString, Schema.Int])

/** The position of a person's streams when their front stopped. Times are in milliseconds since 1970. */
const ClosedStream = Schema.Struct({
  /** The person's local number. */
  person: Schema.Int,
  /** The person has all events from before this time. */
  since: Schema.Int,
  /** Later events that they have: kind, id, and when it was sent. Those of unknown kinds are left out. */
  sent: Tolerant.knownItems(SentEvent)
})
export type ClosedStream = typeof ClosedStream.Type

/** Most events in `sent`. A closed stream then takes 900 bytes at most, and a message may have 64 kB. */
export const closedStreamEventsMax = 20
export const closedStreamsPerMessage = 64

/**
 * A front that stops sends `closed`, and runners send it for a front that died. A front that continues such streams
 * sends the people's numbers in `resumed`, so that no other does it again.
 */
export const StreamMoves = Schema.fromJsonString(
  Schema.Struct({ closed: Schema.Array(ClosedStream), resumed: Schema.Array(Schema.Int) })
)

/** Subject of `StreamMoves`, under the bus's prefix. */
export const streamMovesSubject = "streams"
