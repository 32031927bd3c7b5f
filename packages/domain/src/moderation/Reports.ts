/** Limits of the handling of reports, and of keyword rules. */

/** Most rules that one report cites, and most notes on it. */
export const citedRulesMax = 100
export const notesMax = 200

/** Most reports that one request resolves. */
export const resolvedAtOnceMax = 100

/** Minutes during which a deleted post can still be reported. Its author may delete it while the form is open. */
export const graceMinutes = 10

/** Most open reports that keyword rules make, about one account and in all. Further posts are not flagged. */
export const flaggedPerAccountMax = 10
export const flaggedMax = 1_000

const dayMillis = 86_400_000

/** When the kept content of a report is erased, in milliseconds since 1970. Null while the report is open. */
export const erasedAt = (resolvedAt: number | null, days: number): number | null =>
  resolvedAt === null ? null : resolvedAt + days * dayMillis

/** `flag` reports a published post. `hold` and `refuse` act before publishing. The database stores these names. */
export const keywordActions = ["flag", "hold", "refuse"] as const
