/** What the server says about itself. */
import { queryOptions } from "@tanstack/react-query"
import type { Api, Entity } from "../api/Api.ts"

export type Announcement = Entity<"Announcement">

export const aboutQuery = (api: Api) =>
  queryOptions({ queryKey: ["instance", "about"], queryFn: () => api.v1.instance.extendedDescription.fetch() })

export const customEmojiQuery = (api: Api) =>
  queryOptions({
    queryKey: ["instance", "emoji"],
    queryFn: async () => await api.v1.customEmojis.list(),
    staleTime: 60_000
  })

export const announcementsKey = ["instance", "announcements"]

export const announcementsQuery = (api: Api) =>
  queryOptions({
    queryKey: announcementsKey,
    queryFn: async (): Promise<ReadonlyArray<Announcement>> => await api.v1.announcements.list(),
    // The stream is closed while the page is hidden.
    refetchOnWindowFocus: "always"
  })
