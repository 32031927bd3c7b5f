/** Lists and followed hashtags, as queries. */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import type { Api } from "./Api.ts"
import { type Cursor, readPage } from "./Pages.ts"

export const listsQuery = (api: Api) =>
  queryOptions({ queryKey: ["lists"], queryFn: async () => await api.v1.lists.list() })

export const listQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["lists", "one", id], queryFn: () => api.v1.lists.$select(id).fetch() })

/** The viewer's lists that contain this account. */
export const listsWithQuery = (api: Api, account: string) =>
  queryOptions({
    queryKey: ["lists", "with", account],
    queryFn: async () => await api.v1.accounts.$select(account).lists.list()
  })

export const tagQuery = (api: Api, tag: string) =>
  queryOptions({
    queryKey: ["tag", tag.toLowerCase()],
    queryFn: () => api.v1.tags.$select(encodeURIComponent(tag)).fetch()
  })

export const followedTagsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["followed-tags"],
    queryFn: ({ pageParam }) => readPage(api.v1.followedTags.list.$raw, pageParam, 100),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })
