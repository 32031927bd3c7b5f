/** Describes posts as StatusJson.ts and the modules around it render them. */
import { reviews } from "@rookery/domain/moderation/Keywords"
import * as Audience from "@rookery/domain/posts/Audience"
import { policies } from "@rookery/domain/posts/Policies"
import { visibilities } from "@rookery/domain/posts/Post"
import { failures } from "@rookery/domain/posts/ScheduleFailures"
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import { quoteStates } from "@rookery/domain/quotes/Quotes"
import type { Mismatches } from "../../http/json/Mismatches.ts"
import {
  about,
  Anything,
  Count,
  each,
  entity,
  ErrorBody,
  Flag,
  Html,
  Id,
  list,
  map,
  Null,
  object,
  oneOf,
  optional,
  orNull,
  type Shape,
  Text,
  Time,
  type TypeOf,
  Url
} from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"
import * as FilterSchemas from "../filters/FilterSchemas.ts"
import * as LinkSchemas from "../links/LinkSchemas.ts"
import * as MediaSchemas from "../media/MediaSchemas.ts"
import * as ReplySchemas from "../replies/ReplySchemas.ts"

const contentType = () => about(optional(Text), "`text/markdown` if the text is formatted. Plain posts have none")

/** The keys that PartsJson.ts adds to a status, to a version in its history, and to a scheduled status. */
const parts = () => ({
  activity_type: about(optional(Text), "What the post stands for in its app, such as `run`"),
  content_type: contentType(),
  custom: about(optional(map(Anything)), "The app's custom fields, as it sent them"),
  feeds: about(optional(list(Text)), "The feeds that it is in, by the names of its author's app"),
  external_id: about(optional(Text), "The app's own id for the post"),
  reply_policy: about(optional(oneOf(policies)), "Who may reply in the thread that it begins. Missing for `everybody`")
})

const audience = () => ({
  audience: about(
    optional(oneOf(Audience.ownNames)),
    "`comment` is for the readers of `comment_on`, and `only_me` for the author alone. Send it as `visibility` to write such a post"
  ),
  comment_on: about(optional(Id), "The followers-only post whose readers can read this comment")
})

export const Poll = entity("Poll", "The poll of a post. It has the post's id", () => ({
  id: Id,
  expires_at: Time,
  expired: Flag,
  multiple: Flag,
  votes_count: Count,
  voters_count: Count,
  voted: Flag,
  own_votes: about(list(Count), "The positions that the caller chose, from 0"),
  options: list(object({ title: Text, votes_count: about(orNull(Count), "Null while the totals are hidden") })),
  emojis: list(CommunitySchemas.CustomEmoji)
}))

/** It ends the recursion for the compiler. Only rendered bytes hold a status inside another. */
const innerStatus = (): Shape<object> => Status

const Quote = entity("Quote", "What a post quotes", () => ({
  state: oneOf(quoteStates),
  quoted_status: about(optional(orNull(innerStatus())), "Null if the caller may not see it"),
  quoted_status_id: about(optional(orNull(Id)), "In place of `quoted_status`, inside a quoted post")
}))

const content = () => ({
  created_at: Time,
  content: Html,
  spoiler_text: about(Text, "The content warning"),
  sensitive: Flag,
  media_attachments: list(MediaSchemas.MediaAttachment),
  emojis: list(CommunitySchemas.CustomEmoji),
  ...parts()
})

export const Status = entity("Status", "A post or a repost, as the caller sees it", () => ({
  id: Id,
  account: AccountSchemas.Account,
  ...content(),
  visibility: about(oneOf(visibilities), "In a private group it is `private`: for the group's followers"),
  ...audience(),
  group: about(
    optional(object({ id: Id, username: Text, acct: Text, url: Url, ...AccountSchemas.appIds() })),
    "The group that the post is in"
  ),
  language: orNull(Text),
  url: about(Url, "Its page"),
  uri: Url,
  published_at: about(optional(Time), "When it was published, if its app has set `created_at` with `shown_at`"),
  edited_at: orNull(Time),
  in_reply_to_id: orNull(Id),
  in_reply_to_account_id: orNull(Id),
  in_reply_to_external_id: about(optional(Text), "Only in webhooks: the `external_id` of the post replied to"),
  in_reply_to_account_external_id: about(
    optional(Text),
    "The `external_id` of its author, wherever accounts have that"
  ),
  reblog: about(orNull(innerStatus()), "The reposted post"),
  mentions: list(object({ id: Id, username: Text, acct: Text, url: Url, ...AccountSchemas.appIds() })),
  tags: list(object({ name: Text, url: Url })),
  poll: orNull(Poll),
  card: orNull(LinkSchemas.PreviewCard),
  quote: orNull(Quote),
  quote_approval: about(
    orNull(object({ automatic: list(Text), manual: list(Text), current_user: oneOf(["automatic", "denied"]) })),
    "Who may quote it. Null for a repost"
  ),
  ...ReplySchemas.ofStatus(),
  ...each(["replies_count", "reblogs_count", "favourites_count", "quotes_count"], Count),
  ...each(["favourited", "reblogged", "bookmarked", "pinned", "muted"], Flag),
  reactions: about(
    optional(list(CommunitySchemas.Reaction)),
    "Likes with an emoji, most frequent first, if it has any"
  ),
  filtered: list(FilterSchemas.FilterResult),
  application: about(orNull(object({ name: Text, website: orNull(Text) })), "Only its author sees it")
}))

export type Status = TypeOf<typeof Status>

/** A status is joined from pieces. Each module that renders some of its keys checks them with this. */
export type StatusMismatches<Keys> = Mismatches<Keys, Partial<Status>>

/** The text of a post for writing it again. */
export const source = () => ({
  text: about(Text, "As it was typed. In a group it begins with the group's `@name`, so that it leads there again"),
  content_type: contentType(),
  original_text: optional(about(Text, "As it was typed, if the group's `@name` was added to `text`"))
})

export const DeletedStatus = entity("DeletedStatus", "A post that was just deleted", () => ({
  ...Status.fields(),
  ...source()
}))

/** The fields of a version that depend on no viewer. */
export const version = () => ({
  ...content(),
  poll: orNull(object({ options: list(object({ title: Text })) }))
})

export const StatusEdit = entity("StatusEdit", "One version of a post", () => ({
  ...version(),
  account: AccountSchemas.Account,
  removed_files: about(
    optional(Count),
    "How many of its files a later edit has removed. They are not in `media_attachments`"
  ),
  quote: orNull(Quote)
}))

export const ScheduledStatus = entity("ScheduledStatus", "A post that the server publishes later", () => ({
  id: Id,
  scheduled_at: Time,
  failure: about(optional(object({ code: oneOf(failures), message: Text })), "Why the post was not published"),
  review: about(optional(oneOf(reviews)), "Only if a keyword rule has held the post for a moderator"),
  params: object({
    ...source(),
    spoiler_text: Text,
    sensitive: Flag,
    visibility: oneOf(visibilities),
    ...audience(),
    language: orNull(Text),
    media_ids: orNull(list(Id)),
    in_reply_to_id: about(orNull(Count), "A number, as in Mastodon. `JSON.parse` rounds it"),
    poll: orNull(object({ options: list(Text), expires_in: Count, multiple: Flag, hide_totals: Flag })),
    quoted_status_id: orNull(Id),
    quote_approval_policy: oneOf(quotePolicies),
    group_id: optional(Id),
    scheduled_at: Null,
    idempotency: Null,
    application_id: Count,
    with_rate_limit: Flag,
    ...parts()
  }),
  media_attachments: list(MediaSchemas.MediaAttachment)
}))

export const InvalidStatus = entity("InvalidStatus", "Why a post was refused", () => ({
  ...ErrorBody.fields(),
  unexpected_accounts: about(
    optional(list(AccountSchemas.Account)),
    "Mentioned accounts that are not in `allowed_mentions`"
  )
}))
