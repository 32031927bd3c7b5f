/** Shows a change of a thread's rules in all that is loaded. */
import type { QueryClient } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { changePost, findPost } from "../api/Cache.ts"
import { rulesOf } from "./Rules.ts"

/** `first` is the first post of a thread, as it is now. Its replies load again, since they repeat its rules. */
export const showRules = (queries: QueryClient, first: Post): void => {
  const [before, rules] = [findPost(queries, first.id), rulesOf(first)]
  if (first.inReplyToId || before === undefined || JSON.stringify(rulesOf(before)) === JSON.stringify(rules)) return
  changePost(queries, first.id, (post) => ({ ...post, ...rules as Partial<Post> }), true)
  reloadThreads(queries)
}

export const reloadThreads = (queries: QueryClient): void => {
  for (const kind of ["one", "thread", "later-replies"]) void queries.invalidateQueries({ queryKey: ["posts", kind] })
}
