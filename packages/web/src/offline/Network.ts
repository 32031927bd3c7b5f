/**
 * Whether the server can be reached. A browser that calls itself offline may still reach it: on the same machine, or
 * through a VPN. So that claim is checked.
 */
import { onlineManager } from "@tanstack/react-query"

const checkMillis = 15_000
const answerMillisMax = 5_000

/** Whether the server has answered the last check. */
let hasAnswered = false

export const isOnline = (): boolean => navigator.onLine || hasAnswered

/** Reports each change until the returned function is called. */
export const onNetworkChange = (listener: () => void): () => void => onlineManager.subscribe(listener)

/** The service worker keeps no copy of this path. */
const answers = (): Promise<boolean> =>
  fetch("/health", { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(answerMillisMax) })
    .then(({ status }) => status < 500, () => false)

export const watchNetwork = (): void => {
  let timer: ReturnType<typeof setTimeout> | undefined
  const check = async (): Promise<void> => {
    if (navigator.onLine) hasAnswered = false
    // TanStack Query assumes a network at the start, and would not notice its return.
    onlineManager.setOnline(isOnline())
    if (navigator.onLine || document.hidden) return
    hasAnswered = await answers()
    onlineManager.setOnline(isOnline())
    clearTimeout(timer)
    timer = setTimeout(() => void check(), checkMillis)
  }
  for (const name of ["online", "offline", "visibilitychange"]) window.addEventListener(name, () => void check())
  void check()
}
