/** Errors of requests, in the contract's format: a status and `{"error": …}`. */
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import * as SpaceRefusals from "@rookery/domain/media/SpaceRefusals"
import * as Disk from "@rookery/observe/Disk"
import * as Outages from "@rookery/observe/Outages"
import { Schema } from "effect"
import { rateLimitHeaders } from "../admission/RateLimitHeaders.ts"
import * as JsonText from "./json/JsonText.ts"
import type { Mismatches, None } from "./json/Mismatches.ts"
import type { ErrorBody, TypeOf } from "./Output.ts"

type Details = NonNullable<TypeOf<typeof ErrorBody>["details"]>

/** What is wrong with one field. */
export type Detail = Details[string][number]

export class ApiError extends Schema.TaggedError<ApiError>()("ApiError", {
  status: Schema.Int,
  error: Schema.String,
  /** The value of the header with the error code. By default it follows from the status. */
  code: Schema.optionalKey(Schema.String),
  description: Schema.optionalKey(Schema.String),
  /** Problems by field, for sign-up. */
  details: Schema.optionalKey<Schema.Codec<Details>>(Schema.Any),
  /** Seconds after which the client may try again. */
  retryAfter: Schema.optionalKey(Schema.Int),
  /** Allowed methods of the path, for a 405. */
  allow: Schema.optionalKey(Schema.String),
  /** Whether to close the connection after the answer, since the rest of the request is not read. */
  close: Schema.optionalKey(Schema.Boolean),
  /** More headers: name, value, name, value. */
  headers: Schema.optionalKey(Schema.Array(Schema.String))
}) {}

/** Returns a copy that names its reason, and the limit that was reached, so that clients can translate it. */
export const withCode = (failure: ApiError, code: ErrorCodes.Code, limit?: number): ApiError =>
  new ApiError(Object.assign({}, failure, { code: ErrorCodes.format(code, limit) }))

export const badRequest = (error: string) => new ApiError({ status: 400, error })

export const unauthorized = (error = "The access token is invalid") => new ApiError({ status: 401, error })

export const forbidden = (error = "This action is outside the authorized scopes") =>
  new ApiError({ status: 403, error })

export const notFound = (error = "Record not found") => new ApiError({ status: 404, error })

export const invalid = (error: string, details?: Details) =>
  new ApiError(details === undefined ? { status: 422, error } : { status: 422, error, details })

/** Returns a 422 for a text that has few enough characters, but too many bytes (domain/text/TextLength.ts). */
export const textTooLarge = (field: string) =>
  withCode(
    invalid(`Validation failed: ${field} is too large: use fewer hashtags, shorter links or fewer combining marks`),
    "too_large"
  )

/** Returns an OAuth error, which has a code and a description. */
export const oauthError = (status: number, error: string, description: string) =>
  new ApiError({ status, error, description })

const busy = { error: "The service is busy, try again shortly", retryAfter: 1 }
const databaseDown = { error: "The server cannot reach its database at the moment, try again shortly", retryAfter: 5 }

const diskFull = { error: SpaceRefusals.diskFull, retryAfter: 30, code: ErrorCodes.format("disk_full") }

const currentProblem = (otherwise = busy) =>
  Disk.level() === "exhausted" ? diskFull : Outages.isDownForLong("Postgres") ? databaseDown : otherwise

/** An upload has reached the disk's reserve. The rest of it may still be arriving. */
export const noRoom = new ApiError({ status: 507, error: SpaceRefusals.noRoom, close: true })

/** Returns a 503. By default it says whether the disk is full, the database is down or the server is busy. */
export const unavailable = (error = currentProblem().error, retryAfter = currentProblem().retryAfter) =>
  new ApiError({ status: 503, ...error === diskFull.error && diskFull, error, retryAfter })

/** The 503 for a read whose runner answers no pings. Compare by identity. */
export const runnerSilent = new ApiError({ status: 503, ...busy })

const tooSlow = { error: "This took too long, try again shortly", retryAfter: 1 }

/**
 * Returns a 503 for a request that took too long. Closes the connection, since the rest of the request may still be
 * arriving.
 */
export const timedOut = () => new ApiError({ status: 503, ...currentProblem(tooSlow), close: true })

/** Times to wait after a refusal, in seconds. They differ, so that clients do not come back all at once. */
const retrySeconds = [5, 6, 7, 8, 9, 10, 11, 12, 13, 14]

const overloadErrors = retrySeconds.map((retryAfter) =>
  new ApiError({ status: 503, error: "The server is overloaded, try again in a few seconds", retryAfter })
)

/** Returns a 503 for a request that is refused so that others work. */
export const overloaded = (): ApiError => overloadErrors[Math.floor(Math.random() * overloadErrors.length)]!

/** The client did not send its request in time. */
export const requestTooSlow = new ApiError({ status: 408, error: "The request came too slowly", close: true })

export const tooMany = (limit: number, resetAt: number) =>
  new ApiError({
    status: 429,
    error: "Too many requests",
    retryAfter: Math.max(1, Math.ceil((resetAt - Date.now()) / 1_000)),
    headers: rateLimitHeaders(limit, 0, resetAt)
  })

/** The JSON body of an error. */
export const bodyOf = (failure: ApiError) => JsonText.of({
  error: failure.error,
  ...(failure.description === undefined ? {} : { error_description: failure.description }),
  ...(failure.details === undefined ? {} : { details: failure.details })
})

type _Checked = None<Mismatches<JsonText.ValueOf<ReturnType<typeof bodyOf>>, TypeOf<typeof ErrorBody>>>

export const noAccess = withCode(
  forbidden("Your network has no access to this server. Use another one, or ask its staff"),
  "network_blocked"
)

export const staffOnly = withCode(forbidden("Only the staff can log in to this server"), "role_required")

export const ssoRequired = withCode(
  forbidden("This server requires single sign-on: log in or sign up through its provider, on the server's own pages"),
  "sso_required"
)

export const linkRequired = withCode(
  forbidden("This server requires single sign-on: first link your account to its provider"),
  "link_required"
)

/** Mastodon's words, which apps compare. */
export const loginDisabled = withCode(forbidden("Your login is currently disabled"), "account_locked")

export const tooManyAtOnce = new ApiError({
  status: 429,
  error: "Too many concurrent requests, try again shortly",
  retryAfter: 1
})

/** For a feature that the previous release lacks (domain/releases/FeatureLevels.ts). */
export const upgrading = withCode(
  unavailable("This is available once the server's upgrade is finished", 60),
  "upgrading"
)
