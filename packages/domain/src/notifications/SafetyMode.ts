/** What a member can do against a pile-on. */

export const durations = ["day", "week"] as const
export type Duration = (typeof durations)[number]

export const hours: Readonly<Record<Duration, number>> = { day: 24, week: 168 }

/** Notification requests whose senders one call blocks. Each block is a transaction. */
export const blocksMax = 40
