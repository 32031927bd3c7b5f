/** One sanction: what it is, why, for how long, and its appeal. */
import "../../styles/sanctions.css"
import type { ReactNode } from "react"
import { pathOfPost } from "../../posts/Addresses.ts"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import type { Sanction } from "./Queries.ts"

interface SanctionCardProps {
  readonly sanction: Sanction
  /** Shown above and below the facts. */
  readonly header?: ReactNode
  readonly children?: ReactNode
}

export const SanctionCard = ({ children, header, sanction }: SanctionCardProps): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const { code } = useLocale()
  const {
    action,
    active,
    appeal,
    batchId,
    byUsername,
    createdAt,
    endsAt,
    liftedAt,
    posts,
    reason,
    reportId,
    rules,
    text
  } = sanction
  const timeOf = (time: string): string => Times.full(Date.parse(time), code)
  const term = endsAt === null ? texts.forGood : texts.until(timeOf(endsAt))
  // A warning or a deleted post restricts nothing, so "no end date" would only alarm.
  const hasTerm = (action !== "none" && action !== "delete_statuses") || !active || endsAt !== null
  // Only the staff gets a `reason`, and the text of a post that it has deleted.
  const expectsText = action === "delete_statuses" && reason !== undefined
  return (
    <article className="sanction">
      {header}
      <p>
        <strong>{texts.kinds[action].title}</strong>
        {hasTerm && <span className="tag">{active ? term : liftedAt === null ? texts.ended : texts.lifted}</span>}
      </p>
      <p className="quiet">
        {timeOf(createdAt)}
        {byUsername && (
          <>
            {" · "}
            <bdi>@{byUsername}</bdi>
          </>
        )}
      </p>
      {active && <p>{texts.kinds[action].effect}</p>}
      {text !== "" && <blockquote dir="auto">{text}</blockquote>}
      {rules.length > 0 && (
        <div>
          <p>{texts.rules}</p>
          <ul>{rules.map((rule) => <li key={rule} dir="auto">{rule}</li>)}</ul>
        </div>
      )}
      {posts.map(({ createdAt: at, deleted, id, mediaCount, text: excerpt }) => (
        <div key={id} className="sanction-post">
          {deleted
            ? <p className="quiet">{texts.postOf(timeOf(at))} · {texts.postDeleted}</p>
            : <a href={pathOfPost({ account: sanction.targetAccount, id })}>{texts.postOf(timeOf(at))}</a>}
          {excerpt !== "" && <p dir="auto">{excerpt}</p>}
          {expectsText && excerpt === "" && mediaCount === 0 && <p className="quiet">{texts.textNotKept}</p>}
          {mediaCount > 0 && <p className="quiet">{texts.attachments(mediaCount.toLocaleString(code))}</p>}
        </div>
      ))}
      {reason && (
        <>
          <p className="quiet">{texts.loggedReason}</p>
          <blockquote dir="auto">{reason}</blockquote>
        </>
      )}
      {reportId && <a href={`/admin/reports/${reportId}`}>{texts.report}</a>}
      {batchId && <a href={`/admin/batches?account_id=${sanction.targetAccount.id}`}>{texts.byBatch}</a>}
      {appeal !== null && (
        <>
          <p>
            <strong>{texts.appeals[appeal.state]}</strong>
          </p>
          <blockquote dir="auto">{appeal.text}</blockquote>
        </>
      )}
      {children}
    </article>
  )
}
