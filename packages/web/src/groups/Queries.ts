/** What the app reads about groups. */
import { infiniteQueryOptions, keepPreviousData, type QueryClient, queryOptions } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { removeWhere } from "../api/Cache.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"
import { type Group, groupOf, isInPrivateGroup, isMember } from "./Group.ts"

/** No notification tells of unread posts, or of a group that its reader has muted. So the app asks, while its tab is visible. */
const live = { refetchInterval: 60_000, refetchOnWindowFocus: true }

/** Removes the loaded posts of the private groups that the viewer is not in any more. */
const dropLost = (queries: QueryClient, isLost: (group: string) => boolean): void =>
  removeWhere(queries, (post: Post) => isInPrivateGroup(post) && isLost(groupOf(post)!.id))

export const groupQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["groups", "one", id],
    queryFn: async ({ client }) => {
      const group = await api.x.groups.$select(id).fetch()
      if (!isMember(group)) dropLost(client, (other) => other === id)
      return group
    },
    staleTime: 0,
    ...live,
    // A group of another datacenter needs a moment to admit somebody who has come with its link.
    refetchInterval: ({ state: { data, dataUpdateCount } }) =>
      data?.membership?.state === "requested" && dataUpdateCount < 10 ? 2_000 : live.refetchInterval
  })

/** The viewer's groups, with those that they asked to join or are invited to. */
export const myGroupsQuery = (api: Api) =>
  queryOptions({
    queryKey: ["groups", "mine"],
    queryFn: async ({ client }) => {
      const groups = await api.x.groups.mine.fetch()
      dropLost(client, (id) => !groups.some((group) => group.id === id && isMember(group)))
      return groups
    },
    ...live,
    // People without groups cost the server nothing.
    refetchInterval: ({ state }) => (state.data?.length ?? 0) > 0 && live.refetchInterval
  })

export const mayCreateQuery = (api: Api) =>
  queryOptions({ queryKey: ["may-create-group"], queryFn: async () => (await api.x.groups.permission.fetch()).allowed })

const pageSize = 40

/** Groups that match a text, the largest first. The staff's list also has hidden and suspended ones. */
export const directoryQuery = (api: Api, q: string, isForStaff = false) =>
  infiniteQueryOptions({
    queryKey: ["groups", "directory", q, isForStaff],
    queryFn: async ({ pageParam: offset }): Promise<Page<Group>> => {
      const items = await (isForStaff ? api.x.admin : api.x).groups.fetch({ q, offset, limit: pageSize })
      return { items, next: items.length < pageSize ? undefined : { offset: String(Number(offset) + pageSize) } }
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
