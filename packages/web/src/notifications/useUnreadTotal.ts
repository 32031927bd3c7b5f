/** Shows the number of unread notifications and chats in the tab's title, and on the icon of the installed app. */
import { type QueryClient, useQuery, useQueryClient } from "@tanstack/react-query"
import { useEffect, useEffectEvent, useRef } from "react"
import type { Api } from "../api/Api.ts"
import { makeApiWithoutCopies, useApi } from "../api/ApiContext.ts"
import { countUnread, unreadQuery } from "../api/NotificationQueries.ts"
import { useMe } from "../auth/Accounts.ts"
import { countUnreadChats, mayLackUnread, readUnreadConversations, useUnreadChats } from "../conversations/Queries.ts"
import { showBadge } from "../install/AppBadge.ts"
import { isOnline } from "../offline/Network.ts"
import { setUnreadTotal } from "../parts/Title.ts"
import { type Count, shareCount, type SharedCount } from "../streaming/SharedCount.ts"

/** A query of its own: with a new list of conversations, a chat in a hidden tab would mark its messages as read. */
const poll = (api: Api, queries: QueryClient): Promise<Count> =>
  queries.fetchQuery({
    queryKey: ["unread-total"],
    queryFn: async () => {
      const [notifications, unread] = await Promise.all([countUnread(api, queries), readUnreadConversations(api)])
      return { count: notifications + countUnreadChats(unread), isCut: mayLackUnread(unread) }
    },
    staleTime: 0,
    // A retry would wait until the tab is visible.
    retry: false
  })

export const useUnreadTotal = (): void => {
  const api = useApi()
  const queries = useQueryClient()
  const { id: account, token } = useMe()!
  // The badges of the menu keep both queries current.
  const notifications = useQuery({ ...unreadQuery(api), enabled: false })
  const chats = useUnreadChats(false)
  // An unchanged count is shown again after each read, since a poll or the worker may have raised it meanwhile.
  const isLoading = notifications.isFetching || chats.isFetching
  const total = notifications.data === undefined || chats.count === undefined || isLoading
    ? undefined
    : notifications.data + chats.count
  const known = useEffectEvent(() =>
    isOnline() && total !== undefined ? { count: total, isCut: chats.isCut } : undefined
  )
  const shared = useRef<SharedCount>(undefined)
  useEffect(() => {
    const { stop } = shared.current = shareCount(new BroadcastChannel(`unread-${account}`), {
      isHidden: () => document.hidden,
      known: () => known(),
      poll: () => poll(makeApiWithoutCopies(token), queries),
      show: ({ count, isCut }) => setUnreadTotal(count, isCut)
    })
    return () => {
      stop()
      setUnreadTotal(undefined)
      showBadge({ account: undefined, count: 0 })
    }
  }, [account, queries, token])
  useEffect(() => {
    if (total === undefined) return
    shared.current?.announce()
    showBadge({ account, count: total })
  }, [account, total])
}
