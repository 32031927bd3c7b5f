/** Likes and reactions. The change shows at once, and is taken back if the server refuses it. */
import { useQueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost } from "../api/Cache.ts"
import { saveInOrder } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { type Like, likeOf, withLike } from "./Likes.ts"

const send = (api: Api, id: string, like: Like): Promise<Like> => {
  if (typeof like === "object") return api.x.statuses.$select(id).reaction.update({ emoji: like.name }).then(likeOf)
  const target = api.v1.statuses.$select(id)
  return (like ? target.favourite() : target.unfavourite()).then(() => like)
}

export const useLike = (post: Post): (like: Like) => void => {
  const api = useApi()
  const queries = useQueryClient()
  const words = useWords()
  const show = (like: Like) => changePost(queries, post.id, (current) => withLike(current, like), true)
  return (like) => {
    const change = { key: ["favourited", post.id], before: likeOf(post), send: () => send(api, post.id, like), show }
    show(like)
    saveInOrder(queries, change).catch((error: unknown) => say(explainFailure(error, words)))
  }
}
