/** Accepts or rejects somebody who asks to follow the viewer. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account, Api } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { relationshipQuery } from "../api/Queries.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { keptRows } from "./KeptRows.ts"

export const RequestButtons = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const { queryKey, ...query } = relationshipQuery(api, account.id)
  const { data: relationship } = useQuery({ queryKey, ...query })
  if (relationship === undefined) return <span className="button placeholder" />
  if (!relationship.requestedBy) {
    return <span className="quiet">{relationship.followedBy ? words.followsYou : words.relations.rejected}</span>
  }
  const answer =
    (send: (request: ReturnType<Api["v1"]["followRequests"]["$select"]>) => Promise<typeof relationship>) =>
    (): void => {
      keptRows.add(account.id)
      send(api.v1.followRequests.$select(account.id)).then(
        (now) => queries.setQueryData(queryKey, now),
        (error: unknown) => say(explainFailure(error, words))
      )
    }
  return (
    <span className="form-actions">
      <button type="button" className="button button-accent" onClick={answer((request) => request.authorize())}>
        {words.relations.accept}
      </button>
      <button type="button" className="button" onClick={answer((request) => request.reject())}>
        {words.relations.reject}
      </button>
    </span>
  )
}
