/**
 * Tells a network that hangs from a slow request, for the service worker. A late response starts a health check. If
 * nothing at all arrives then, the network is stalled until a check ends within its time.
 */
import { healthMillisMax, healthPath } from "./Health.ts"

const lateMillis = 500
/** Twice the duration of the last check is added, so that a slow network does not stall again and again. */
const silenceMillisMin = 1_500
/** A request waits through this many checks, about a minute. */
const roundsMax = 8

interface Pending {
  readonly onStall: () => void
  readonly controller: AbortController
}

export const makeStalls = () => {
  const pending = new Set<Pending>()
  let isStalled = false
  let answeredAt = -Infinity
  let checkMillis = 0
  let checking: Promise<number | undefined> | undefined

  const stall = (): void => {
    isStalled = true
    for (const { onStall } of pending) onStall()
  }

  const runCheck = async (): Promise<number | undefined> => {
    const startedAt = Date.now()
    const silenceMillis = Math.min(silenceMillisMin + 2 * checkMillis, healthMillisMax - lateMillis)
    const silence = setInterval(() => Date.now() - answeredAt >= silenceMillis && stall(), silenceMillis)
    const signal = AbortSignal.timeout(healthMillisMax)
    const answer = await fetch(healthPath, { method: "HEAD", cache: "no-store", signal }).catch(() => undefined)
    clearInterval(silence)
    checking = undefined
    if (answer !== undefined) checkMillis = Date.now() - startedAt
    // Lost requests may never end, and over HTTP/1.1 six of them block all others.
    if (isStalled) { for (const { controller } of pending) controller.abort() }
    isStalled &&= signal.aborted
    return answer?.status
  }

  /** Returns the status of the health check, or undefined without a response. */
  const check = (): Promise<number | undefined> => checking ??= runCheck()

  /** A body can hang too. Each piece of it shows that the network works. */
  const waitForBody = async (answer: Response): Promise<void> => {
    const isEndless = answer.headers.get("content-type")?.startsWith("text/event-stream") === true
    const reader = isEndless ? undefined : answer.clone().body?.getReader()
    do answeredAt = Date.now()
    while ((await reader?.read())?.done === false)
  }

  /** Returns undefined if a stall has ended the attempt. */
  const attempt = async (request: Request, onStall: () => void) => {
    const entry = { onStall, controller: new AbortController() }
    const { signal } = entry.controller
    const late = setTimeout(() => void check(), lateMillis)
    pending.add(entry)
    try {
      const answer = await fetch(request, { signal })
      await waitForBody(answer)
      return answer
    } catch (error) {
      if (!signal.aborted) throw error
      return undefined
    } finally {
      clearTimeout(late)
      pending.delete(entry)
    }
  }

  return {
    check,
    isStalled: (): boolean => isStalled,
    /** Sends a request once. Returns undefined as soon as the network is stalled. */
    unlessStalled: (request: Request): Promise<Response | undefined> =>
      new Promise((resolve, reject) => {
        if (!isStalled) return void attempt(request, () => resolve(undefined)).then(resolve, reject)
        void check()
        resolve(undefined)
      }),
    /** Sends a request, and again when a stall is over. */
    withRetries: async (request: Request, onStall = () => {}): Promise<Response> => {
      for (let round = 0; round < roundsMax; round++) {
        if (isStalled) {
          onStall()
          await check()
        }
        const answer = isStalled ? undefined : await attempt(request, onStall)
        if (answer !== undefined) return answer
      }
      return Response.error()
    }
  }
}
