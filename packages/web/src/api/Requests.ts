/** Every client of the API passes its requests through `observe`, so that no write goes unnoticed. */
import { report } from "./Causes.ts"

export const requestMillisMax = 20_000

const runningWrites = new Set<{ readonly startedAt: number }>()

/** A read beside a write could undo what the app shows in advance. A write that hangs stops counting. */
export const isWriting = (): boolean =>
  [...runningWrites].some(({ startedAt }) => Date.now() - startedAt < requestMillisMax)

/** The app sends these by itself, and shows nothing of them in advance. So reads need not wait for them. */
const backgroundEnds = ["/read", "/markers", "/seen"]

let writes = 0

/** Grows with each write, so a reader can find out whether one began during its request. */
export const writeCount = (): number => writes

let isLimitNear = false

/** Whether the last read has found more than half of the rate limit used. */
export const isRateLimitNear = (): boolean => isLimitNear

interface Sent {
  readonly method: string
  readonly path: string
  readonly body?: unknown
}

/** `sending` must reject if the server refuses the request. A write is reported before the writer gets its result. */
export const observe = async <T extends { readonly headers: Headers }>(
  { body, method, path }: Sent,
  sending: Promise<T>
): Promise<T> => {
  if (method === "GET") {
    const answer = await sending
    isLimitNear = 2 * Number(answer.headers.get("x-ratelimit-remaining")) <
      Number(answer.headers.get("x-ratelimit-limit"))
    return answer
  }
  let failure: unknown
  const write = { startedAt: Date.now() }
  writes++
  if (!backgroundEnds.some((end) => path.endsWith(end))) runningWrites.add(write)
  try {
    return await sending
  } catch (error) {
    failure = error
    throw error
  } finally {
    runningWrites.delete(write)
    report({ path, body, failure })
  }
}
