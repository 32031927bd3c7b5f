/** What the app reads about the important posts of a group. */
import { infiniteQueryOptions, queryOptions, useQuery } from "@tanstack/react-query"
import { type CallAdmin, useAdmin } from "../../api/Admin.ts"
import type { Account, Entity, Post } from "../../api/Api.ts"
import { type Cursor, nextOf, type Page, partialOf } from "../../api/Pages.ts"
import { groupsRoute } from "../useChange.ts"

export interface Important {
  readonly post: Post
  readonly isAcknowledged: boolean
}

export const importantKey = (group: string): ReadonlyArray<string> => ["posts", "important", group]

/**
 * Somebody who has muted the group gets no notification. So the app also asks, while its tab is visible. The response
 * has the shape of a search's results, so likes, edits and deletions find its posts (`api/Cache.ts`).
 */
export const importantQuery = (call: CallAdmin, group: string) =>
  queryOptions({
    queryKey: importantKey(group),
    queryFn: async () => (await call("GET", `${groupsRoute}/${group}/important`)).data,
    staleTime: 0,
    refetchInterval: 60_000,
    refetchOnWindowFocus: true
  })

/** The last marked first. Only members may ask. */
export const useImportant = (group: string, isMember: boolean): ReadonlyArray<Important> => {
  const { data } = useQuery({ ...importantQuery(useAdmin(), group), enabled: isMember })
  return !isMember || data === undefined ? [] : data.statuses.map((post) => ({
    post,
    isAcknowledged: data.important.some(({ acknowledged, statusId }) => statusId === post.id && acknowledged)
  }))
}

type Counts = Omit<Entity<"WaitingMembers">, "accounts">

/** The members who have not acknowledged a post. */
export const waitingQuery = (call: CallAdmin, group: string, post: string) =>
  infiniteQueryOptions({
    queryKey: ["groups", "waiting", group, post],
    queryFn: async ({ pageParam }): Promise<Counts & Page<Account>> => {
      const { data, headers } = await call("GET", `${groupsRoute}/${group}/important/${post}/waiting`, { ...pageParam })
      const { accounts, ...counts } = data
      const isAll = accounts.length >= counts.waitingCount
      return {
        ...counts,
        items: accounts,
        next: isAll ? undefined : nextOf(headers.get("link")),
        ...partialOf(headers)
      }
    },
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: 0,
    refetchInterval: 60_000,
    refetchOnWindowFocus: true
  })
