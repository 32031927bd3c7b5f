/** A held post as moderators see it. The text is the source, so that no markup hides anything from them. */
import * as Groups from "@rookery/domain/groups/Groups"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { HeldPost } from "@rookery/store/moderation/held/HeldPostStore"
import type { Addresses } from "../../../http/Addresses.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import * as MediaJson from "../../media/MediaJson.ts"

export const entity = ({ id, keywords, post }: HeldPost, author: AccountRow, addresses: Addresses) => {
  const { draft, group, media, scheduledAt } = post
  const audience = Audience.of(draft)
  return {
    id: String(id),
    account: AccountJson.entity(author, addresses),
    keywords,
    created_at: new Date(Snowflake.millisOf(id)).toISOString(),
    scheduled_at: new Date(scheduledAt).toISOString(),
    text: draft.text,
    spoiler_text: draft.spoiler,
    poll_options: draft.poll?.options ?? [],
    media_attachments: media.map((one) => MediaJson.entity(one, addresses)),
    visibility: Audience.ownNameOf(audience) ?? Audience.shownAs(audience),
    group_id: Groups.of(draft)?.toString() ?? null,
    group_username: group?.username ?? null,
    in_reply_to_id: draft.replyTo?.toString() ?? null,
    quoted_status_id: Quotes.quotedBy(draft)?.toString() ?? null
  }
}

export type Entity = ReturnType<typeof entity>
