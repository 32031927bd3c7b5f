/** The parts of a member's app that the first page does not need. `App.tsx` loads them late. */
import { type ReactNode, useEffect, useLayoutEffect } from "react"
import { useMe } from "../auth/Accounts.ts"
import { useAccountForNewTabs } from "../auth/useAccountForNewTabs.ts"
import { InstallOffer } from "../install/InstallOffer.tsx"
import { onNavigation, useEntry } from "../navigation/History.ts"
import { catchLostFocus } from "../navigation/LostFocus.ts"
import { useUnreadTotal } from "../notifications/useUnreadTotal.ts"
import { answerAs } from "../push/AnswerWorker.ts"
import { keptRows } from "../relations/KeptRows.ts"
import { useRevalidation } from "../streaming/useRevalidation.ts"

export const Extras = (): ReactNode => {
  const { path } = useEntry()
  useLayoutEffect(() => catchLostFocus(document.getElementById("main")!), [])
  const { id } = useMe()!
  useEffect(() => answerAs(id), [id])
  useAccountForNewTabs()
  useRevalidation()
  useEffect(() => onNavigation(() => keptRows.clear()), [])
  useUnreadTotal()
  return <InstallOffer isOnHome={path === "/"} />
}
