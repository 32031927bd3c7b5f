/** Says on the bell that safety mode is on. */
import shieldCheck from "@phosphor-icons/core/assets/fill/shield-check-fill.svg?raw"
import type { ReactNode } from "react"
import { Drawing } from "../parts/Icon.tsx"
import { useNow } from "../parts/Time.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { notifiedOf } from "./Texts.ts"

export default function SafetyMark({ endsAt }: { readonly endsAt: string }): ReactNode {
  const { code, words } = useLocale()
  const end = Date.parse(endsAt)
  const label = notifiedOf(words).safety.until(Times.full(end, code))
  return useNow() < end && (
    <div className="safety-mark" role="img" aria-label={label} title={label}>
      <Drawing svg={shieldCheck} />
    </div>
  )
}
