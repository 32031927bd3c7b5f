/** Times of scheduled posts. */

/** The server refuses times that are nearer. */
const leadMillis = 300_000

/** Formats a time as `datetime-local` fields need it: in the person's own time zone. */
export const localTime = (time: number): string => {
  const date = new Date(time)
  return new Date(time - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

/** The next full hour that is far enough away. */
export const firstChoice = (now: number): string => localTime(Math.ceil((now + leadMillis) / 3_600_000) * 3_600_000)

export const isTooSoon = (local: string, now: number): boolean => !(Date.parse(local) >= now + leadMillis)
