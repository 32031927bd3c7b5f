/** Notifications that arrived while the list was open. They wait behind a button, so that the list does not move. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { useCallback, useContext, useEffect, useRef } from "react"
import { useApi } from "../api/ApiContext.ts"
import { newestNotificationsQuery, notificationsQuery, type Show } from "../api/NotificationQueries.ts"
import { VisitContext } from "../navigation/Visit.ts"
import { freshCount, type GroupPages, withNewest } from "./Groups.ts"

/** What arrives this soon after the page was opened belongs to it: nobody has begun to read. */
const openingMillis = 1_500

/** Returns how many groups wait, and a function that shows them. */
export const useFresh = (show: Show, list: GroupPages): readonly [count: number, showAll: () => void] => {
  const api = useApi()
  const queries = useQueryClient()
  const visit = useContext(VisitContext)
  const openedAt = useRef(0)
  const { data: newest } = useQuery({ ...newestNotificationsQuery(api, show, visit), initialData: () => list.pages[0] })
  const count = newest === undefined ? 0 : freshCount(list, newest)
  const { queryKey } = notificationsQuery(api, show, visit)
  const showAll = useCallback(() => {
    if (newest !== undefined) queries.setQueryData(queryKey, (before) => before && withNewest(before, newest))
  }, [newest, queries, queryKey])
  useEffect(() => {
    openedAt.current = Date.now()
  }, [])
  useEffect(() => {
    if (count > 0 && Date.now() - openedAt.current < openingMillis) showAll()
  }, [count, showAll])
  return [count, showAll]
}
