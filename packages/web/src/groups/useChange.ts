/** Changes a group, or what somebody is to it. */
import { useQueryClient } from "@tanstack/react-query"
import { useAdmin } from "../api/Admin.ts"
import type { Method, MethodOf } from "../api/Api.ts"
import { whenFresh } from "../api/Reloading.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import type { GroupName } from "./Group.ts"

export const groupsRoute = "/api/x/groups"

/** `path` is below the group's route, such as `/join`. Shows a refusal, and then returns false. */
export type Change = <Path extends string>(
  method: MethodOf<`${typeof groupsRoute}/{id}${Path}`>,
  path: Path,
  params?: object
) => Promise<boolean>

/** A change ends when the screen shows it. */
export const useChange = ({ id }: Pick<GroupName, "id">): Change => {
  const words = useWords()
  const call = useAdmin()
  const queries = useQueryClient()
  return async (method, path, params) => {
    const isDone = await call<string, Method>(method, `${groupsRoute}/${id}${path}`, params)
      .then(() => true, (error: unknown) => (say(explainFailure(error, words)), false))
    await whenFresh(queries)
    return isDone
  }
}
