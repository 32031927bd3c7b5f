import { useQuery } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { groupOf, isInPrivateGroup } from "./Group.ts"
import { groupQuery } from "./Queries.ts"

/** Whether the viewer is banned from the group of a post. False until that is known. */
export const useIsBanned = (post: Post | undefined): boolean => {
  // Whoever sees a private group's post is a member.
  const id = post === undefined || isInPrivateGroup(post) ? undefined : groupOf(post)?.id
  const query = groupQuery(useApi(), id ?? "")
  const { data } = useQuery({ ...query, enabled: id !== undefined, staleTime: 60_000, refetchInterval: false })
  return data?.membership?.state === "banned"
}
