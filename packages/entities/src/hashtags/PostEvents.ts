/** Sends the live events of posts so that a reader who follows a hashtag gets each once. */
import type { Bus } from "@rookery/bus/Bus"
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Groups from "@rookery/domain/groups/Groups"
import type { Post } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import type { PublicTimelineEvent } from "@rookery/protocol/BusMessages"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import * as Invalidations from "../Invalidations.ts"

const hasTagTimeline = (post: Post): boolean =>
  PublicTimelines.forPost(post).some((timeline) => PublicTimelines.tagOf(timeline) !== undefined)

/**
 * Runners leave out the readers who get the post by fan-out, so the event names the account that delivers it: its group,
 * if it has one. Best effort.
 */
export const send = (
  bus: Bus["Service"],
  posts: Pick<PostStore["Service"], "groupNo">,
  kind: PublicTimelineEvent["kind"],
  post: Post
): Effect.Effect<void> => {
  const group = Groups.of(post)
  if (group === null || !hasTagTimeline(post)) return Invalidations.sendPostEvent(bus, kind, post)
  return posts.groupNo(group).pipe(
    Effect.catch((error) => Effect.as(Effect.logWarning("a live event does not name its group", error), undefined)),
    Effect.flatMap((no) => Invalidations.sendPostEvent(bus, kind, post, no))
  )
}

/**
 * Sends `delete` to the streams of the feeds that an edit took the post out of. The event names no author, so it does
 * not reach home streams, where the post may stay for another reason.
 */
export const sendLeftFeeds = (bus: Bus["Service"], before: Post, after: Post): Effect.Effect<void> => {
  const kept = Feeds.tagsOf(after)
  const topics = Feeds.tagsOf(before).filter((tag) => !kept.includes(tag)).map(PublicTimelines.ofTag)
  return topics.length === 0
    ? Effect.void
    : Invalidations.sendStreamEvent(bus, { kind: "delete", postId: String(after.id), topics, people: [] })
}
