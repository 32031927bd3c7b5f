/** The owner's options (domain/instance/Options.ts), for the sections that change them. */
import type { Options } from "@rookery/domain/instance/Options"
import { useQuery, useQueryClient, type UseQueryResult } from "@tanstack/react-query"
import { type ServerSettings, serverSettingsQuery, useAdmin } from "../api/Admin.ts"
import type { Answer } from "../api/Api.ts"
import { serverOf } from "../instance/ServerTexts.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"

export interface OwnersOptions {
  readonly query: UseQueryResult<ServerSettings>
  /** Says "Saved", or why the server refused. Resolves to whether it has saved. */
  readonly save: (change: Partial<Options>) => Promise<boolean>
}

export const useOptions = (): OwnersOptions => {
  const words = useWords()
  const call = useAdmin()
  const queries = useQueryClient()
  const settings = serverSettingsQuery(call)
  const show = (change: Partial<Options>) => ({ data: now }: Answer<ServerSettings>): void => {
    const wasOpen = queries.getQueryData(settings.queryKey)?.signUp === "open"
    queries.setQueryData(settings.queryKey, now)
    const needsApproval = change.members_only === true && wasOpen && now.signUp === "approval"
    say(needsApproval ? serverOf(words).nowByApproval : words.saved)
  }
  return {
    query: useQuery(settings),
    save: (change) =>
      call("PATCH", "settings", change).then(show(change)).then(
        () => true,
        (error: unknown) => (say(explainFailure(error, words)), false)
      )
  }
}
