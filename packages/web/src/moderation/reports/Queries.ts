/** What moderators read about reports. Everything under `admin` loads again after an action. */
import { queryOptions } from "@tanstack/react-query"
import { type CallAdmin, useAdmin } from "../../api/Admin.ts"
import type { Account } from "../../api/Api.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"

interface Note {
  readonly id: string
  readonly text: string
  readonly createdAt: string
  readonly account: Account | null
}

interface Keyword {
  readonly id: string
  readonly keyword: string
  readonly wholeWord: boolean
}

const adminQuery = <T>(call: CallAdmin, path: string) =>
  queryOptions({ queryKey: ["admin", path], queryFn: async () => (await call("GET", path)).data as T })

export const notesQuery = (call: CallAdmin, id: string) => adminQuery<ReadonlyArray<Note>>(call, `reports/${id}/notes`)

export const keywordsQuery = (call: CallAdmin) => adminQuery<ReadonlyArray<Keyword>>(call, "keywords")

/** Returns a function that sends a change, and resolves to whether the server accepted it. It says why not. */
export const useChange = (): (...request: Parameters<CallAdmin>) => Promise<boolean> => {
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
