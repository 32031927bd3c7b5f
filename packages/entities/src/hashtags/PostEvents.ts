/** Sends the live events of posts so that a reader who follows a hashtag gets each once. */
import type { Bus } from "@rookery/bus/internal/Bus"
import * as Groups from "@rookery/domain/internal/groups/Groups"
import type { Post } from "@rookery/domain/internal/posts/Post"
import * as PublicTimelines from "@rookery/domain/internal/timelines/PublicTimelines"
import type { PublicTimelineEvent } from "@rookery/protocol/internal/BusMessages"
import type { PostStore } from "@rookery/store/internal/posts/PostStore"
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
