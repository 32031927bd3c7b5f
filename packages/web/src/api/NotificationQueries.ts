/**
 * Notifications, as queries. Everything under `notifications` loads again when one arrives; `notified` is the list,
 * which must not move.
 */
import { kinds } from "@rookery/domain/internal/notifications/Notification"
import { infiniteQueryOptions, type QueryClient, queryOptions } from "@tanstack/react-query"
import { type Group, groupsOf, type Kind } from "../notifications/Groups.ts"
import type { Api } from "./Api.ts"
import { type Cursor, nextOf, type Page, partialOf, readPage } from "./Pages.ts"
import { postQuery } from "./Queries.ts"

export const shows = ["all", "mentions", "likes", "reposts", "follows"] as const
/** A part of the notifications. */
export type Show = (typeof shows)[number]

const kindsOf: Readonly<Record<Show, ReadonlyArray<Kind> | undefined>> = {
  all: undefined,
  mentions: ["mention", "quote"],
  likes: ["favourite"],
  reposts: ["reblog"],
  follows: ["follow", "follow_request"]
}

/** Without it, the server leaves out the kinds that Mastodon lacks. */
const everyKind: object = { supportedTypes: kinds }

/** Reads a page of groups, and keeps their posts where likes and edits find them. */
const readGroups = async (
  api: Api,
  queries: QueryClient,
  show: Show,
  cursor: Cursor | undefined
): Promise<Page<Group>> => {
  const types = kindsOf[show]
  const { data, headers } = await api.v2.notifications.list.$raw({
    limit: 30,
    ...(types === undefined ? everyKind : { types }),
    ...cursor
  })
  for (const post of data.statuses) queries.setQueryData(postQuery(api, post.id).queryKey, post)
  return { items: groupsOf(data), next: nextOf(headers.get("link")), ...partialOf(headers) }
}

export const notificationsQuery = (api: Api, show: Show) =>
  infiniteQueryOptions({
    queryKey: ["notified", show],
    queryFn: ({ client, pageParam }) => readGroups(api, client, show, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: Infinity,
    structuralSharing: false
  })

/** The newest page alone. It says what the list does not show yet. */
export const newestNotificationsQuery = (api: Api, show: Show) =>
  queryOptions({
    queryKey: ["notifications", "newest", show],
    queryFn: ({ client }) => readGroups(api, client, show, undefined),
    staleTime: Infinity,
    structuralSharing: false
  })

/** How many groups are unread. */
export const unreadQuery = (api: Api) =>
  queryOptions({
    queryKey: ["notifications", "unread"],
    queryFn: async () => (await api.v2.notifications.unreadCount.fetch(everyKind)).count
  })

/** The id of the newest notification that the person has read, on any device. */
export const readMarkerQuery = (api: Api) =>
  queryOptions({
    queryKey: ["read-marker"],
    queryFn: async () => {
      const markers = await api.v1.markers.fetch({ timeline: ["notifications"] }) as {
        readonly notifications?: { readonly lastReadId: string }
      }
      return markers.notifications?.lastReadId ?? "0"
    }
  })

export const notificationPolicyQuery = (api: Api) =>
  queryOptions({ queryKey: ["notifications", "policy"], queryFn: () => api.v2.notifications.policy.fetch() })

export const notificationRequestsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["notifications", "requests"],
    queryFn: ({ pageParam }) => readPage(api.v1.notifications.requests.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })
