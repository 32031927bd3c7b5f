/** Shows the number of unread notifications and chats on the icon of the installed app. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import { useEffect } from "react"
import { useApi } from "../api/ApiContext.ts"
import { conversationsQuery } from "../api/ListQueries.ts"
import { unreadQuery } from "../api/NotificationQueries.ts"
import { itemsOf } from "../api/Pages.ts"
import { useMe } from "../auth/Accounts.ts"
import { chatsOf } from "../conversations/Chats.ts"
import type { Badge } from "./WorkerBadge.ts"

const show = (badge: Badge): void => {
  if (!("setAppBadge" in navigator)) return
  // iOS refuses a badge until notifications are allowed.
  navigator.setAppBadge(badge.count).catch(() => {})
  if ("serviceWorker" in navigator) navigator.serviceWorker.controller?.postMessage({ badge }, [])
}

export const useAppBadge = (): void => {
  const api = useApi()
  const account = useMe()?.id
  // The badges of the menu keep both queries current.
  const notifications = useQuery({ ...unreadQuery(api), enabled: false })
  const conversations = useInfiniteQuery({ ...conversationsQuery(api), enabled: false }).data
  const count = notifications.data === undefined || conversations === undefined
    ? undefined
    : notifications.data + chatsOf(itemsOf(conversations)).filter(({ isUnread }) => isUnread).length
  // An unchanged count is shown again after each read, since the worker may have raised the badge meanwhile.
  const { isFetching } = notifications
  useEffect(() => {
    if (count !== undefined && !isFetching) show({ account, count })
  }, [account, count, isFetching])
  useEffect(() => () => show({ account: undefined, count: 0 }), [])
}
