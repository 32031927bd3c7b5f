/** Checks whether a bucket can do what Rookery needs. */
import * as Outages from "@rookery/observe/Outages"
import { Effect, Semaphore } from "effect"
import { randomUUID } from "node:crypto"
import type { StoreError } from "../StoreError.ts"
import * as Bodies from "./Bodies.ts"
import { bodyOf, refusalOf, remove, type S3Client } from "./Requests.ts"

export interface Probes {
  /** Sends one read. Fails if the bucket is missing, the credentials are unknown, or the store does not answer. */
  readonly bucketExists: Effect.Effect<void, StoreError>
  /** Writes, reads and deletes an empty object. */
  readonly takesWrites: Effect.Effect<void, StoreError>
  /** Whether the credentials may list the bucket. */
  readonly mayList: Effect.Effect<boolean, StoreError>
  /**
   * Whether `AccessDenied` for a read means that there is no such object. Amazon answers so if the credentials may read
   * objects but not list the bucket.
   */
  readonly hidesMissingKeys: Effect.Effect<boolean, StoreError>
  /**
   * The periodic check. Writes cost money, so `health` writes only until the first success, and again after a failure.
   */
  readonly health: Effect.Effect<void, StoreError>
  /** Tells `health` that a request failed. */
  readonly noteFailure: () => void
}

/** How long the result of `hidesMissingKeys` is cached, in milliseconds. */
const cacheMillis = 60_000

const operation = "S3 check"

/** The key of a test object. Listings of media ignore such keys. */
const newKey = (): string => `rookery-check-${randomUUID()}`

const isDenied = (error: StoreError): boolean => refusalOf(error).code === "AccessDenied"

/** Maps success to true, and `AccessDenied` to false. */
const isAllowed = (check: Effect.Effect<void, StoreError>): Effect.Effect<boolean, StoreError> =>
  Effect.catchIf(Effect.as(check, true), isDenied, () => Effect.succeed(false))

/** Caches the result, but no failures. Concurrent callers share a check. */
const cached = (check: Effect.Effect<boolean, StoreError>): Effect.Effect<boolean, StoreError> => {
  let last = { answer: false, until: 0 }
  return Semaphore.makeUnsafe(1).withPermit(Effect.gen(function*() {
    if (performance.now() >= last.until) last = { answer: yield* check, until: performance.now() + cacheMillis }
    return last.answer
  }))
}

export const make = (s3: S3Client): Probes => {
  const read = (key: string) =>
    Effect.map(s3(operation, "GetObject", { Key: key }), (got) => void bodyOf(got).destroy())
  const bucketExists = Effect.suspend(() => read(newKey())).pipe(
    Effect.catchIf((error) => isDenied(error) || refusalOf(error).code === "NoSuchKey", () => Effect.void)
  )
  const takesWrites = Effect.gen(function*() {
    const key = newKey()
    // Check before writing: some stores would create a missing bucket, and without the permission to delete, the test
    // object would stay.
    yield* bucketExists
    yield* remove(s3, operation, key)
    yield* s3(operation, "PutObject", { Key: key, ...Bodies.ofBytes(new Uint8Array()) })
    const reading = yield* Effect.exit(read(key))
    yield* remove(s3, operation, key)
    yield* reading
  })
  const mayList = isAllowed(Effect.asVoid(s3(operation, "ListObjectsV2", { MaxKeys: 1 })))
  let needsWriteCheck = true
  return {
    bucketExists,
    takesWrites,
    mayList,
    hidesMissingKeys: cached(
      Effect.flatMap(mayList, (may) => may ? Effect.succeed(false) : isAllowed(takesWrites))
    ),
    health: Effect.suspend(() =>
      needsWriteCheck ? Effect.andThen(takesWrites, Effect.sync(() => void (needsWriteCheck = false))) : bucketExists
    ),
    noteFailure: () => {
      needsWriteCheck = true
      Outages.requestCheck("S3")
    }
  }
}
