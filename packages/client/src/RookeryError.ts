/** The one kind of error with which a request fails. */
import type { ErrorBody, ServerErrorCode } from "./Api.ts"

/** The client adds four codes of its own. Later servers may add more. */
type Code = ServerErrorCode | "network" | "timeout" | "no_token" | "invalid_signature" | (string & {})

interface Facts {
  readonly code: Code
  readonly status?: number
  readonly limit?: number | undefined
  readonly retryAfterSeconds?: number | undefined
  readonly details?: ErrorBody["details"]
  readonly requestId?: string | undefined
  readonly cause?: unknown
}

export class RookeryError extends Error {
  override readonly name = "RookeryError"
  /** A stable name for the reason, such as `not_found`. The message is English, and may change. */
  readonly code: Code
  /** The HTTP status, or 0 if no response came. */
  readonly status: number
  /** The limit that was reached, such as 5 with `too_many_pins`. */
  readonly limit: number | undefined
  readonly retryAfterSeconds: number | undefined
  /** What is wrong with each field. */
  readonly details: ErrorBody["details"]
  /** Finds the request in the server's log. */
  readonly requestId: string | undefined

  constructor(message: string, facts: Facts) {
    super(message, facts.cause === undefined ? undefined : { cause: facts.cause })
    this.code = facts.code
    this.status = facts.status ?? 0
    this.limit = facts.limit
    this.retryAfterSeconds = facts.retryAfterSeconds
    this.details = facts.details
    this.requestId = facts.requestId
  }
}

/** The header has seconds or, from some proxies, a date. */
const secondsOf = (retryAfter: string | null): number | undefined => {
  if (retryAfter === null) return undefined
  const seconds = Number.isNaN(Number(retryAfter)) ? (Date.parse(retryAfter) - Date.now()) / 1_000 : Number(retryAfter)
  return Number.isNaN(seconds) ? undefined : Math.max(0, seconds)
}

/** The response may be that of a proxy, which has neither a code nor a JSON body. */
export const errorOf = ({ headers, status, statusText }: Response, body: unknown): RookeryError => {
  const { details, error }: Partial<ErrorBody> = Object(body)
  const [code, limit] = headers.get("x-rookery-error")?.split(";limit=") ?? []
  return new RookeryError(error ?? `HTTP ${status} ${statusText}`.trim(), {
    code: code ?? (status === 429 ? "rate_limited" : status >= 500 ? "unavailable" : "invalid"),
    status,
    limit: limit === undefined ? undefined : Number(limit),
    retryAfterSeconds: secondsOf(headers.get("retry-after")),
    details,
    requestId: headers.get("x-request-id") ?? undefined
  })
}

/** Whether the same request may succeed later. Proxies report an outage with many statuses, such as 500 or 521. */
export const isTemporary = (error: unknown): error is RookeryError =>
  error instanceof RookeryError && ([0, 408, 429].includes(error.status) || error.status >= 500)
