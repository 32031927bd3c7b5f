/** What the checks of the server have found, if anything. */
import type { ReactNode } from "react"
import { useWaiting } from "../admin/Waiting.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { ConfirmClock } from "./ConfirmClock.tsx"

export const Problems = (): ReactNode => {
  const { code } = useLocale()
  const { problems: texts, storage } = useTexts("admin", admin)
  const problems = useWaiting().data?.problems ?? []
  return problems.length > 0 && (
    <ul className="admin-problems" aria-label={texts.title}>
      {problems.map(({ advice, check, kind, since, subject, text }) => (
        <li key={`${check} ${subject}`}>
          <strong>{text}</strong>
          <p>{advice}</p>
          {["clock-jumped", "clock-set-back"].includes(kind) && <ConfirmClock label={texts.confirmClock} />}
          <p className="quiet">
            {texts.since(Times.full(Date.parse(since), code))}
            {kind.startsWith("disk-") && <a href="/admin/storage">{storage.title}</a>}
          </p>
        </li>
      ))}
    </ul>
  )
}
