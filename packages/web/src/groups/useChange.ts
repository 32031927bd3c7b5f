/** Changes a group, or what somebody is to it. */
import { useQueryClient } from "@tanstack/react-query"
import { type CallAdmin, useAdmin } from "../api/Admin.ts"
import { say } from "../parts/Messages.tsx"
import { prohibitionOf, reasonOf } from "../parts/ReasonOf.ts"
import { useWords } from "../words/Words.ts"
import type { GroupName } from "./Group.ts"

export const groupsRoute = "/api/x/groups"

/** Groups also explain a 403, such as a ban or a missing role. */
export const refusalOf = (error: unknown): string | undefined => prohibitionOf(error) ?? reasonOf(error)

/** `path` is below the group's route, such as `/join`. Shows a refusal, and then returns false. */
export type Change = (...request: Parameters<CallAdmin>) => Promise<boolean>

/** A change ends when everything about groups that is on the screen has loaded again. */
export const useChange = ({ id }: Pick<GroupName, "id">): Change => {
  const { notDone } = useWords()
  const call = useAdmin()
  const queries = useQueryClient()
  return async (method, path, params) => {
    const isDone = await call(method, `${groupsRoute}/${id}${path}`, params)
      .then(() => true, (error: unknown) => (say(refusalOf(error) ?? notDone), false))
    await Promise.all(["groups", "admin", "notifications"].map((key) => queries.invalidateQueries({ queryKey: [key] })))
    return isDone
  }
}
