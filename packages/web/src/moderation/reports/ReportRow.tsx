/** A report in a list. */
import type { ReactNode } from "react"
import type { ModeratedReport } from "../../api/Admin.ts"
import type { Account } from "../../api/Api.ts"
import { Avatar } from "../../parts/Avatar.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { directionOf } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"

/** The reported account, or its kept profile if it was deleted. */
export const targetOf = ({ evidence, targetAccount }: ModeratedReport): Account | undefined =>
  targetAccount ?? evidence?.account

export const ReportRow = ({ report }: { readonly report: ModeratedReport }): ReactNode => {
  const texts = moderationOf(useWords())
  const more = useTexts("reports", reports)
  const { account, assignedAccount, automatic, category, comment, createdAt, id, statuses } = report
  const targetAccount = targetOf(report)
  return (
    <a className="report" href={`/admin/reports/${id}`}>
      {targetAccount ? <Avatar account={targetAccount} /> : <span />}
      <span className="report-text">
        <span className="report-title">
          <bdi className="name">{targetAccount ? nameOf(targetAccount) : texts.deletedAccount}</bdi>
          <span className="post-time">
            <Time at={createdAt} />
          </span>
        </span>
        {comment !== "" && <span className="report-comment" dir={directionOf(comment)}>{comment}</span>}
        <span className="quiet">
          {texts.categories[category]}
          {statuses.length > 0 && ` · ${texts.posts(statuses.length)}`} ·{" "}
          {automatic ? more.flagged : texts.reportedBy(account ? nameOf(account) : texts.deletedAccount)}
          {assignedAccount && ` · ${more.assignedTo(nameOf(assignedAccount))}`}
        </span>
      </span>
    </a>
  )
}
