/** Uses `recheck` to find out whether the time of a regular expression can grow faster than the length of the text. */
import { check, type Diagnostics, type Parameters } from "recheck"

/**
 * Patterns in code read input from anybody, so they must be linear. Those in tests read our own output: only
 * exponential ones are refused.
 */
export type Kind = "code" | "test"

/**
 * Limits for the check of one pattern; times in milliseconds. Code has a limit of steps and not of time, so a busy
 * machine gets the same result.
 */
const limits: Readonly<Record<Kind, Parameters>> = {
  code: { timeout: 120_000, incubationTimeout: null, attackTimeout: null, seedingTimeout: null },
  test: { timeout: 1_000 }
}

const ADVICE = "two repeated parts next to each other must not match the same characters; or use plain string functions"

const problemIn = (kind: Kind, found: Diagnostics): string | undefined => {
  if (found.status === "safe") return undefined
  if (found.status === "unknown") {
    return kind === "test" ? undefined : `cannot be checked (${found.error.kind}): write it in a simpler way`
  }
  const { attack, complexity } = found
  if (kind === "test" && complexity.type === "polynomial") return undefined
  return `takes ${complexity.summary} for ${attack.pattern}: ${ADVICE}`
}

/** Returns the problem of a pattern and how to solve it; undefined for a good pattern. */
export const problemOf = async (source: string, flags: string, kind: Kind): Promise<string | undefined> =>
  problemIn(kind, await check(source, flags, limits[kind]))
