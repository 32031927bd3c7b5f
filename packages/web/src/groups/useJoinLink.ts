/** A group's join link, for those who manage the group. */
import { useQuery } from "@tanstack/react-query"
import { useAdmin } from "../api/Admin.ts"
import type { Group } from "./Group.ts"
import { useGroupTexts } from "./Texts.ts"
import { groupsRoute } from "./useChange.ts"

export const useJoinLink = (group: Group, enabled = true) => {
  const call = useAdmin()
  return useQuery({
    queryKey: ["groups", "link", group.id],
    queryFn: async () => (await call("GET", `${groupsRoute}/${group.id}/link`)).data,
    enabled,
    staleTime: 0
  })
}

interface LinkWarning {
  readonly isLoading: boolean
  /** The warning for a step that ends this person's role. Undefined unless the join link would end with that role. */
  readonly warningFor: (person: string | undefined) => string | undefined
}

export const useLinkWarning = (group: Group, mayManage: boolean): LinkWarning => {
  const texts = useGroupTexts().link
  const { data, isLoading } = useJoinLink(group, mayManage)
  const maker = mayManage ? data?.link?.dependsOn?.id : undefined
  return { isLoading, warningFor: (person) => maker !== undefined && maker === person ? texts.endsWithRole : undefined }
}

export const withWarning = (question: string, warning: string | undefined): string =>
  warning === undefined ? question : `${question} ${warning}`
