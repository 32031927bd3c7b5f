/** The staff's batches, with their progress. A suspension can be undone, or followed by deletion. */
import "../../styles/batches.css"
import { type LaterAction, mayFollow } from "@rookery/domain/moderation/Batches"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect } from "react"
import { Paged } from "../../admin/Table.tsx"
import { useAdmin } from "../../api/Admin.ts"
import { everything } from "../../api/Changes.ts"
import { itemsOf } from "../../api/Pages.ts"
import { markStale } from "../../api/Staleness.ts"
import { isAdmin } from "../../auth/Roles.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { Empty } from "../../parts/States.tsx"
import { useOwnAccount } from "../../settings/useOwnAccount.ts"
import { HoldNotice } from "../../signUp/Hold.tsx"
import { Entry } from "../../signUp/Parts.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import * as Times from "../../words/Times.ts"
import { useLocale, useWords } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { moderationOf } from "../Texts.ts"
import { type Batch, batchesQuery } from "./Queries.ts"
import { Rejected } from "./Rejected.tsx"

const pollMillis = 1_000

const isRunning = ({ processed, size }: Batch): boolean => processed < size

const Row = ({ batch }: { readonly batch: Batch }): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).batches
  const mayDelete = isAdmin(useOwnAccount().data)
  const { action, byUsername, changed, createdAt, id, processed, reason, size } = batch
  const isFinished = !isRunning(batch)
  const skipped = isFinished ? size - changed : 0
  const button = (next: LaterAction): ReactNode =>
    mayFollow(next, action, isFinished) && (next !== action || skipped > 0) && (
      <ActionButton
        action={{
          title: texts[next],
          hint: texts.hints[next],
          path: `batches/${id}/${next}`,
          isDangerous: next === "delete"
        }}
      />
    )
  const facts = [
    skipped > 0 && texts.skipped(skipped),
    byUsername && `@${byUsername}`,
    Times.full(Date.parse(createdAt), code)
  ]
  return (
    <Entry title={texts.results[action](changed)} text={reason} facts={facts}>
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
      {mayDelete && button("delete")}
    </Entry>
  )
}

export default function BatchesSection(): ReactNode {
  const texts = useTexts("admin", admin).batches
  const queries = useQueryClient()
  const query = useInfiniteQuery({
    ...batchesQuery(useAdmin()),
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
      <Paged query={query} empty={empty}>{(batches) => batches.map((one) => <Row key={one.id} batch={one} />)}</Paged>
    </>
  )
}
