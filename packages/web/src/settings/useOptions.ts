/** The owner's options (domain/instance/Options.ts), for the sections that change them. */
import type { Options } from "@rookery/domain/instance/Options"
import { useQuery, useQueryClient, type UseQueryResult } from "@tanstack/react-query"
import { type ServerSettings, serverSettingsQuery, useAdmin } from "../api/Admin.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"

export interface OwnersOptions {
  readonly query: UseQueryResult<ServerSettings>
  /** Says "Saved", or why the server refused. */
  readonly save: (change: Partial<Options>) => Promise<void>
}

export const useOptions = (): OwnersOptions => {
  const words = useWords()
  const call = useAdmin()
  const queries = useQueryClient()
  const settings = serverSettingsQuery(call)
  const show = ({ data }: { readonly data: unknown }): void => {
    queries.setQueryData(settings.queryKey, data as ServerSettings)
    say(words.saved)
  }
  return {
    query: useQuery(settings),
    save: (change) =>
      call("PATCH", "settings", change).then(show, (error: unknown) => void say(explainFailure(error, words)))
  }
}
