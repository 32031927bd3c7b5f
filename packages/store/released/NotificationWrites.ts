/** `NotificationWrites` for programs that were written against a release. */

export * from "../src/notifications/NotificationWrites.ts"

/** @public Up to 0.6, a post or an edit notified at most so many people. */
export const notifiedMax = 10_000
