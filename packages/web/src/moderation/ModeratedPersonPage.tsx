/** What moderators see of an account: details, reports about it, and what happened to it. */
import { ResetFactors } from "../logIn/ResetFactors.tsx"
import "../styles/forms.css"
import "../styles/moderation.css"
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { Frame } from "../admin/Frame.tsx"
import { Split } from "../admin/Panel.tsx"
import { logQuery, type ModeratedAccount, moderatedAccountQuery, reportsQuery, useAdmin } from "../api/Admin.ts"
import { roleOf } from "../auth/Roles.ts"
import type { PageProps } from "../navigation/Page.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { Empty } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { MemberHelp } from "../signUp/MemberHelp.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { BatchEntry } from "./batches/BatchEntry.tsx"
import { batchesQuery } from "./batches/Queries.ts"
import { LogTable } from "./LogTable.tsx"
import { PostsOfAccount } from "./ModeratedPosts.tsx"
import { ReportRow } from "./reports/ReportRow.tsx"
import { AccountActions, AccountSanctions } from "./sanctions/AccountSanctions.tsx"
import { SanctionButton } from "./sanctions/SanctionButton.tsx"
import { moderationOf } from "./Texts.ts"

const History = ({ id }: { readonly id: string }): ReactNode => {
  const texts = moderationOf(useWords())
  const call = useAdmin()
  const open = useInfiniteQuery(reportsQuery(call, { resolved: false, targetAccountId: id }))
  const resolved = useInfiniteQuery(reportsQuery(call, { resolved: true, targetAccountId: id }))
  const log = useInfiniteQuery(logQuery(call, { accountId: id }))
  const batches = useInfiniteQuery(batchesQuery(call, id)).data?.pages[0]?.items ?? []
  const batchTexts = useTexts("admin", admin).batches
  // The newest page of each is enough here. Everything is in the sections for reports, batches and the log.
  const reports = [open, resolved].flatMap(({ data }) => data?.pages[0]?.items ?? [])
  const entries = log.data?.pages[0]?.items ?? []
  return (
    <>
      {log.isSuccess && entries.length + reports.length + batches.length === 0 && <Empty title={texts.noLog} />}
      {batches.length > 0 && (
        <section>
          <h2 className="section-title">{batchTexts.ofAccount}</h2>
          {batches.map((batch) => (
            <BatchEntry key={batch.id} batch={batch}>
              <a className="button" href={`/admin/batches?account_id=${id}`}>{batchTexts.open}</a>
            </BatchEntry>
          ))}
        </section>
      )}
      {reports.length > 0 && (
        <section>
          <h2 className="section-title">{texts.show.open}</h2>
          {reports.map((report) => <ReportRow key={report.id} report={report} />)}
        </section>
      )}
      {entries.length > 0 && (
        <section>
          <h2 className="section-title">{texts.show.log}</h2>
          <LogTable entries={entries} />
        </section>
      )}
    </>
  )
}

const Details = ({ found }: { readonly found: ModeratedAccount }): ReactNode => {
  const { code, words } = useLocale()
  const texts = moderationOf(words)
  const { account, createdAt, email, id, suspendedAt } = found
  const facts = [
    [texts.email, email],
    [texts.joined, Times.full(Date.parse(createdAt), code)],
    [texts.suspendedSince, suspendedAt && Times.full(Date.parse(suspendedAt), code)]
  ] as const
  return (
    <>
      <PersonRow account={account}>
        <SanctionButton account={account} />
      </PersonRow>
      <Split
        form={
          <>
            <section className="setting">
              <dl className="profile-fields facts">
                {facts.map(([name, value]) =>
                  value && (
                    <div key={name}>
                      <dt>{name}</dt>
                      <dd>{value}</dd>
                    </div>
                  )
                )}
              </dl>
              <MemberHelp id={id} />
              {found.confirmed && <ResetFactors id={id} />}
            </section>
            <AccountActions id={id} />
          </>
        }
      >
        <AccountSanctions id={id} />
        <History id={id} />
      </Split>
      <PostsOfAccount id={id} role={roleOf(found.role)} />
    </>
  )
}

const Person = ({ id }: { readonly id: string }): ReactNode => (
  <Loaded query={useQuery(moderatedAccountQuery(useAdmin(), id))}>{(found) => <Details found={found} />}</Loaded>
)

export default function ModeratedPersonPage({ params }: PageProps): ReactNode {
  const texts = moderationOf(useWords())
  const id = params["id"]!
  const { data } = useQuery({ ...moderatedAccountQuery(useAdmin(), id), enabled: false })
  return (
    <Frame section="people" title={data === undefined ? texts.about : nameOf(data.account)} isDetail>
      <Person id={id} />
    </Frame>
  )
}
