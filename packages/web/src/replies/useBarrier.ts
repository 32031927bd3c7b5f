import { useQuery } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { isOnline } from "../offline/Network.ts"
import { useReplyTexts } from "./Texts.ts"

/**
 * Says that a block or a safety mode keeps the viewer from answering or quoting a post. Undefined until that is known,
 * and after a failure: the server checks again when the post is sent.
 */
export const useBarrier = (action: "quote" | "reply", post: Post | undefined): string | undefined => {
  const api = useApi()
  const { barred } = useReplyTexts()
  const isOwnThread = post?.account.id === useMe()?.id && !post?.inReplyToId
  const { data, isError } = useQuery({
    queryKey: ["barriers", post?.id],
    queryFn: () => api.x.statuses.$select(post!.id).barriers.fetch(),
    enabled: post !== undefined && post.visibility !== "direct" && !isOwnThread && isOnline(),
    // A barrier that has ended must not keep anybody from writing.
    staleTime: ({ state }) => state.data?.reply === true ? 0 : 60_000,
    refetchOnWindowFocus: ({ state }) => state.data?.reply === true,
    retry: false
  })
  return data?.[action] === true && !isError && isOnline() ? barred[action] : undefined
}
