/** Whether followers can see that the person is online. */
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useWords } from "../words/Words.ts"
import { preferencesOf } from "./Texts.ts"

const path = "/api/x/presence"
const queryKey = ["presence"]

export const PresenceSwitch = (): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).privacy
  const call = useAdmin()
  const queries = useQueryClient()
  const query = useQuery({ queryKey, queryFn: async () => (await call("GET", path)).data })
  const { isPending, mutate, variables } = useMutation({
    mutationFn: (visible: boolean) => call("PUT", path, { visible }),
    networkMode: "always",
    scope: { id: "presence" },
    onSuccess: ({ data }) => {
      queries.setQueryData(queryKey, data)
      say(words.saved)
    },
    onError: (error) => say(explainFailure(error, words))
  })
  return (
    <Loaded query={query}>
      {({ visible }) => (
        <Switch
          label={texts.presence}
          hint={texts.presenceHint}
          isOn={isPending ? variables : visible}
          onChange={mutate}
        />
      )}
    </Loaded>
  )
}
