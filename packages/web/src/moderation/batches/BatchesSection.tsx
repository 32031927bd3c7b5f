/** The staff's batches, with their progress. A suspension can be undone, or followed by deletion. */
import "../../styles/batches.css"
import type { LaterAction } from "@rookery/domain/moderation/Batches"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect } from "react"
import { Paged } from "../../admin/Table.tsx"
import { useAdmin } from "../../api/Admin.ts"
import { everything } from "../../api/Changes.ts"
import { itemsOf } from "../../api/Pages.ts"
import { markStale } from "../../api/Staleness.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { Empty } from "../../parts/States.tsx"
import { HoldNotice } from "../../signUp/Hold.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { useWords } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { moderationOf } from "../Texts.ts"
import { BatchEntry } from "./BatchEntry.tsx"
import { type Batch, batchesQuery, isRunning } from "./Queries.ts"
import { Rejected } from "./Rejected.tsx"

const pollMillis = 1_000

const Row = ({ batch }: { readonly batch: Batch }): ReactNode => {
  const texts = useTexts("admin", admin).batches
  const { action, changed, id, processed, size } = batch
  // A front of the previous release sends no `nextActions`.
  const offered = batch.nextActions as ReadonlyArray<LaterAction> | undefined ?? (action === "suspend" ? ["undo"] : [])
  const isFinished = !isRunning(batch)
  const button = (next: LaterAction): ReactNode =>
    offered.includes(next) && (
      <ActionButton
        action={{
          title: texts[next],
          hint: texts.hints[next],
          path: `batches/${id}/${next}`,
          isDangerous: next === "delete"
        }}
      />
    )
  return (
    <BatchEntry batch={batch}>
      {!isFinished && <progress className="batch-progress" aria-label={texts.progress} value={processed} max={size} />}
      {action !== "reject" && action !== "delete" && (
        <a className="button" href={`/admin/people?batch_id=${id}`}>{texts.show}</a>
      )}
      {action === "reject" && (
        <button
          type="button"
          className="button"
          onClick={() => openDialog(texts.results.reject(changed), () => <Rejected batch={id} />)}
        >
          {texts.show}
        </button>
      )}
      {button("undo")}
      {button("delete")}
    </BatchEntry>
  )
}

export default function BatchesSection({ query: params }: { readonly query: URLSearchParams }): ReactNode {
  const account = params.get("account_id") ?? undefined
  const texts = useTexts("admin", admin).batches
  const queries = useQueryClient()
  const query = useInfiniteQuery({
    ...batchesQuery(useAdmin(), account),
    staleTime: 0,
    refetchInterval: ({ state: { data } }) => data !== undefined && itemsOf(data).some(isRunning) && pollMillis
  })
  const isBusy = query.data && itemsOf(query.data).some(isRunning)
  // A batch goes on after its request, and can change any list.
  useEffect(() => isBusy ? () => markStale(queries, everything) : undefined, [isBusy, queries])
  const empty = (
    <Empty title={texts.empty}>
      <a className="button" href="/admin/people">{moderationOf(useWords()).show.people}</a>
    </Empty>
  )
  return (
    <>
      <HoldNotice />
      {account !== undefined && (
        <p className="batch-note">
          <a href={`/admin/people/${encodeURIComponent(account)}`}>{texts.ofAccount}</a>
        </p>
      )}
      <Paged query={query} empty={empty}>{(batches) => batches.map((one) => <Row key={one.id} batch={one} />)}</Paged>
    </>
  )
}
