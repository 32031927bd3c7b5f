/** Uses `recheck` to find out whether the time of a regular expression can grow faster than the length of the text. */
import { existsSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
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

const manifest = createRequire(import.meta.url).resolve("recheck/package.json")

/** Another version may come to other verdicts. */
export const judge = `recheck ${createRequire(import.meta.url)(manifest).version}`

// Where Java is installed, recheck would prefer it to its native program, which needs much less CPU time.
if (existsSync(join(dirname(manifest), `../recheck-${process.platform.replace("darwin", "macos")}-${process.arch}`))) {
  process.env["RECHECK_BACKEND"] ??= "native"
}

/** Exponential time needs a choice inside a repetition, and only a group can contain a choice. */
const repeatsGroup = (source: string): boolean => [")*", ")+", "){"].some((end) => source.includes(end))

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
  kind === "test" && !repeatsGroup(source) ? undefined : problemIn(kind, await check(source, flags, limits[kind]))
