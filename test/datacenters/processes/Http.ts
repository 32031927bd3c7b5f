/** Sends requests to any front. The answer shows whether the action was done, not done, or has an unknown result. */
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import { type Fixture, mayLeaveUnanswered } from "./Fixture.ts"

export interface Request {
  /** The datacenter that owns the requested data. Default: the front's own. */
  readonly datacenter?: string
  readonly method?: string
  /** Path from the root, with the query. */
  readonly path: string
  readonly token?: string
  readonly body?: Readonly<Record<string, unknown>>
  readonly headers?: Readonly<Record<string, string>>
}

export interface Answer {
  /** 0 if there was no answer because the front had been stopped. */
  readonly status: number
  readonly json: unknown
  /** True if the owning datacenter was unreachable, and the answer has only public data. */
  readonly isPublicView: boolean
  readonly millis: number
}

/**
 * Limit for an answer during any fault. It covers two connections, the head of an answer, the time limit of an actor,
 * and a slow machine.
 */
const answerMillisMax = 45_000

const exchange = (url: string, { body, headers = {}, method = body === undefined ? "GET" : "POST", token }: Request) =>
  Effect.promise(async (): Promise<Answer | Error> => {
    const start = performance.now()
    try {
      const response = await fetch(url, {
        method,
        signal: AbortSignal.timeout(answerMillisMax),
        headers: {
          ...headers,
          ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
          ...(body === undefined ? {} : { "content-type": "application/json" })
        },
        ...(body === undefined ? {} : { body: JSON.stringify(body) })
      })
      const json: unknown = JSON.parse(await response.text())
      return {
        status: response.status,
        json,
        isPublicView: response.headers.has("x-rookery-owning-datacenter"),
        millis: performance.now() - start
      }
    } catch (cause) {
      return cause instanceof Error ? cause : new Error(String(cause))
    }
  })

const isClear = ({ json, status }: Answer): boolean =>
  status < 500 || (status === 503 && typeof (json as { readonly error?: unknown } | null)?.error === "string")

/** Sends a request to a front of the datacenter `via`. Fails if there is no answer in time, or no clear one. */
export const ask = (fixture: Fixture, via: string, request: Request) =>
  Effect.gen(function*() {
    const sentAt = performance.now()
    const answer = yield* exchange(fixture.datacenter(via).frontsUrl + request.path, request)
    const details = { via, method: request.method, path: request.path, millis: Math.round(performance.now() - sentAt) }
    if (answer instanceof Error) {
      const isOver = performance.now() - sentAt > answerMillisMax - 1_000
      // If another datacenter's front stops, it interrupts the answer that it is forwarding.
      const isDue = !mayLeaveUnanswered(fixture, via, sentAt) &&
        !mayLeaveUnanswered(fixture, request.datacenter ?? via, sentAt)
      if (isOver || isDue) {
        return yield* violated("every request gets an answer in time", { ...details, cause: String(answer) })
      }
      return { status: 0, json: undefined, isPublicView: false, millis: details.millis } satisfies Answer
    }
    if (!isClear(answer)) {
      return yield* violated("a temporary failure has status 503 and a reason", { ...details, answer })
    }
    return answer
  })

export type Outcome = "done" | "refused" | "unknown"

/** Any answer except 503 comes from the owning datacenter and is final. */
export const outcomeOf = ({ status }: Answer): Outcome =>
  status === 200 ? "done" : status === 503 || status === 0 ? "unknown" : "refused"
