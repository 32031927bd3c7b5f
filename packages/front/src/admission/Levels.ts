/**
 * Levels of overload: how much a front gives up to keep answering what matters most. Each level includes the ones
 * before it.
 */

export const levels = ["normal", "saving", "reduced", "core"] as const
export type Level = (typeof levels)[number]

/** What each level means for people. `/api/x/status` shows it; `docs/operations/overload.md` has the details. */
export const meanings: Readonly<Record<Level, string>> = {
  normal: "Everything works",
  saving: "Search, trends and the directory may be older than usual, and nobody is shown as online",
  reduced:
    "Search, trends, suggestions and the directory fail for some people or for all. Profiles, threads and notifications may fail for some",
  core: "Log-in, posting texts, the home timeline and streams work, for most people or for all. Everything else fails"
}

/** The limit of `Admission.ts` that an operator sets with a level. */
export const limitOf: Readonly<Record<Level, number>> = { normal: 3, saving: 3, reduced: 2, core: 1 }

/** Returns the level that a limit of `Admission.ts` amounts to. */
export const ofLimit = (limit: number): Level => {
  if (limit >= limitOf.normal) return "normal"
  return limit > limitOf.core ? "reduced" : "core"
}

export const isLevel = (text: string): text is Level => levels.some((level) => level === text)

export const rankOf = (level: Level): number => levels.indexOf(level)

export const higher = (one: Level, other: Level): Level => rankOf(one) > rankOf(other) ? one : other
