/** The first page of the administration area: what waits, how the community does, and what the staff did last. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { logQuery, reportsQuery, useAdmin } from "../api/Admin.ts"
import { isAdmin, isOwner } from "../auth/Roles.ts"
import { Charts } from "../insights/ChartsSection.tsx"
import { LogTable } from "../moderation/LogTable.tsx"
import { ReportRow } from "../moderation/reports/ReportRow.tsx"
import { moderationOf } from "../moderation/Texts.ts"
import { FailingJobs } from "../operations/FailingJobs.tsx"
import { LastBackup } from "../operations/LastBackup.tsx"
import { Problems } from "../operations/Problems.tsx"
import { operationsOf } from "../operations/Texts.ts"
import { Icon } from "../parts/Icon.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { HoldNotice, ProtectionOffer } from "../signUp/Hold.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { Frame } from "./Frame.tsx"
import { sections } from "./Sections.ts"
import { countsOf, countText, useWaiting, type Waiting } from "./Waiting.ts"

const reportsShown = 3
const entriesShown = 5

const Queues = ({ waiting }: { readonly waiting: Waiting }): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("admin", admin)
  const { away = [], failingJobs } = waiting
  const tile = ([name, count]: readonly [string, number]): ReactNode => {
    const isStatus = name === "status"
    return (!isStatus || failingJobs !== undefined) && (
      <li key={name}>
        <a href={`/admin/${name}`} data-waits={count > 0}>
          <span>{isStatus ? texts.problems.title : sections.find((one) => one.name === name)!.texts(words).title}</span>
          <strong>{countText(count, code)}</strong>
          <span className="admin-queue-state">
            {count > 0 ? texts.review : isStatus ? texts.problems.none : texts.nothingWaits}
            <Icon name={count > 0 ? "caretRight" : "check"} />
          </span>
        </a>
      </li>
    )
  }
  return (
    <>
      {away.length > 0 && (
        <p className="prose field-error" role="alert">
          {operationsOf(words).away(new Intl.ListFormat(code).format(away))}
        </p>
      )}
      <ul className="admin-queues">{Object.entries(countsOf(waiting)).map(tile)}</ul>
    </>
  )
}

interface BlockProps {
  readonly title: string
  /** The section that has all of it. */
  readonly href: string
  readonly children: ReactNode
}

/** Phones leave these out, so that the sections are near. */
const Block = ({ children, href, title }: BlockProps): ReactNode => (
  <section className="admin-block admin-wide-only">
    <header>
      <h2>{title}</h2>
      <a href={href}>{useTexts("admin", admin).seeAll}</a>
    </header>
    {children}
  </section>
)

const Overview = (): ReactNode => {
  const { show } = moderationOf(useWords())
  const texts = useTexts("admin", admin)
  const call = useAdmin()
  const own = useOwnAccount().data
  const reports = useInfiniteQuery({ ...reportsQuery(call, { resolved: false }), staleTime: 0 }).data?.pages[0]?.items
    .filter(({ mayAct }) => mayAct)
  // The log's own list stops reloading once it has many pages.
  const log = logQuery(call)
  const entries = useInfiniteQuery({ ...log, queryKey: [...log.queryKey, "latest"], staleTime: 0 }).data?.pages[0]
    ?.items
  return (
    <>
      <HoldNotice />
      <Problems />
      <Loaded query={useWaiting()}>{(waiting) => <Queues waiting={waiting} />}</Loaded>
      <LastBackup />
      {isOwner(own) && <ProtectionOffer />}
      <FailingJobs />
      {reports !== undefined && reports.length > 0 && (
        <Block title={show.open} href="/admin/reports">
          {reports.slice(0, reportsShown).map((report) => <ReportRow key={report.id} report={report} />)}
        </Block>
      )}
      {isAdmin(own) && (
        <Block title={texts.lastMonth} href="/admin/analytics">
          <Charts days={30} keys={["new_users", "active_users", "statuses"]} />
        </Block>
      )}
      {entries !== undefined && entries.length > 0 && (
        <Block title={show.log} href="/admin/log">
          <LogTable entries={entries.slice(0, entriesShown)} />
        </Block>
      )}
    </>
  )
}

export default function OverviewPage(): ReactNode {
  return (
    <Frame title={useWords().setup.administration} hint={useTexts("admin", admin).overviewHint}>
      <Overview />
    </Frame>
  )
}
