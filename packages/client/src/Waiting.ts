/** Waits that a signal can cancel. They reject with the signal's reason. */
import type { RookeryError } from "./RookeryError.ts"

export const orAborted = <A>(promise: Promise<A>, signal: AbortSignal | undefined): Promise<A> =>
  new Promise((resolve, reject) => {
    const onAbort = (): void => reject(signal?.reason)
    if (signal?.aborted === true) onAbort()
    signal?.addEventListener("abort", onAbort)
    void promise.then(resolve, reject).finally(() => signal?.removeEventListener("abort", onAbort))
  })

export const sleep = (millis: number, signal: AbortSignal | undefined): Promise<void> => {
  let timer: ReturnType<typeof setTimeout>
  const elapsed = new Promise<void>((resolve) => void (timer = setTimeout(resolve, millis)))
  return orAborted(elapsed, signal).finally(() => clearTimeout(timer))
}

const firstPauseMillis = 500
const pauseMillisMax = 30_000

/**
 * The pause before the next attempt. It doubles with each failure, and is never shorter than `Retry-After`. A random
 * part keeps the clients of a server that has restarted from all returning at once.
 */
export const pauseAfter = (failures: number, { retryAfterSeconds = 0 }: RookeryError): number => {
  const millis = Math.min(firstPauseMillis * 2 ** (failures - 1), pauseMillisMax)
  return Math.max(1_000 * retryAfterSeconds, millis / 2) + Math.random() * millis / 2
}
