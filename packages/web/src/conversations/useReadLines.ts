/** The bell leaves out the lines of chats, so nobody would open it to mark their notifications as read. */
import { type QueryClient, useQueryClient } from "@tanstack/react-query"
import { useEffect, useEffectEvent } from "react"
import type { Api } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { countAll, readChatLines, saveReadMarker } from "../api/NotificationQueries.ts"
import { useUnreadChats } from "./Queries.ts"

/** Moves the marker past the lines, unless it would pass something else. */
const markChatLinesRead = async (api: Api, queries: QueryClient): Promise<void> => {
  const lines = await readChatLines(api, queries)
  if (lines[0] === undefined || await countAll(api, lines.length + 1) > lines.length) return
  await saveReadMarker(api, queries, lines[0])
}

/** Does so when the reader leaves a chat, if all chats are read. After each line it would cost too many requests. */
export const useReadLines = (): void => {
  const api = useApi()
  const queries = useQueryClient()
  const { count } = useUnreadChats()
  const mark = useEffectEvent(() => {
    // After a failure, the next visit of a chat or of the bell marks them.
    if (count === 0) markChatLinesRead(api, queries).catch(() => {})
  })
  useEffect(() => () => mark(), [])
}
