/** What the server says about itself. */
import { type QueryClient, queryOptions } from "@tanstack/react-query"
import type { mastodon } from "masto"
import type { Api } from "../api/Api.ts"

export type Announcement = mastodon.v1.Announcement & { readonly read?: boolean }

export const aboutQuery = (api: Api) =>
  queryOptions({ queryKey: ["instance", "about"], queryFn: () => api.v1.instance.extendedDescription.fetch() })

export const customEmojiQuery = (api: Api) =>
  queryOptions({
    queryKey: ["instance", "emoji"],
    queryFn: async () => await api.v1.customEmojis.list(),
    staleTime: 60_000
  })

const announcementsKey = ["instance", "announcements"]

export const announcementsQuery = (api: Api) =>
  queryOptions({
    queryKey: announcementsKey,
    queryFn: async (): Promise<ReadonlyArray<Announcement>> => await api.v1.announcements.list(),
    // The stream is closed while the page is hidden.
    refetchOnWindowFocus: "always"
  })

/** A new count needs no request. Any other change does, since only the list has the reader's own state. */
export const receiveAnnouncement = (queries: QueryClient, { event, payload }: mastodon.streaming.Event): void => {
  const { announcementId, count, name } = payload as Partial<{ announcementId: string; count: number; name: string }>
  const all = queries.getQueryData<ReadonlyArray<Announcement>>(announcementsKey)
  const known = all?.find(({ id }) => id === announcementId)?.reactions.find((one) => one.name === name)
  if (event !== "announcement.reaction" || known === undefined || !count) {
    void queries.invalidateQueries({ queryKey: announcementsKey })
  } else {
    const reactionsOf = ({ reactions }: Announcement) => reactions.map((one) => one === known ? { ...one, count } : one)
    queries.setQueryData(announcementsKey, all!.map((one) => ({ ...one, reactions: reactionsOf(one) })))
  }
}
