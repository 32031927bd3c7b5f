/**
 * The viewer's relation to a person: follows, mutes, blocks and more. Changes show at once, and are taken back if the
 * server refuses them.
 */
import { useQueryClient } from "@tanstack/react-query"
import type { Account, Api, Relationship } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { removeAuthor } from "../api/Cache.ts"
import { home, relationshipQuery } from "../api/Queries.ts"
import { saveQuery } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { catchUpWithFollow } from "../timelines/Followees.ts"
import { useWords } from "../words/Words.ts"
import { keptRows } from "./KeptRows.ts"

type Target = ReturnType<Api["v1"]["accounts"]["$select"]>

/** `expected` is what changes. `send` tells the server, and `onDone` runs when it has agreed. */
export type ChangeRelation = (
  expected: Partial<Relationship>,
  send: (target: Target) => Promise<Relationship>,
  onDone?: () => void
) => void

/** For a form: the returned function rejects if the server refuses the change. */
export const useSaveRelation = (account: Pick<Account, "id">) => {
  const api = useApi()
  const queries = useQueryClient()
  const { queryKey } = relationshipQuery(api, account.id)
  return async (...[expected, send]: Parameters<ChangeRelation>): Promise<void> => {
    keptRows.add(account.id)
    await saveQuery(queries, queryKey, expected, () => send(api.v1.accounts.$select(account.id)))
    if (expected.blocking === true || expected.muting === true) removeAuthor(queries, account.id)
    else if (expected.following === false) removeAuthor(queries, account.id, home)
    else if (expected.following === true || expected.muting === false) catchUpWithFollow(api, queries)
  }
}

export const useChangeRelation = (account: Pick<Account, "id">): ChangeRelation => {
  const save = useSaveRelation(account)
  const words = useWords()
  return (expected, send, onDone) =>
    void save(expected, send).then(onDone, (error: unknown) => say(explainFailure(error, words)))
}
