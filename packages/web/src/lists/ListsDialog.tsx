/** Chooses the lists that a person is in. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { List } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { listsQuery, listsWithQuery } from "../api/ListQueries.ts"
import { saveInOrder } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import type { PersonDialogProps } from "../relations/BlockDialog.tsx"
import { useWords } from "../words/Words.ts"
import { listsOf } from "./Texts.ts"

export default function ListsDialog({ account, onClose }: PersonDialogProps): ReactNode {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const all = useQuery(listsQuery(api))
  const containing = useQuery(listsWithQuery(api, account.id))
  const { queryKey } = listsWithQuery(api, account.id)
  if (all.data === undefined || containing.data === undefined) {
    const retry = (): void => void Promise.all([all.refetch(), containing.refetch()])
    return all.isError || containing.isError ? <Failed onRetry={retry} /> : <Loading />
  }
  const chosen = new Set(containing.data.map(({ id }) => id))
  const toggle = (list: List) => (): void => {
    const members = api.v1.lists.$select(list.id).accounts
    const ids = { accountIds: [account.id] }
    const before = chosen.has(list.id)
    const show = (isIn: boolean): void => {
      void queries.cancelQueries({ queryKey })
      queries.setQueryData(queryKey, (now = []) => [...now.filter(({ id }) => id !== list.id), ...isIn ? [list] : []])
    }
    const send = (): Promise<boolean> => (before ? members.remove(ids) : members.create(ids)).then(() => !before)
    show(!before)
    saveInOrder(queries, { key: ["member", list.id, account.id], before, send, show }).catch((error: unknown) =>
      say(explainFailure(error, words))
    )
  }
  return (
    <div className="dialog-body">
      {all.data.length === 0
        ? <p>{listsOf(words).empty}. {listsOf(words).hint}</p>
        : (
          <div>
            {all.data.map((list) => (
              <label key={list.id} className="choice">
                <input type="checkbox" checked={chosen.has(list.id)} onChange={toggle(list)} />
                <span dir="auto">{list.title}</span>
              </label>
            ))}
          </div>
        )}
      <p className="form-actions">
        <button type="button" className="button button-main" onClick={onClose}>{words.close}</button>
        <a className="button" href="/lists" onClick={onClose}>
          {all.data.length === 0 ? listsOf(words).create : words.listsTitle}
        </a>
      </p>
    </div>
  )
}
