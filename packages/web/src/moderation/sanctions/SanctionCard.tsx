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
  const { action, active, appeal, createdAt, endsAt, liftedAt, reportId, rules, statusIds, text } = sanction
  const timeOf = (time: string): string => Times.full(Date.parse(time), code)
  const term = endsAt === null ? texts.forGood : texts.until(timeOf(endsAt))
  return (
    <article className="sanction">
      {header}
      <p>
        <strong>{texts.kinds[action].title}</strong>
        <span className="tag">{active ? term : liftedAt === null ? texts.ended : texts.lifted}</span>
      </p>
      <p className="quiet">{timeOf(createdAt)}</p>
      {active && <p>{texts.kinds[action].effect}</p>}
      {text !== "" && <blockquote dir="auto">{text}</blockquote>}
      {rules.length > 0 && (
        <div>
          <p>{texts.rules}</p>
          <ul>{rules.map((rule) => <li key={rule} dir="auto">{rule}</li>)}</ul>
        </div>
      )}
      {(statusIds.length > 0 || Boolean(reportId)) && (
        <p className="sanction-links">
          {reportId && <a href={`/admin/reports/${reportId}`}>{texts.report}</a>}
          {statusIds.map((id, i) => (
            <a key={id} href={pathOfPost({ account: sanction.targetAccount, id })}>{texts.post(String(i + 1))}</a>
          ))}
        </p>
      )}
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
