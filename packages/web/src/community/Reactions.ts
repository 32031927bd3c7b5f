/** Shows other people's reactions to announcements live. */
import type { QueryClient } from "@tanstack/react-query"
import type { Payloads } from "../api/Causes.ts"
import { only } from "../api/Changes.ts"
import { markStale } from "../api/Staleness.ts"
import { type Announcement, announcementsKey } from "./Queries.ts"

/** A new count needs no request. A first or last reaction does, since only the list has the reader's own state. */
export const showReaction = (
  queries: QueryClient,
  { announcementId, count, name }: Payloads["announcement.reaction"]
): void => {
  const all = queries.getQueryData<ReadonlyArray<Announcement>>(announcementsKey)
  const known = all?.find(({ id }) => id === announcementId)?.reactions.find((one) => one.name === name)
  if (known === undefined || !count) {
    markStale(queries, only(announcementsKey), true)
  } else {
    const reactionsOf = ({ reactions }: Announcement) => reactions.map((one) => one === known ? { ...one, count } : one)
    queries.setQueryData(announcementsKey, all!.map((one) => ({ ...one, reactions: reactionsOf(one) })))
  }
}
