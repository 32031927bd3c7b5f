/** The events, limits and retry schedule of webhooks (docs/api/webhooks.md). */

/** What a hook can subscribe to. The database stores these names. */
export const events = [
  "account.created",
  "account.approved",
  "account.updated",
  "account.deleted",
  "status.created",
  "status.updated",
  "status.deleted",
  "follow.created",
  "follow.deleted",
  "favourite.created",
  "favourite.updated",
  "favourite.deleted",
  "group.created",
  "group.updated",
  "group.deleted",
  "group.joined",
  "group.left",
  "report.created",
  "report.updated",
  "notification.created"
] as const
export type Event = (typeof events)[number]

/** The owner sends a `ping` to try a hook. */
export type EventOrPing = Event | "ping"

/** Whether the event is private whatever it concerns. */
export const isAlwaysPrivate = (event: Event): boolean =>
  event.startsWith("report.") || event === "notification.created"

/** `skipped`: when its turn came, its subject was deleted, or was private and the hook is not. */
export const states = ["pending", "delivered", "failed", "skipped"] as const
export type State = (typeof states)[number]

export const hooksMax = 20
export const urlMax = 2_000
export const descriptionMax = 200

/** Each hook keeps its newest deliveries in each state, and none that is older than `keptDays`. */
export const keptMax: Readonly<Record<State, number>> = {
  pending: 1_000_000,
  failed: 100_000,
  delivered: 1_000,
  skipped: 1_000
}
export const keptDays = 7

/** How long deliveries are also signed with the previous secret. */
export const overlapHours = 24

const retriedSeconds = 24 * 3_600
const firstPauseSeconds = 5
export const pauseSecondsMax = 3_600

export interface Failure {
  /** With the one that failed. */
  readonly attempts: number
  readonly ageSeconds: number
  /** From `Retry-After`. */
  readonly askedSeconds?: number | undefined
}

/**
 * Returns the pause before the next attempt, or undefined after the last one. `random` is between 0 and 1, and spreads
 * deliveries that failed together.
 */
export const pauseSecondsAfter = (failure: Failure, random: number): number | undefined => {
  const { ageSeconds, askedSeconds = 0, attempts } = failure
  if (ageSeconds >= retriedSeconds) return undefined
  return Math.min(pauseSecondsMax, Math.max(askedSeconds, firstPauseSeconds * 4 ** (attempts - 1))) * (1 + random / 10)
}
