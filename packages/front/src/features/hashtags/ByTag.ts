/** Which posts hashtags and feeds may bring to people who do not follow their authors. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Audience from "@rookery/domain/posts/Audience"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Bits } from "../../read/ViewerContext.ts"

/**
 * Whether the post may be in public timelines, hashtags and trends. These cache ids, so a post may have been narrowed
 * since, or its author limited.
 */
export const isPromoted = (item: Hydrated): boolean =>
  item.author.row.limited !== true && Audience.isPublic(audienceOf(item))

const mayCome = (item: Hydrated): boolean => item.inner === undefined && isPromoted(item)

/** Returns the hashtag that brings the post into the viewer's home timeline. Undefined if none does. */
export const followedTagOf = ({ tags }: Bits, item: Hydrated): string | undefined =>
  tags !== undefined && mayCome(item) ? item.rendered.tags.find((tag) => tags.has(tag)) : undefined

/** The same for the tag of a feed. */
export const followedFeedOf = ({ tags }: Bits, item: Hydrated): string | undefined =>
  tags !== undefined && mayCome(item) ? Feeds.tagsOf(item.rendered.post).find((tag) => tags.has(tag)) : undefined

export const isInFollowedTag = (bits: Bits, item: Hydrated): boolean =>
  (followedTagOf(bits, item) ?? followedFeedOf(bits, item)) !== undefined
