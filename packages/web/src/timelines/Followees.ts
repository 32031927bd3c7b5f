/** Updates home after a follow. The first visit does not load this module. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { loadedPosts } from "../api/Cache.ts"
import { home, timelineQuery } from "../api/Queries.ts"
import { catchUp, whenOpened } from "./CatchUp.ts"
import { isForHome, shortMax } from "./Rows.ts"

const addFollowee = (api: Api, queries: QueryClient): Promise<unknown> => {
  const { queryKey } = timelineQuery(api, home)
  const count = loadedPosts(queries, home)?.filter(isForHome).length ?? 0
  const isNearlyEmpty = count <= shortMax && queries.getQueryData(queryKey)?.pages.at(-1)?.next === undefined
  // An empty home on the screen takes waiting posts at once, without a moment of loading.
  const isEmptyOnScreen = count === 0 && location.pathname === "/"
  return isNearlyEmpty && !isEmptyOnScreen ? queries.resetQueries({ queryKey }) : catchUp(api, queries, home)
}

/**
 * Brings the posts of a new followee into home. A nearly empty home loads again, so that a new person also sees earlier
 * posts. A longer one is corrected in place, which keeps the reader's place. Home may be opening with posts from
 * before the follow.
 */
export const catchUpWithFollow = (api: Api, queries: QueryClient): void =>
  void whenOpened(queries).then(() => addFollowee(api, queries))
