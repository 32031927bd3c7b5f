/** Kinds of notifications, and how they are grouped and filtered. */

/** The database stores the index, so never reorder these. */
export const kinds = [
  "favourite",
  "reblog",
  "follow",
  "follow_request",
  "mention",
  "update",
  "status",
  "poll",
  "admin.report",
  "admin.sign_up",
  "moderation_warning",
  "quote",
  "quoted_update"
] as const
export type NotificationKind = (typeof kinds)[number]

export const numberOf = (kind: NotificationKind): number => kinds.indexOf(kind)

/** Kinds that are shown as one group if they are about the same post, or in the same period. */
export const groupable: ReadonlyArray<NotificationKind> = ["favourite", "reblog", "follow", "admin.sign_up"]

/** Length of a period, in hours. */
export const groupHours = 12

/**
 * What a notification policy does with notifications from strangers. The database stores the index, so never reorder
 * these.
 */
export const policyActions = ["accept", "filter", "drop"] as const
export type PolicyAction = (typeof policyActions)[number]

export const markerTimelines = ["home", "notifications"] as const
export type MarkerTimeline = (typeof markerTimelines)[number]
