/** The number of unread notifications, also in the title of the browser's tab. */
import { useQuery } from "@tanstack/react-query"
import { useEffect } from "react"
import { useApi } from "../api/ApiContext.ts"
import { unreadQuery } from "../api/NotificationQueries.ts"
import { setUnread } from "../parts/Title.ts"

export const useUnread = (): number => {
  const { data: count = 0 } = useQuery({ ...unreadQuery(useApi()), refetchOnWindowFocus: true })
  useEffect(() => {
    setUnread(count)
    return () => setUnread(0)
  }, [count])
  return count
}
