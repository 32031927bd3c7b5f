/** The field of an invitation to the server that puts new members into groups. It offers those that one moderates. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { nameOf } from "../../posts/Addresses.ts"
import { moderates } from "../Group.ts"
import { myGroupsQuery } from "../Queries.ts"
import { useGroupTexts } from "../Texts.ts"

export const InvitedGroups = (): ReactNode => {
  const texts = useGroupTexts()
  const groups = (useQuery(myGroupsQuery(useApi())).data ?? []).filter(moderates)
  return groups.length > 0 && (
    <fieldset className="field">
      <legend>{texts.invitedTo}</legend>
      {groups.map((group) => (
        <label key={group.id} className="choice">
          <input type="checkbox" name="group_ids[]" value={group.id} />
          <span>{nameOf(group)}</span>
        </label>
      ))}
    </fieldset>
  )
}
