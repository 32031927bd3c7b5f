/** The staff's entry in the main menu, with the number of things that wait. */
import type { ReactNode } from "react"
import { Icon } from "../parts/Icon.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale } from "../words/Words.ts"
import { countText, totalOf, useWaiting } from "./Waiting.ts"

export default function AdminItem({ current }: { readonly current: "page" | "true" | undefined }): ReactNode {
  const { code, words } = useLocale()
  const texts = useTexts("admin", admin)
  const count = totalOf(useWaiting().data)
  const shown = countText(count, code)
  return (
    <a className="menu-item menu-item-wide" href="/admin" aria-current={current}>
      <Icon name="shield" />
      <span>{words.setup.administration}</span>
      {count > 0 && <span className="badge" aria-label={texts.waiting(shown)}>{shown}</span>}
    </a>
  )
}
