/** Which posts hashtags and feeds may bring to people who do not follow their authors. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Audience from "@rookery/domain/posts/Audience"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Bits } from "../../read/ViewerContext.ts"

/** Whether the post may be in public timelines, hashtags, trends and recommendations. Not if its author is limited. */
export const isPromoted = ({ author }: Hydrated): boolean => author.row.limited !== true

const mayCome = (item: Hydrated): boolean =>
  item.inner === undefined && Audience.isPublic(audienceOf(item)) && isPromoted(item)

/** Returns the hashtag that brings the post into the viewer's home timeline. Undefined if none does. */
export const followedTagOf = ({ tags }: Bits, item: Hydrated): string | undefined =>
  tags !== undefined && mayCome(item) ? item.rendered.tags.find((tag) => tags.has(tag)) : undefined

/** The same for the tag of a feed. */
export const followedFeedOf = ({ tags }: Bits, item: Hydrated): string | undefined =>
  tags !== undefined && mayCome(item) ? Feeds.tagsOf(item.rendered.post).find((tag) => tags.has(tag)) : undefined

export const isInFollowedTag = (bits: Bits, item: Hydrated): boolean =>
  (followedTagOf(bits, item) ?? followedFeedOf(bits, item)) !== undefined
