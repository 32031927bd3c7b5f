/** Puts the reader's new posts into timelines. Only the composer loads this module. */
import type { QueryClient } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { home, type TimelineName } from "../api/Queries.ts"
import { groupOf } from "../groups/Group.ts"
import { whenOpened } from "./CatchUp.ts"
import { openingKey } from "./Opening.ts"
import { isForHome } from "./Rows.ts"
import { addWaiting, showWaiting } from "./Waiting.ts"

const isPublicIn = (name: TimelineName, { tags, visibility }: Post): boolean =>
  visibility === "public" &&
  (name.kind === "public" ||
    (name.kind === "tag" && tags.some((tag) => tag.name.toLowerCase() === name.tag.toLowerCase())))

const belongsIn = (name: TimelineName, post: Post): boolean =>
  name.kind === "group" ? name.id === groupOf(post)?.id : isPublicIn(name, post)

/** Shows the waiting posts, and so the reader's own, at the top of the timeline on the screen. */
const showOwn = (queries: QueryClient, name: TimelineName): void => {
  window.scrollTo({ top: 0 })
  showWaiting(queries, name)
}

/**
 * Shows the reader's new post at once. `NewPosts` puts an answer under its parent, so that they keep their place.
 * For any other post, the timeline on the screen goes to its top if the post belongs there.
 */
export const addOwnPost = async (
  queries: QueryClient,
  post: Post,
  isAnswer = Boolean(post.inReplyToId)
): Promise<void> => {
  if (!isForHome(post)) return
  for (const { queryKey } of queries.getQueryCache().findAll({ queryKey: ["posts"], type: "active" })) {
    const name = queryKey[1] as TimelineName
    if (queryKey.length !== 2 || !belongsIn(name, post)) continue
    if (name.kind === "group" ? post.inReplyToId && name.asThreads : isAnswer) continue
    addWaiting(queries, name, [post])
    if (!isAnswer) showOwn(queries, name)
  }
  await whenOpened(queries)
  addWaiting(queries, home, [post])
  if (!isAnswer && queries.getQueryCache().find({ queryKey: openingKey })?.isActive() === true) showOwn(queries, home)
}
