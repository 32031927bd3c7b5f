/** Times of scheduled posts. */
import type { Draft } from "./Draft.ts"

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

/** Whether an edit leaves a scheduled post at its time, which may then be near. A post that has failed needs a new one. */
export const keepsTime = ({ dueAt = 0, isDetached, scheduledAt }: Draft, now: number): boolean =>
  !isDetached && dueAt > now && scheduledAt === localTime(dueAt)

export const needsLaterTime = (draft: Draft, now: number): boolean =>
  draft.scheduledAt !== undefined && isTooSoon(draft.scheduledAt, now) && !keepsTime(draft, now)
