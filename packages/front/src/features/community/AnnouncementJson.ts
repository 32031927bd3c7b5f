/** Renders announcements. */
import { type Announcement, isShown, type Reaction } from "@rookery/domain/community/Announcements"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { qualified } from "@rookery/domain/reactions/Reactions"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { ViewerAction } from "@rookery/store/community/AnnouncementStore"
import type { Addresses } from "../../http/Addresses.ts"
import * as ReactionJson from "../posts/reactions/ReactionJson.ts"
import { namesOf } from "../posts/StatusJson.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import * as Emoji from "./Emoji.ts"

/** All announcements, as a front has them in memory. */
export interface Board {
  readonly all: ReadonlyArray<Announcement>
  readonly reactions: ReadonlyArray<Reaction>
  /** The HTML of the texts that are Markdown. */
  readonly html: ReadonlyMap<string, string>
}

export const shownOn = ({ all }: Board): ReadonlyArray<Announcement> => all.filter((one) => isShown(one, Date.now()))

const timeOf = (millis: number | null): string | null => millis === null ? null : new Date(millis).toISOString()

const reactionsOf = (id: bigint, { reactions }: Board, own: ReadonlyArray<string | null>, addresses: Addresses) => {
  const counts = new Map(
    reactions.filter((one) => one.announcement === id).map(({ count, name }) => [qualified(name), count])
  )
  // Another front may have saved the viewer's reaction a moment ago.
  for (const name of own) if (name !== null && !counts.has(name)) counts.set(name, 1)
  return Array.from(counts, ([name, count]) => ({
    name,
    count,
    me: own.includes(name),
    ...ReactionJson.pictureOf(name, addresses)
  }))
}

/** The `Announcement` entity. Without `actions`, it is the same for everybody. */
export const entity = (
  announcement: Announcement,
  board: Board,
  addresses: Addresses,
  actions?: ReadonlyArray<ViewerAction>
) => {
  const { endsAt, id, isMarkdown, startsAt, text, updatedAt } = announcement
  const { publicUrl } = addresses
  const own = actions?.filter((one) => one.announcement === id).map(({ name }) => name && qualified(name))
  return {
    id: String(id),
    content: (isMarkdown === true ? board.html.get(text) : undefined) ??
      TextHtml.toHtml(text, namesOf({ mentions: [] }, publicUrl)),
    starts_at: timeOf(startsAt),
    ends_at: timeOf(endsAt),
    all_day: false,
    published_at: new Date(Math.max(startsAt ?? 0, Snowflake.millisOf(id))).toISOString(),
    updated_at: new Date(updatedAt).toISOString(),
    ...(own && { read: own.includes(null) }),
    mentions: [],
    statuses: [],
    tags: TextTokens.shownTagsAmong(TextTokens.parse(text)).map((name) => ({
      name,
      url: TextHtml.tagUrl(publicUrl, name)
    })),
    emojis: Emoji.of(addresses, [text], (texts) => texts),
    reactions: reactionsOf(id, board, own ?? [], addresses)
  }
}
