/** The open or the resolved reports. Open ones can be resolved together. */
import { resolvedAtOnceMax } from "@rookery/domain/moderation/Reports"
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { EmptyQueue } from "../../admin/EmptyQueue.tsx"
import { reportsQuery, useAdmin } from "../../api/Admin.ts"
import { itemsOf } from "../../api/Pages.ts"
import { useMe } from "../../auth/Accounts.ts"
import { PagedList } from "../../parts/LongList.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { moderationOf } from "../Texts.ts"
import { ReportRow, targetOf } from "./ReportRow.tsx"

const OpenReports = (): ReactNode => {
  const moderation = moderationOf(useWords())
  const texts = useTexts("reports", reports)
  const me = useMe()
  const [isMine, setMine] = useState(false)
  const [ticked, setTicked] = useState<ReadonlyArray<string>>([])
  const query = useInfiniteQuery(
    reportsQuery(useAdmin(), { resolved: false, ...(isMine && me ? { assignedAccountId: me.id } : {}) })
  )
  const offered = query.data === undefined ? [] : itemsOf(query.data).flatMap(({ id, mayAct }) => mayAct ? [id] : [])
  const ids = offered.filter((id) => ticked.includes(id))
  const isFull = ids.length === Math.min(offered.length, resolvedAtOnceMax)
  return (
    <>
      <div className="report-tools">
        <label className="choice">
          <input
            type="checkbox"
            disabled={offered.length === 0}
            checked={ids.length > 0 && isFull}
            onChange={({ target }) => setTicked(target.checked ? offered.slice(0, resolvedAtOnceMax) : [])}
          />
          <span>{texts.selectAll}</span>
        </label>
        <label className="choice">
          <input type="checkbox" checked={isMine} onChange={({ target }) => setMine(target.checked)} />
          <span>{texts.onlyMine}</span>
        </label>
        {ids.length > 0
          && (
            <ActionButton
              action={{
                title: texts.resolveSelected(ids.length),
                path: "reports/resolve",
                fields: { ids },
                onDone: () => setTicked([])
              }}
            />
          )}
      </div>
      <PagedList
        query={query}
        empty={<EmptyQueue title={moderation.noOpen} hint={moderation.noOpenHint} />}
      >
        {(report) => {
          const account = targetOf(report)
          const isTicked = ids.includes(report.id)
          return (
            <div key={report.id} className="report-choice">
              <label className="choice">
                <input
                  type="checkbox"
                  aria-label={texts.select(account ? nameOf(account) : moderation.deletedAccount)}
                  disabled={!report.mayAct || (isFull && !isTicked)}
                  checked={isTicked}
                  onChange={() => setTicked(isTicked ? ids.filter((id) => id !== report.id) : [...ids, report.id])}
                />
              </label>
              <ReportRow report={report} />
            </div>
          )
        }}
      </PagedList>
    </>
  )
}

const ResolvedReports = (): ReactNode => (
  <PagedList
    query={useInfiniteQuery(reportsQuery(useAdmin(), { resolved: true }))}
    empty={<EmptyQueue title={moderationOf(useWords()).noResolved} />}
  >
    {(report) => <ReportRow key={report.id} report={report} />}
  </PagedList>
)

export default function ReportQueue({ query }: { readonly query: URLSearchParams }): ReactNode {
  const texts = moderationOf(useWords())
  const isResolved = query.get("show") === "resolved"
  return (
    <>
      <nav className="tabs" aria-label={texts.show.open}>
        <a href="/admin/reports" aria-current={isResolved ? undefined : "page"}>{texts.open}</a>
        <a href="/admin/reports?show=resolved" aria-current={isResolved ? "page" : undefined}>{texts.show.resolved}</a>
      </nav>
      {isResolved ? <ResolvedReports /> : <OpenReports />}
    </>
  )
}
