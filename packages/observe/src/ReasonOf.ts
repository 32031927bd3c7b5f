/**
 * Finds the original reason of an error. An outer error often says only "failed to connect", and its cause says why.
 */
import { inspect } from "node:util"

const chainMax = 8

const innerOf = (error: unknown): unknown => {
  if (typeof error !== "object" || error === null) return undefined
  if ("reason" in error && error.reason instanceof Error) return error.reason
  return "cause" in error ? error.cause ?? undefined : undefined
}

/** Returns the message of the innermost cause. */
export const reasonOf = (error: unknown): string => {
  let innermost = error
  for (let depth = 0; depth < chainMax; depth++) {
    const inner = innerOf(innermost)
    if (inner === undefined) break
    innermost = inner
  }
  if (innermost instanceof Error) return innermost.message || innermost.name
  // `String` throws for objects without a prototype, and `JSON.stringify` for circular ones.
  return typeof innermost === "string" ? innermost : inspect(innermost)
}
