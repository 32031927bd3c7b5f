/** What a member chooses for themselves: whether the group is in Home, and whether it notifies them. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { useApi } from "../api/ApiContext.ts"
import { removeWhere } from "../api/Cache.ts"
import { home } from "../api/Queries.ts"
import { saveQuery } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { catchUpWithFollow } from "../timelines/Followees.ts"
import { useWords } from "../words/Words.ts"
import { type Group, groupOf, type Membership } from "./Group.ts"
import { groupQuery } from "./Queries.ts"
import { useGroupTexts } from "./Texts.ts"
import { groupsRoute } from "./useChange.ts"

export const Choices = ({ id }: { readonly id: string }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const api = useApi()
  const call = useAdmin()
  const queries = useQueryClient()
  const query = groupQuery(api, id)
  const membership = useQuery({ ...query, enabled: false }).data?.membership
  if (!membership) return null
  const choose = (choice: Partial<Pick<Membership, "home" | "notify">>): void => {
    const send = async (): Promise<Group> => (await call("PATCH", `${groupsRoute}/${id}/membership`, choice)).data
    saveQuery(queries, query.queryKey, { membership: { ...membership, ...choice } }, send).then(() => {
      if (choice.home === true) catchUpWithFollow(api, queries)
      if (choice.home === false) removeWhere(queries, (post) => groupOf(post)?.id === id, home)
    }, (error: unknown) => say(explainFailure(error, words)))
  }
  return (
    <div className="dialog-body">
      <Switch label={texts.home} isOn={membership.home} onChange={(isOn) => choose({ home: isOn })} />
      <Switch label={texts.notify} isOn={membership.notify} onChange={(notify) => choose({ notify })} />
    </div>
  )
}
