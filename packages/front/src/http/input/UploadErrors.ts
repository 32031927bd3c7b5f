/** The refusals of uploads. */
import { ApiError, badRequest } from "../Errors.ts"

/** A limit that a route has for some kinds of files, and checks itself. Refusals of much larger files name it. */
export interface KindLimit {
  /** Such as `documents`. */
  readonly kinds: string
  readonly bytesMax: () => number
  readonly appliesTo: (head: Buffer) => boolean
}

/** Seconds after which the client may try again. */
const retryAfter = 5

const megabytes = (bytes: number): string => `${Number((bytes / 1024 / 1024).toFixed(2))} MB`
export const exceeds = (what: string, bytesMax: number): ApiError =>
  new ApiError({ status: 413, error: `${what} too large (maximum is ${megabytes(bytesMax)})`, close: true })
export const full = new ApiError({
  status: 503,
  error: "Too many concurrent uploads, try again shortly",
  retryAfter,
  close: true
})
export const repeated = (name: string): ApiError =>
  new ApiError({ status: 422, error: `Validation failed: ${name} takes only one file in a request`, close: true })
export const cutShort = badRequest("The body was cut short")
export const malformed = badRequest("The multipart body is malformed")

/** Names the limit for a file that begins with `head`. Before that has arrived, it names both limits. */
export const fileTooLarge = (kindLimit: KindLimit | undefined, bytesMax: number, head?: Buffer): ApiError => {
  const lower = kindLimit?.bytesMax() ?? bytesMax
  if (kindLimit === undefined || lower >= bytesMax) return exceeds("The file is", bytesMax)
  if (head !== undefined) return exceeds("The file is", kindLimit.appliesTo(head) ? lower : bytesMax)
  const both = `${megabytes(lower)} for ${kindLimit.kinds}, and at most ${megabytes(bytesMax)} for other media`
  return new ApiError({ status: 413, error: `The file is too large (maximum is ${both})`, close: true })
}
