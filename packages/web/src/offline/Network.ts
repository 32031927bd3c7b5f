/**
 * Whether the server can be reached. A browser that calls itself offline may still reach it: on the same machine, or
 * through a VPN. One that calls itself online may have a network that hangs. So health checks decide.
 */
import { onlineManager } from "@tanstack/react-query"
import * as Backoff from "../api/Backoff.ts"
import { healthMillisMax, healthPath, outageChannel } from "./Health.ts"

/** Pauses between checks grow to 8 to 16 s. They begin short again after `calmMillis` without a check. */
const doublingsMax = 3
const calmMillis = 60_000

/** What the last check or the service worker has found. Undefined while the browser is believed. */
let isReached: boolean | undefined

export const isOnline = (): boolean => isReached ?? navigator.onLine

/** Reports each change until the returned function is called. */
export const onNetworkChange = (listener: () => void): () => void => onlineManager.subscribe(listener)

/** The service worker keeps no copy of this path. */
const answers = (): Promise<boolean> =>
  fetch(healthPath, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(healthMillisMax) })
    .then(({ status }) => status < 500, () => false)

let timer: ReturnType<typeof setTimeout> | undefined
let pauses = 0
let pausedAt = 0
/** Counts the findings, so that a slow check does not overrule a newer one. */
let findings = 0

const setReached = (found: boolean | undefined): void => {
  isReached = found
  findings++
  // TanStack Query assumes a network at the start, and would not notice its return.
  onlineManager.setOnline(isOnline())
  clearTimeout(timer)
  if (isOnline() && navigator.onLine) return
  pauses = Date.now() - pausedAt > calmMillis ? 0 : Math.min(pauses + 1, doublingsMax)
  pausedAt = Date.now()
  timer = setTimeout(checkNetwork, Backoff.millisAfter(pauses))
}

/** Call it after a sign that the server is gone. Does nothing in a hidden tab, or before `watchNetwork`. */
export const checkNetwork = (): void => {
  const before = findings
  if (before > 0 && !document.hidden) void answers().then((found) => findings === before && setReached(found))
}

export const watchNetwork = (): void => {
  const checkIfOffline = (): void => {
    if (!isOnline() || !navigator.onLine) checkNetwork()
  }
  const believeBrowser = (): void => {
    setReached(undefined)
    checkIfOffline()
  }
  for (const name of ["online", "offline"]) window.addEventListener(name, believeBrowser)
  window.addEventListener("visibilitychange", checkIfOffline)
  new BroadcastChannel(outageChannel).addEventListener("message", () => isOnline() && setReached(false))
  believeBrowser()
}
