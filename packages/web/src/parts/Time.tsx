/** A time that stays correct while the page is open. */
import { type ReactNode, useSyncExternalStore } from "react"
import { isServer } from "../Platform.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"

const tickMillis = 30_000

/** All components share one clock and one timer. */
let now = Date.now()
let timer: ReturnType<typeof setInterval> | undefined
const listeners = new Set<() => void>()

const tick = (): void => {
  if (document.hidden) return
  now = Date.now()
  for (const listener of listeners) listener()
}

const subscribe = (listener: () => void): () => void => {
  listeners.add(listener)
  document.addEventListener("visibilitychange", tick)
  if (timer === undefined) now = Date.now()
  timer ??= setInterval(tick, tickMillis)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0) return
    clearInterval(timer)
    timer = undefined
  }
}

/** Returns the current time, and renders the component again every half minute. */
export const useNow = (): number => useSyncExternalStore(subscribe, () => now, () => now)

interface TimeProps {
  readonly at: string
  /** Whether it stands beside a name, where `54s` needs no "ago". */
  readonly isBrief?: boolean
}

/** Shows how long ago something was. Pages from the server show the date, since caches keep them. */
export const Time = ({ at, isBrief = false }: TimeProps): ReactNode => {
  const { code } = useLocale()
  const current = useNow()
  const time = Date.parse(at)
  return (
    <time dateTime={at} title={Times.full(time, code)}>
      {isServer ? Times.date(time, code) : (isBrief ? Times.age : Times.short)(time, Math.max(current, time), code)}
    </time>
  )
}

/** Shows the day and the time. The server does not know the reader's time zone, so its pages have only the day. */
export const FullTime = ({ at }: { readonly at: string }): ReactNode => (
  <time dateTime={at}>{(isServer ? Times.date : Times.full)(Date.parse(at), useLocale().code)}</time>
)
