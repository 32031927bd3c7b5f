/** Shows the number of unread notifications and chats in the tab's title, and on the icon of the installed app. */
import { type QueryClient, useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query"
import { useEffect, useEffectEvent, useRef } from "react"
import type { Api, Conversation } from "../api/Api.ts"
import { makeApiWithoutCopies, useApi } from "../api/ApiContext.ts"
import { conversationsQuery } from "../api/ListQueries.ts"
import { countUnread, unreadQuery } from "../api/NotificationQueries.ts"
import { itemsOf, readPage } from "../api/Pages.ts"
import { useMe } from "../auth/Accounts.ts"
import { chatsOf } from "../conversations/Chats.ts"
import { showBadge } from "../install/AppBadge.ts"
import { isOnline } from "../offline/Network.ts"
import { setUnreadTotal } from "../parts/Title.ts"
import { shareCount, type SharedCount } from "../streaming/SharedCount.ts"

const totalOf = (notifications: number, conversations: ReadonlyArray<Conversation>): number =>
  notifications + chatsOf(conversations).filter(({ isUnread }) => isUnread).length

/** A query of its own: with a new list of conversations, a chat in a hidden tab would mark its messages as read. */
const poll = (api: Api, queries: QueryClient): Promise<number> =>
  queries.fetchQuery({
    queryKey: ["unread-total"],
    queryFn: async () => {
      const [notifications, { items }] = await Promise.all([
        countUnread(api, queries),
        readPage(api.v1.conversations.list.$raw, undefined)
      ])
      return totalOf(notifications, items)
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
  const conversations = useInfiniteQuery({ ...conversationsQuery(api), enabled: false })
  // An unchanged count is shown again after each read, since a poll or the worker may have raised it meanwhile.
  const isLoading = notifications.isFetching || conversations.isFetching
  const total = notifications.data === undefined || conversations.data === undefined || isLoading
    ? undefined
    : totalOf(notifications.data, itemsOf(conversations.data))
  const known = useEffectEvent(() => isOnline() ? total : undefined)
  const reload = useEffectEvent(() => void Promise.all([notifications.refetch(), conversations.refetch()]))
  const shared = useRef<SharedCount>(undefined)
  useEffect(() => {
    const { stop } = shared.current = shareCount(new BroadcastChannel(`unread-${account}`), {
      isHidden: () => document.hidden,
      known: () => known(),
      poll: () => poll(makeApiWithoutCopies(token), queries),
      show: setUnreadTotal,
      reload: () => reload()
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
