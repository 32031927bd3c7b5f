/** Accepts or dismisses the selected notification requests, or blocks their senders. */
import { blocksMax } from "@rookery/domain/notifications/SafetyMode"
import { useInfiniteQuery, useMutation, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { useApi } from "../api/ApiContext.ts"
import { removeAuthor } from "../api/Cache.ts"
import { whenFresh } from "../api/Reloading.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { type RequestList, requestsQuery } from "./Requests.ts"
import { notifiedOf } from "./Texts.ts"

interface BulkActionsProps {
  readonly list: RequestList
  /** Ids of requests. Those that have left the list do not count. */
  readonly selected: ReadonlySet<string>
  readonly onSelect: (ids: ReadonlySet<string>) => void
}

/** "Select all" loads this many more pages at most, to stay well within a token's rate limit. */
const pagesMax = 24

const paths = {
  accept: "/api/v1/notifications/requests/accept",
  block: "/api/x/notifications/requests/block",
  dismiss: "/api/v1/notifications/requests/dismiss"
}

export const BulkActions = ({ list, onSelect, selected }: BulkActionsProps): ReactNode => {
  const words = useWords()
  const texts = notifiedOf(words).bulk
  const api = useApi()
  const call = useAdmin()
  const queries = useQueryClient()
  const query = useInfiniteQuery({ ...requestsQuery(api, list), refetchOnMount: false })
  const { isPending, mutate: run } = useMutation({
    mutationFn: (work: () => Promise<void>) => work(),
    networkMode: "always",
    onError: (error) => say(explainFailure(error, words))
  })
  const requestsOf = ({ data }: typeof query) => data?.pages.flatMap(({ items }) => items) ?? []
  const listed = requestsOf(query)
  const chosen = listed.filter(({ id }) => selected.has(id))
  if (listed.length === 0) return null

  const selectAll = async (): Promise<void> => {
    let loaded = query
    for (let page = 0; page < pagesMax && loaded.hasNextPage; page++) {
      loaded = await query.fetchNextPage({ cancelRefetch: false, throwOnError: true })
    }
    onSelect(new Set(requestsOf(loaded).map(({ id }) => id)))
  }
  const settle = (action: keyof typeof paths) => async (): Promise<void> => {
    for (let at = 0; at < chosen.length; at += blocksMax) {
      const part = chosen.slice(at, at + blocksMax)
      await call("POST", paths[action], { id: part.map(({ id }) => id) })
      for (const { account } of action === "block" ? part : []) removeAuthor(queries, account.id)
      // The buttons count down.
      onSelect(new Set(chosen.slice(at + blocksMax).map(({ id }) => id)))
    }
    await whenFresh(queries)
  }
  const block = (): void =>
    ask(
      { text: texts.question(chosen.length), yes: words.relations.blockNow, no: words.cancel },
      () => run(settle("block"))
    )

  const hasAll = chosen.length === listed.length
  const cannotAct = isPending || chosen.length === 0
  return (
    <div className="form-actions request-actions">
      <button
        type="button"
        className="button"
        disabled={isPending}
        onClick={() => hasAll ? onSelect(new Set()) : run(selectAll)}
      >
        {hasAll ? texts.selectNone : texts.selectAll}
      </button>
      <button type="button" className="button" disabled={cannotAct} onClick={() => run(settle("accept"))}>
        {texts.accept(chosen.length)}
      </button>
      <button type="button" className="button" disabled={cannotAct} onClick={() => run(settle("dismiss"))}>
        {texts.dismiss(chosen.length)}
      </button>
      <button type="button" className="button" disabled={cannotAct} onClick={block}>
        {texts.block(chosen.length)}
      </button>
    </div>
  )
}
