/** Scheduled posts as clients see them. */
import * as Groups from "@rookery/domain/groups/Groups"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as ScheduleFailures from "@rookery/domain/posts/ScheduleFailures"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { ScheduledPost } from "@rookery/store/posts/ScheduledPostStore"
import type { Addresses } from "../../../http/Addresses.ts"
import * as HandedBack from "../../groups/HandedBack.ts"
import * as MediaJson from "../../media/MediaJson.ts"
import * as PartsJson from "../PartsJson.ts"

/** The result has the type of the JSON that `JSON.stringify` writes for it. */
const { rawJSON } = JSON as unknown as { readonly rawJSON: (text: string) => number | null }

/** What the client sent, so that it can change the post. Some fields exist only for compatibility. */
const paramsOf = ({ app, language, media = [], poll, replyTo, sensitive, spoiler, text }: PostDraft) => ({
  text,
  spoiler_text: spoiler,
  sensitive,
  language,
  media_ids: media.length === 0 ? null : media.map(String),
  // The contract wants a number, and a JavaScript number would round the id.
  in_reply_to_id: rawJSON(String(replyTo)),
  poll: poll === undefined
    ? null
    : { options: poll.options, expires_in: poll.seconds, multiple: poll.multiple, hide_totals: poll.hideTotals },
  scheduled_at: null,
  idempotency: null,
  application_id: Number(app ?? 0),
  with_rate_limit: false
})

const groupParamsOf = (draft: PostDraft, group: string | undefined, { publicUrl }: Addresses) => ({
  ...HandedBack.ofPost(draft, group, publicUrl),
  visibility: HandedBack.visibilityOf(draft, group),
  group_id: Groups.of(draft)?.toString()
})

const quoteParamsOf = (draft: PostDraft) => ({
  quoted_status_id: Quotes.quotedBy(draft)?.toString() ?? null,
  quote_approval_policy: Quotes.policyOf(draft)
})

export const allParamsOf = ({ draft, group }: ScheduledPost, addresses: Addresses) => ({
  ...paramsOf(draft),
  ...groupParamsOf(draft, group?.username, addresses),
  ...quoteParamsOf(draft),
  ...PartsJson.ofAudience(draft),
  ...PartsJson.ofScheduled(draft.parts, addresses)
})

/** The `ScheduledStatus` entity. */
export const entity = (post: ScheduledPost, addresses: Addresses) => ({
  id: String(post.id),
  scheduled_at: new Date(post.scheduledAt).toISOString(),
  failure: post.failure && { code: post.failure, message: ScheduleFailures.messages[post.failure] },
  review: post.review,
  params: allParamsOf(post, addresses),
  media_attachments: post.media.map((one) => MediaJson.entity(one, addresses))
})
