import { useQuery } from "@tanstack/react-query"
import { useApi } from "../api/ApiContext.ts"
import { myGroupsQuery } from "./Queries.ts"

/** Returns the number of the viewer's groups that have unread posts or invite them. */
export const useNews = (): number =>
  (useQuery(myGroupsQuery(useApi())).data ?? [])
    .filter(({ membership }) => membership?.state === "invited" || (membership?.unreadCount ?? 0) > 0).length
