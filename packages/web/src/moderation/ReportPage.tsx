/** One report: the person, the posts with those that they answer, and what a moderator can do. */
import "../styles/forms.css"
import "../styles/moderation.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { moderatedAccountQuery, type ModeratedReport, reportQuery, useAdmin } from "../api/Admin.ts"
import type { Account } from "../api/Api.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Time } from "../parts/Time.tsx"
import { nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { directionOf } from "../posts/Direction.ts"
import { PostView } from "../posts/PostView.tsx"
import type { PageProps } from "../Routes.ts"
import { useWords } from "../words/Words.ts"
import { ActionButton, SuspendButton } from "./Actions.tsx"
import { Ancestors } from "./Ancestors.tsx"
import { ForModerators } from "./ForModerators.tsx"
import { useMaySuspend } from "./Staff.ts"

const Posts = ({ report: { statuses } }: { readonly report: ModeratedReport }): ReactNode => {
  const { moderation: texts } = useWords()
  return (
    <section>
      <h2 className="section-title">{texts.reportedPosts}</h2>
      {statuses.length === 0 && <p className="list-end">{texts.noPosts}</p>}
      {statuses.map((post) => (
        <div key={post.id} className="reported-post">
          <div className="ancestors">
            <Ancestors post={post} />
          </div>
          <PostView post={post} />
          <ActionButton
            action={{
              title: texts.deletePost,
              hint: texts.deletePostHint,
              method: "DELETE",
              path: `posts/${post.id}`,
              isDangerous: true
            }}
          />
        </div>
      ))}
    </section>
  )
}

const Target = ({ account }: { readonly account: Account }): ReactNode => {
  const { moderation: texts } = useWords()
  const { data } = useQuery(moderatedAccountQuery(useAdmin(), account.id))
  const facts = data && [texts.openReports(data.openReports), ...(data.suspendedAt === null ? [] : [texts.suspended])]
  return (
    <PersonRow account={account} reason={facts?.join(" · ") ?? "…"}>
      <a className="button" href={`/moderation/people/${account.id}`}>{texts.person}</a>
    </PersonRow>
  )
}

const Details = ({ report }: { readonly report: ModeratedReport }): ReactNode => {
  const { moderation: texts } = useWords()
  const { account, actionTaken, category, comment, createdAt, id, targetAccount } = report
  return (
    <>
      <section className="setting">
        <p className="quiet">
          {texts.categories[category]} · <Time at={createdAt} /> · {account
            ? <a href={pathOfAccount(account)}>{texts.reportedBy(nameOf(account))}</a>
            : texts.reportedBy(texts.deletedAccount)}
        </p>
        {comment !== "" && <blockquote dir={directionOf(comment)}>{comment}</blockquote>}
        <div className="form-actions">
          <ActionButton
            action={actionTaken
              ? { title: texts.reopen, path: `reports/${id}/reopen` }
              : { title: texts.resolve, path: `reports/${id}/resolve` }}
          />
          {targetAccount && <Suspend id={targetAccount.id} />}
        </div>
      </section>
      {targetAccount && <Target account={targetAccount} />}
      <Posts report={report} />
    </>
  )
}

const Suspend = ({ id }: { readonly id: string }): ReactNode => {
  const { data } = useQuery(moderatedAccountQuery(useAdmin(), id))
  const maySuspend = useMaySuspend(data)
  return data !== undefined && maySuspend && <SuspendButton id={id} isSuspended={data.suspendedAt !== null} />
}

const Report = ({ id }: { readonly id: string }): ReactNode => (
  <Loaded query={useQuery(reportQuery(useAdmin(), id))}>{(report) => <Details report={report} />}</Loaded>
)

export default function ReportPage({ params }: PageProps): ReactNode {
  const { moderation: texts } = useWords()
  const id = params["id"]!
  const { data } = useQuery({ ...reportQuery(useAdmin(), id), enabled: false })
  const name = data?.targetAccount ? nameOf(data.targetAccount) : undefined
  return (
    <>
      <PageHeader title={name === undefined ? texts.title : texts.reportAbout(name)} hasBack />
      <ForModerators>
        <Report id={id} />
      </ForModerators>
    </>
  )
}
