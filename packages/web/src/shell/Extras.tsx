/** The parts of a member's app that the first page does not need. `App.tsx` loads them late. */
import { type ReactNode, useLayoutEffect } from "react"
import { InstallOffer } from "../install/InstallOffer.tsx"
import { useAppBadge } from "../install/useAppBadge.ts"
import { useEntry } from "../navigation/History.ts"
import { catchLostFocus } from "../navigation/LostFocus.ts"
import { anchorScroll } from "../navigation/ScrollAnchor.ts"

const PageAnchor = (): ReactNode => {
  useLayoutEffect(() => anchorScroll(document.getElementById("main")!), [])
  return null
}

export const Extras = (): ReactNode => {
  const { key, path } = useEntry()
  useAppBadge()
  useLayoutEffect(() => catchLostFocus(document.getElementById("main")!), [])
  return (
    <>
      <PageAnchor key={key} />
      <InstallOffer isOnHome={path === "/"} />
    </>
  )
}
