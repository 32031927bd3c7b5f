/** A group's join link, for those who manage the group. */
import { queryOptions, useQueryClient } from "@tanstack/react-query"
import { type CallAdmin, useAdmin } from "../../api/Admin.ts"
import { ask } from "../../parts/Ask.tsx"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { groupsRoute } from "../useChange.ts"

export const joinLinkQuery = (call: CallAdmin, { id }: Group) =>
  queryOptions({
    queryKey: ["groups", "link", id],
    queryFn: async () => (await call("GET", `${groupsRoute}/${id}/link`)).data,
    staleTime: 0
  })

interface Step {
  /** The id of the person whose role may end. Undefined if they have no role. */
  readonly person: string | undefined
  /** Without it, the step is confirmed only if it ends the link. */
  readonly question?: string
  readonly yes: string
}

/** Returns a function that asks before a step, and warns if the join link would end with the person's role. */
export const useAskBeforeRoleEnds = (group: Group): (step: Step, act: () => void) => void => {
  const words = useWords()
  const texts = useGroupTexts().link
  const call = useAdmin()
  const queries = useQueryClient()
  return ({ person, question, yes }, act) => {
    const confirm = (endsLink: boolean): void => {
      const text = [question, endsLink && texts.endsWithRole].filter(Boolean).join(" ")
      if (text === "") act()
      else ask({ text, yes, no: words.cancel }, act)
    }
    if (person === undefined) return confirm(false)
    queries.fetchQuery(joinLinkQuery(call, group)).then(
      ({ link }) => confirm(link?.dependsOn?.id === person),
      // A ban or a block matters more than the warning. If the server is away, the step itself says so.
      () => confirm(false)
    )
  }
}
