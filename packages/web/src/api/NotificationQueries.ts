/** Notifications, as queries. `notified` is the list, which must not move when a notification arrives. */
import { groupable, kinds } from "@rookery/domain/notifications/Notification"
import { infiniteQueryOptions, type QueryClient, queryOptions } from "@tanstack/react-query"
import { type Group, groupsOf, type Kind } from "../notifications/Groups.ts"
import { readParents } from "../timelines/Parents.ts"
import type { Api, Entity } from "./Api.ts"
import { isNewer } from "./Ids.ts"
import { type Cursor, dataOf, nextOf, type Page, partialOf } from "./Pages.ts"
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

/**
 * Without `types`, the server leaves out the kinds that Mastodon lacks. With `supportedTypes` instead, a newer server
 * would count kinds that this app cannot list. Replies are grouped only among all notifications: under "Mentions", each
 * one can be read.
 */
const everyKind = { types: kinds, groupedTypes: [...groupable, "reply"] }

/** Reads a page of groups, and keeps their posts, and those that they answer, where likes and edits find them. */
export const readGroups = async (
  api: Api,
  queries: QueryClient,
  show: Show,
  cursor: Cursor | undefined
): Promise<Page<Group>> => {
  const types = kindsOf[show]
  const answer = await api.v2.notifications.list.$raw({
    limit: 30,
    ...(types === undefined ? everyKind : { types }),
    ...cursor
  })
  const { headers } = answer
  const data = dataOf(answer)
  const items = groupsOf(data)
  const mentions = items.flatMap(({ isChatLine, kind, postId }) => kind === "mention" && !isChatLine ? [postId] : [])
  const missing = data.statuses.flatMap(({ id, inReplyToId }) =>
    inReplyToId && mentions.includes(id) && !queries.getQueryData(postQuery(api, inReplyToId).queryKey)
      ? [inReplyToId]
      : []
  )
  // Before the page shows, so that nothing moves. Without its parent, a reply still links to it.
  const parents = await readParents(api, [...new Set(missing)]).catch(() => [])
  for (const post of [...parents, ...data.statuses]) queries.setQueryData(postQuery(api, post.id).queryKey, post)
  return { items, next: nextOf(headers.get("link")), ...partialOf(headers) }
}

/** Each visit has its own list (navigation/Visit.ts), so that none opens outdated. */
export const notificationsQuery = (api: Api, show: Show, visit?: string) =>
  infiniteQueryOptions({
    queryKey: ["notified", show, visit ?? ""],
    queryFn: ({ client, pageParam }) => readGroups(api, client, show, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: Infinity,
    structuralSharing: false
  })

/** The newest page alone. It says what the list does not show yet. */
export const newestNotificationsQuery = (api: Api, show: Show, visit?: string) =>
  queryOptions({
    queryKey: ["notifications", "newest", show, visit ?? ""],
    queryFn: ({ client }) => readGroups(api, client, show, undefined),
    staleTime: Infinity,
    structuralSharing: false
  })

/** The bell counts up to here. */
const countMax = 100
const mentionsPerPage = 80
/** Unread lines of chats beyond these pages count on the bell too. */
const mentionPagesMax = 5

/** Returns the ids of the unread notifications about lines of chats, newest first. */
export const readChatLines = async (api: Api, queries: QueryClient): Promise<ReadonlyArray<string>> => {
  // In a hidden tab, a retry would wait until the tab is visible, and all later polls with it.
  const markerQuery = { ...readMarkerQuery(api), retry: false }
  await queries.cancelQueries({ queryKey: markerQuery.queryKey, fetchStatus: "paused" })
  const sinceId = await queries.ensureQueryData(markerQuery)
  const mentions: Array<Group> = []
  for (let page = 0; page < mentionPagesMax && mentions.length === page * mentionsPerPage; page++) {
    const below = page === 0 ? {} : { maxId: mentions.at(-1)!.newestId }
    mentions.push(
      ...groupsOf(await api.v2.notifications.list({ types: ["mention"], limit: mentionsPerPage, sinceId, ...below }))
    )
  }
  const lines = mentions.flatMap(({ isChatLine, newestId }) => isChatLine ? [newestId] : [])
  // Another device may have moved the marker.
  const marker = lines.length === 0 ? sinceId : await queries.fetchQuery({ ...markerQuery, staleTime: 0 })
  return lines.filter((id) => isNewer(id, marker))
}

export const countAll = async (api: Api, limit: number): Promise<number> =>
  (await api.v2.notifications.unreadCount.fetch({ ...everyKind, limit })).count

/** To the API, a line of a chat is a mention like any other. */
export const countUnread = async (api: Api, queries: QueryClient): Promise<number> => {
  const all = await countAll(api, countMax)
  const { length } = all === 0 ? [] : await readChatLines(api, queries)
  return Math.max(0, (all === countMax && length > 0 ? await countAll(api, countMax + length) : all) - length)
}

/** How many groups are unread, without the lines of chats. */
export const unreadQuery = (api: Api) =>
  queryOptions({
    queryKey: ["notifications", "unread"],
    queryFn: ({ client }) => countUnread(api, client)
  })

const lastReadIn = (markers: Entity<"Markers">): string => markers.notifications?.lastReadId ?? "0"

/** The id of the newest notification that the person has read, on any device. */
export const readMarkerQuery = (api: Api) =>
  queryOptions({
    queryKey: ["read-marker"],
    queryFn: async () => lastReadIn(await api.v1.markers.fetch({ timeline: ["notifications"] }))
  })

/** The server keeps the newer marker, unless that is higher than the id of any notification. */
export const saveReadMarker = async (api: Api, queries: QueryClient, lastReadId: string): Promise<void> => {
  const saved = await api.v1.markers.create({ notifications: { lastReadId } })
  queries.setQueryData(readMarkerQuery(api).queryKey, lastReadIn(saved))
}

export const notificationPolicyQuery = (api: Api) =>
  queryOptions({ queryKey: ["notifications", "policy"], queryFn: () => api.v2.notifications.policy.fetch() })
