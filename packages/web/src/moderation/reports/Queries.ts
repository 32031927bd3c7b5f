/** What moderators read about reports. Everything under `admin` loads again after an action. */
import { queryOptions } from "@tanstack/react-query"
import { type CallAdmin, type SendChange, useAdmin } from "../../api/Admin.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"

const adminQuery = <Path extends string>(call: CallAdmin, path: Path) =>
  queryOptions({ queryKey: ["admin", path], queryFn: async () => (await call("GET", path)).data })

export const notesQuery = (call: CallAdmin, id: string) => adminQuery(call, `reports/${id}/notes`)

export const keywordsQuery = (call: CallAdmin) => adminQuery(call, "keywords")

/** Returns a function that sends a change, and resolves to whether the server accepted it. It says why not. */
export const useChange = (): SendChange => {
  const words = useWords()
  const call = useAdmin()
  return (...request) =>
    call(...request).then(() => {
      return true
    }, (error: unknown) => {
      say(explainFailure(error, words))
      return false
    })
}
