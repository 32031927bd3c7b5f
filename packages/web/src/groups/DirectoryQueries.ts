/** Lists of groups and of their members. Unlike `Queries.ts`, this module is not in the app's first scripts. */
import { infiniteQueryOptions, keepPreviousData, queryOptions } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"
import type { Group } from "./Group.ts"

export const mayCreateQuery = (api: Api) =>
  queryOptions({ queryKey: ["may-create-group"], queryFn: async () => (await api.x.groups.permission.fetch()).allowed })

const pageSize = 40

/** Groups that match a text, the largest first. The staff's list also has hidden and suspended ones. */
export const directoryQuery = (api: Api, q: string, isForStaff = false) =>
  infiniteQueryOptions({
    queryKey: ["groups", "directory", q, isForStaff],
    queryFn: async ({ pageParam: offset }): Promise<Page<Group>> => {
      const { groups } = isForStaff ? api.x.admin : api.x
      const page = await readPage(
        (params) => groups.fetch.$raw({ q, offset: Number(offset), ...params }),
        undefined,
        pageSize
      )
      const isLast = page.items.length < pageSize
      return { ...page, next: isLast ? undefined : { offset: String(Number(offset) + pageSize) } }
    },
    initialPageParam: "0",
    getNextPageParam: (page) => page.next?.["offset"],
    placeholderData: keepPreviousData
  })

export const membersQuery = (api: Api, id: string) =>
  infiniteQueryOptions({
    queryKey: ["groups", "members", id],
    queryFn: ({ pageParam }) => readPage(api.x.groups.$select(id).members.list.$raw, pageParam, pageSize),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: 0
  })
