/** Takes what has been undone or hidden out of a loaded list of notifications. New ones keep waiting behind the button. */
import type { Query, QueryClient } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { isNewer } from "../api/Ids.ts"
import { newestNotificationsQuery, readGroups, type Show } from "../api/NotificationQueries.ts"
import { type Cursor, itemsOf, type Page } from "../api/Pages.ts"
import type { Group, GroupPages } from "./Groups.ts"

/** Rows below these pages stay as they are until the next visit. */
const pagesMax = 5

/** The button for new notifications reads the first page after the same events. So young a copy saves a request. */
const sharedMillisMax = 1_000

const justRead = (api: Api, queries: QueryClient, { queryKey: [, show, visit] }: Query): Page<Group> | undefined => {
  const state = queries.getQueryState(newestNotificationsQuery(api, show as Show, visit as string).queryKey)
  return state?.isInvalidated === false && Date.now() - state.dataUpdatedAt < sharedMillisMax ? state.data : undefined
}

/** `list` is a `notificationsQuery`. Returns whether a response was partial. */
export const refreshNotifications = async (api: Api, queries: QueryClient, list: Query): Promise<boolean> => {
  const known = itemsOf(list.state.data as GroupPages)
  const pages: Array<Page<Group>> = []
  let cursor: Cursor | undefined = {}
  const isRead = ({ newestId }: Group): boolean =>
    cursor === undefined || (pages.length > 0 && !isNewer(cursor["max_id"]!, newestId))
  while (pages.length < pagesMax && !known.every(isRead)) {
    const shared = pages.length === 0 ? justRead(api, queries, list) : undefined
    const page: Page<Group> = shared ?? await readGroups(api, queries, list.queryKey[1] as Show, cursor)
    if (page.isPartial) return true
    pages.push(page)
    cursor = page.next
  }
  const fresh = new Map(itemsOf({ pages }).map((group) => [group.id, group]))
  const checked = new Set(known.filter(isRead))
  const corrected = (group: Group): ReadonlyArray<Group> => {
    const now = fresh.get(group.id)
    if (!checked.has(group)) return [group]
    return now === undefined ? [] : [isNewer(now.newestId, group.newestId) ? group : now]
  }
  // A next page arrives with the earlier pages as they were.
  await list.promise?.catch(() => {})
  queries.setQueryData<GroupPages>(list.queryKey, (data) => {
    if (data === undefined) return undefined
    // A group that has lost its newest notification moves down.
    const items = itemsOf(data).flatMap(corrected).sort((a, b) => isNewer(a.newestId, b.newestId) ? -1 : 1)
    return { pages: [{ ...data.pages.at(-1)!, items }], pageParams: [undefined] }
  })
  return false
}
