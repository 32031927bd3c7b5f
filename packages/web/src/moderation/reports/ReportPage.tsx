/** One report: the person, the posts with those that they answer, and what a moderator can do. */
import "../../styles/forms.css"
import "../../styles/moderation.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../../accounts/PersonRow.tsx"
import { Frame } from "../../admin/Frame.tsx"
import { Split } from "../../admin/Panel.tsx"
import { moderatedAccountQuery, type ModeratedReport, reportQuery, useAdmin } from "../../api/Admin.ts"
import type { Account } from "../../api/Api.ts"
import { useMe } from "../../auth/Accounts.ts"
import type { PageProps } from "../../navigation/Page.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf, pathOfAccount } from "../../posts/Addresses.ts"
import { directionOf } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { SanctionButton } from "../sanctions/SanctionButton.tsx"
import { moderationOf } from "../Texts.ts"
import { CategoryForm } from "./CategoryForm.tsx"
import { KeptContent } from "./KeptContent.tsx"
import { Notes } from "./Notes.tsx"
import { useChange } from "./Queries.ts"
import { targetOf } from "./ReportRow.tsx"

const Target = ({ account }: { readonly account: Account }): ReactNode => {
  const texts = moderationOf(useWords())
  const { data } = useQuery(moderatedAccountQuery(useAdmin(), account.id))
  const facts = data && [texts.openReports(data.openReports), ...(data.suspendedAt === null ? [] : [texts.suspended])]
  return (
    <PersonRow account={account} reason={facts?.join(" · ") ?? "…"}>
      <a className="button" href={`/admin/people/${account.id}`}>{texts.person}</a>
    </PersonRow>
  )
}

const Buttons = ({ report }: { readonly report: ModeratedReport }): ReactNode => {
  const texts = moderationOf(useWords())
  const more = useTexts("reports", reports)
  const change = useChange()
  const { actionTaken, assignedAccount, id, ruleIds, statusIds, targetAccount } = report
  const isMine = assignedAccount?.id === useMe()?.id
  const classify = (): void => openDialog(more.change, (close) => <CategoryForm report={report} onClose={close} />)
  const button = (title: string, onClick: () => void) => (
    <button type="button" className="button" onClick={onClick}>{title}</button>
  )
  return (
    <div className="form-actions">
      <ActionButton
        action={actionTaken
          ? { title: texts.reopen, path: `reports/${id}/reopen` }
          : { title: texts.resolve, path: `reports/${id}/resolve` }}
      />
      {targetAccount && <SanctionButton account={targetAccount} report={{ id, ruleIds, statusIds }} />}
      {!isMine && button(more.assign, () => void change("POST", `reports/${id}/assign_to_self`))}
      {assignedAccount && button(more.unassign, () => void change("POST", `reports/${id}/unassign`))}
      {button(more.change, classify)}
    </div>
  )
}

const Details = ({ report }: { readonly report: ModeratedReport }): ReactNode => {
  const texts = moderationOf(useWords())
  const more = useTexts("reports", reports)
  const { account, assignedAccount, automatic, category, comment, createdAt, mayAct, rules, targetAccount } = report
  const nobody = automatic ? more.flagged : texts.reportedBy(texts.deletedAccount)
  return (
    <Split
      form={
        <section className="setting">
          <p className="quiet">
            {texts.categories[category]} · <Time at={createdAt} /> · {account
              ? <a href={pathOfAccount(account)}>{texts.reportedBy(nameOf(account))}</a>
              : nobody}
            {assignedAccount && ` · ${more.assignedTo(nameOf(assignedAccount))}`}
          </p>
          {rules.length > 0 && (
            <ul className="report-rules" aria-label={more.rules}>
              {rules.map(({ id, text }) => <li key={id} dir="auto">{text}</li>)}
            </ul>
          )}
          {comment !== "" && <blockquote dir={directionOf(comment)}>{comment}</blockquote>}
          {mayAct ? <Buttons report={report} /> : <p>{more.higherRole}</p>}
        </section>
      }
    >
      {targetAccount && <Target account={targetAccount} />}
      <KeptContent report={report} />
      <Notes report={report} />
    </Split>
  )
}

const Report = ({ id }: { readonly id: string }): ReactNode => (
  <Loaded query={useQuery(reportQuery(useAdmin(), id))}>{(report) => <Details report={report} />}</Loaded>
)

export default function ReportPage({ params }: PageProps): ReactNode {
  const texts = moderationOf(useWords())
  const id = params["id"]!
  const { data } = useQuery({ ...reportQuery(useAdmin(), id), enabled: false })
  const target = data && targetOf(data)
  const name = target && nameOf(target)
  return (
    <Frame section="reports" title={name === undefined ? texts.title : texts.reportAbout(name)} isDetail>
      <Report id={id} />
    </Frame>
  )
}
