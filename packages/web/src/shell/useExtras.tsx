/**
 * Loads `Extras.tsx`, without which a tab does not read stale data again. After a failure, each return to the tab tries
 * again. Chrome does not ask twice for a script, and an upgraded server lacks it, so a second failure reloads the page.
 */
import { type ReactNode, useEffect, useEffectEvent, useState } from "react"
import { causes } from "../api/Causes.ts"
import { isOnline } from "../offline/Network.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"

const reload = (): void => location.reload()

export const useExtras = (delayMillis: number): ReactNode => {
  const words = useWords()
  const [extras, setExtras] = useState<ReactNode>()
  const offerReload = useEffectEvent(() => say(words.mayBeUpdated, { label: words.reload, run: reload }))
  useEffect(() => {
    const ending = new AbortController()
    const options = { signal: ending.signal }
    const load = () =>
      import("./Extras.tsx").then(({ Extras }) => {
        ending.abort()
        setExtras(<Extras />)
      })
    // A reload would lose what is in a form. A phone also hides the tab while a file is chosen.
    let hasTyped = false
    addEventListener("input", () => hasTyped = true, options)
    const giveUp = () => hasTyped || document.activeElement?.closest("form,dialog") ? offerReload() : reload()
    const retry = (): void => void (!document.hidden && isOnline() && load().catch(giveUp))
    const start = (): void => {
      clearTimeout(timer)
      causes.onWaiting = undefined
      load().catch(() => addEventListener("visibilitychange", retry, options))
    }
    const timer = setTimeout(start, delayMillis)
    // A write or a live event must not wait for the timer.
    causes.onWaiting = start
    return () => {
      clearTimeout(timer)
      causes.onWaiting = undefined
      ending.abort()
    }
  }, [delayMillis])
  return extras
}
