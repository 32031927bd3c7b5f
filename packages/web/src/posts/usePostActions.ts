/** Likes, reposts and bookmarks. The change shows at once, and is taken back if the server refuses it. */
import { useQueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost } from "../api/Cache.ts"
import { saveInOrder } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useLike } from "../reactions/useLike.ts"
import { useWords } from "../words/Words.ts"

type Mark = "reblogged" | "bookmarked"

const counts = { reblogged: "reblogsCount", bookmarked: undefined } as const

/** Lists load at different times, so some copies of a post may have the wanted value already. */
const withMark = (post: Post, mark: Mark, isSet: boolean): Post => {
  if (post[mark] === isSet) return post
  const count = counts[mark]
  return {
    ...post,
    [mark]: isSet,
    ...(count === undefined ? {} : { [count]: Math.max(0, post[count] + (isSet ? 1 : -1)) })
  }
}

const send = (api: Api, { id, ...post }: Post, mark: Mark): Promise<unknown> => {
  const target = api.v1.statuses.$select(id)
  if (mark === "reblogged") return post.reblogged ? target.unreblog() : target.reblog()
  return post.bookmarked ? target.unbookmark() : target.bookmark()
}

/** Returns a function that sets a mark of the post, or removes it. */
export const useToggle = (post: Post): (mark: Mark | "favourited") => void => {
  const api = useApi()
  const queries = useQueryClient()
  const words = useWords()
  const setLike = useLike(post)
  return (mark) => {
    if (mark === "favourited") return setLike(!post.favourited)
    const wasSet = post[mark]
    const show = (isSet: boolean) => changePost(queries, post.id, (current) => withMark(current, mark, isSet), true)
    show(!wasSet)
    const change = { key: [mark, post.id], before: wasSet, send: () => send(api, post, mark).then(() => !wasSet), show }
    saveInOrder(queries, change).catch((error: unknown) => say(explainFailure(error, words)))
  }
}
