/** The posts and the profile of a report, as they were when it was made. */
import type { ReactNode } from "react"
import type { ModeratedReport, ReportedPost } from "../../api/Admin.ts"
import type { Account, Entity, Post } from "../../api/Api.ts"
import { Avatar } from "../../parts/Avatar.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf, pathOfPost } from "../../posts/Addresses.ts"
import { Content } from "../../posts/PostView.tsx"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { DeletePost } from "../ModeratedPosts.tsx"
import { moderationOf } from "../Texts.ts"
import { Ancestors } from "./Ancestors.tsx"

/** Shows everything at once, and offers no vote: the post may be gone. */
const Version = ({ post }: { readonly post: Omit<Post, "poll"> & Pick<Entity<"StatusEdit">, "poll"> }): ReactNode => (
  <>
    {post.spoilerText !== "" && <p className="name" dir="auto">{post.spoilerText}</p>}
    <Content
      post={{ ...post, sensitive: post.sensitive || post.spoilerText !== "", spoilerText: "", poll: null }}
      isMain
    />
    {post.poll && <ol>{post.poll.options.map(({ title }) => <li key={title} dir="auto">{title}</li>)}</ol>}
  </>
)

const KeptPost = ({ mayAct, post }: { readonly post: ReportedPost; readonly mayAct: boolean }): ReactNode => {
  const texts = useTexts("reports", reports)
  const { earlierVersions = [], sinceReport } = post
  const shown = post.reblog ?? post
  return (
    <div className="reported-post">
      <div className="ancestors">
        <Ancestors post={post} />
      </div>
      <article className="kept">
        <p className="quiet">
          <bdi>@{shown.account.acct}</bdi> · <Time at={post.editedAt ?? post.createdAt} />{" "}
          {sinceReport && <span className="tag">{texts[sinceReport]}</span>}
        </p>
        <Version post={shown} />
        {earlierVersions.length > 0 && (
          <details>
            <summary>{texts.earlier}</summary>
            {earlierVersions.map((version) => (
              <div key={version.createdAt} className="kept">
                <Time at={version.createdAt} />
                <Version post={{ ...post, ...version }} />
              </div>
            ))}
          </details>
        )}
        {sinceReport !== "deleted" && (
          <p className="form-actions">
            <a className="button" href={pathOfPost(post)}>{texts.openPost}</a>
            {mayAct && <DeletePost id={post.id} />}
          </p>
        )}
      </article>
    </div>
  )
}

/** The server makes the HTML from plain text. */
const KeptProfile = ({ account }: { readonly account: Account }): ReactNode => (
  <details className="kept-profile">
    <summary>{useTexts("reports", reports).profile}</summary>
    <div className="kept">
      {!account.header.endsWith(".svg") && <img className="kept-header" src={account.header} alt="" loading="lazy" />}
      <Avatar account={account} size={80} />
      <p>
        <bdi className="name">{nameOf(account)}</bdi> <span className="handle">@{account.acct}</span>
      </p>
      <div className="post-text" dir="auto" dangerouslySetInnerHTML={{ __html: account.note }} />
      {account.fields.map(({ name, value }) => (
        <p key={name + value}>
          <bdi className="quiet">{name}</bdi> <bdi dangerouslySetInnerHTML={{ __html: value }} />
        </p>
      ))}
    </div>
  </details>
)

export const KeptContent = (
  { report: { evidence, mayAct, statuses } }: { readonly report: ModeratedReport }
): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("reports", reports)
  const until = evidence?.erasedAt && texts.keptUntil(Times.date(Date.parse(evidence.erasedAt), code))
  return (
    <section>
      <h2 className="section-title">{moderationOf(words).reportedPosts}</h2>
      <p className="kept-note quiet">{evidence === null ? texts.notKept : until ?? texts.keptFor(evidence.days)}</p>
      {statuses.length === 0 && <p className="list-end">{moderationOf(words).noPosts}</p>}
      {statuses.map((post) => <KeptPost key={post.id} post={post} mayAct={mayAct} />)}
      {evidence !== null && <KeptProfile account={evidence.account} />}
    </section>
  )
}
