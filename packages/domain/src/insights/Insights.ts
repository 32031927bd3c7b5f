/** Questions about how a server is used. Each datacenter answers for its own accounts, and the answers are added up. */

export const dayMillis = 86_400_000

/** Counted for each day. The buckets are the days, as `2026-01-31`. */
export const daily = [
  "active_users",
  "new_users",
  "statuses",
  "interactions",
  "opened_reports",
  "resolved_reports",
  "tag_accounts",
  "tag_uses",
  "active_app_users"
] as const

/** The buckets are languages, names of apps, or as InsightStore.ts describes. */
export const others = [
  "members",
  "languages",
  "tag_languages",
  "sources",
  "space",
  "day_cohorts",
  "month_cohorts"
] as const

export type Name = (typeof daily)[number] | (typeof others)[number]

export interface Question {
  readonly name: Name
  /** Midnights in UTC, in milliseconds since 1970. The time ends before `to`. */
  readonly from: number
  readonly to: number
  /** A normalised hashtag, for the questions about one. */
  readonly tag: string
}

/** Numbers by bucket. A missing bucket is 0. */
export type Counts = ReadonlyMap<string, number>

/** The bucket for the whole time. A person who is active on two days counts once in it. */
export const total = "total"

export const sum = (all: ReadonlyArray<Counts>): Counts => {
  const sums = new Map<string, number>()
  for (const [bucket, count] of all.flatMap((counts) => [...counts])) sums.set(bucket, (sums.get(bucket) ?? 0) + count)
  return sums
}

export type Frequency = "day" | "month"

/** Returns the first day of each day or month that the time touches. */
export const periodsOf = ({ from, to }: Pick<Question, "from" | "to">, frequency: Frequency): ReadonlyArray<string> => {
  const days = Array.from({ length: (to - from) / dayMillis }, (_, i) => new Date(from + i * dayMillis).toISOString())
  return [...new Set(days.map((day) => frequency === "day" ? day.slice(0, 10) : `${day.slice(0, 7)}-01`))]
}
