/** The parts of a member's app that the first page does not need. `App.tsx` loads them late. */
import { type ReactNode, useEffect, useLayoutEffect } from "react"
import { useMe } from "../auth/Accounts.ts"
import { useAccountForNewTabs } from "../auth/useAccountForNewTabs.ts"
import { InstallOffer } from "../install/InstallOffer.tsx"
import { onNavigation, useEntry } from "../navigation/History.ts"
import { catchLostFocus } from "../navigation/LostFocus.ts"
import { anchorScroll } from "../navigation/ScrollAnchor.ts"
import { useUnreadTotal } from "../notifications/useUnreadTotal.ts"
import { answerAs } from "../push/AnswerWorker.ts"
import { keptRows } from "../relations/KeptRows.ts"
import { useRevalidation } from "../streaming/useRevalidation.ts"

const PageAnchor = (): ReactNode => {
  useLayoutEffect(() => anchorScroll(document.getElementById("main")!), [])
  return null
}

export const Extras = (): ReactNode => {
  const { key, path } = useEntry()
  useLayoutEffect(() => catchLostFocus(document.getElementById("main")!), [])
  const { id } = useMe()!
  useEffect(() => answerAs(id), [id])
  useAccountForNewTabs()
  useRevalidation()
  useEffect(() => onNavigation(() => keptRows.clear()), [])
  useUnreadTotal()
  return (
    <>
      <PageAnchor key={key} />
      <InstallOffer isOnHome={path === "/"} />
    </>
  )
}
