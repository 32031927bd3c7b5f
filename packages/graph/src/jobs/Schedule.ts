/** When the whole-graph job runs by itself. */

const dayMillis = 86_400_000

/** Returns the minute of the day of a time such as `03:00`. Undefined for `off`. */
export const minuteOf = (time: string): number | undefined => {
  const [hours, minutes] = time.split(":").map(Number)
  return minutes === undefined ? undefined : hours! * 60 + minutes
}

/** Returns the latest start time up to `now`. All times are in milliseconds since 1970 and in UTC. */
export const latestStart = (now: number, minuteOfDay: number): number => {
  const today = now - now % dayMillis + minuteOfDay * 60_000
  return today <= now ? today : today - dayMillis
}
