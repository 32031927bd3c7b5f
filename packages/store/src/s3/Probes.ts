/** Checks whether a bucket can do what Rookery needs. */
import * as Outages from "@rookery/observe/internal/Outages"
import { Effect, Semaphore } from "effect"
import { randomUUID } from "node:crypto"
import type { StoreError } from "../StoreError.ts"
import { type Ask, discard, refusalOf, remove } from "./Requests.ts"

export interface Probes {
  /** Sends one read. Fails if the bucket is missing, the credentials are unknown, or the store does not answer. */
  readonly bucketExists: Effect.Effect<void, StoreError>
  /** Writes, reads and deletes an empty object. */
  readonly takesWrites: Effect.Effect<void, StoreError>
  /** Whether the credentials may list the bucket. */
  readonly mayList: Effect.Effect<boolean, StoreError>
  /**
   * Whether `AccessDenied` for a read means that there is no such object. Amazon answers so if the credentials may read
   * objects but not list them.
   */
  readonly hidesMissingKeys: Effect.Effect<boolean, StoreError>
  /** For regular use. Writes cost money, so it writes only at first, and after a failure until it succeeds again. */
  readonly health: Effect.Effect<void, StoreError>
  /** Tells `health` that a request failed. */
  readonly noteFailure: () => void
}

/** How long the answer of `hidesMissingKeys` holds, in milliseconds. */
const answerMillis = 60_000

const operation = "S3 check"

/** Not the key of a picture, so lists leave it out. */
const newKey = (): string => `rookery-check-${randomUUID()}`

const isDenied = (error: StoreError): boolean => refusalOf(error).code === "AccessDenied"

/** Turns a check into the answer whether it is allowed. */
const isAllowed = (check: Effect.Effect<void, StoreError>): Effect.Effect<boolean, StoreError> =>
  Effect.catchIf(Effect.as(check, true), isDenied, () => Effect.succeed(false))

/** Keeps the answer for a while. Callers that come at the same time share one check. Failures are not kept. */
const remembered = (check: Effect.Effect<boolean, StoreError>): Effect.Effect<boolean, StoreError> => {
  let last = { answer: false, until: 0 }
  return Semaphore.makeUnsafe(1).withPermit(Effect.gen(function*() {
    if (performance.now() >= last.until) last = { answer: yield* check, until: performance.now() + answerMillis }
    return last.answer
  }))
}

export const make = (ask: Ask): Probes => {
  const read = (key: string) => Effect.flatMap(ask(operation, { method: "GET", key }), discard)
  const bucketExists = Effect.suspend(() => read(newKey())).pipe(
    Effect.catchIf((error) => isDenied(error) || refusalOf(error).code === "NoSuchKey", () => Effect.void)
  )
  const takesWrites = Effect.gen(function*() {
    const key = newKey()
    // Some stores would create a missing bucket. And nothing must stay behind if deleting is not allowed.
    yield* bucketExists
    yield* remove(ask, operation, key)
    yield* Effect.flatMap(ask(operation, { method: "PUT", key, body: new Uint8Array() }), discard)
    const reading = yield* Effect.exit(read(key))
    yield* remove(ask, operation, key)
    yield* reading
  })
  const mayList = isAllowed(read("?list-type=2&max-keys=1"))
  let isInDoubt = true
  return {
    bucketExists,
    takesWrites,
    mayList,
    hidesMissingKeys: remembered(
      Effect.flatMap(mayList, (may) => may ? Effect.succeed(false) : isAllowed(takesWrites))
    ),
    health: Effect.suspend(() =>
      isInDoubt ? Effect.andThen(takesWrites, Effect.sync(() => void (isInDoubt = false))) : bucketExists
    ),
    noteFailure: () => {
      isInDoubt = true
      Outages.requestCheck("S3")
    }
  }
}
