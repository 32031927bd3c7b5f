/** Spaces out the reloads that live events cause. A teacher's notifications alone could use up the rate limit. */

const burstMax = 20
/** A reload takes up to a few requests, several kinds can flood at once, and all tabs share the rate limit. */
const everyMillis = 15_000

/** Returns a function that runs a reload at once, or after a burst once for all calls of the next seconds. */
export const makePace = (): (reload: () => void) => void => {
  let dueAt = 0
  let isWaiting = false
  return (reload) => {
    if (isWaiting) return
    const now = Date.now()
    dueAt = Math.min(now, Math.max(dueAt, now - burstMax * everyMillis)) + everyMillis
    if (dueAt <= now) return reload()
    isWaiting = true
    setTimeout(() => {
      isWaiting = false
      reload()
    }, dueAt - now)
  }
}
