/** Kinds of notifications, and how they are grouped and filtered. */

/** What happens in a group. Each is about a row of `group_events`. */
export const groupKinds = [
  "group.invitation",
  "group.request",
  "group.approval",
  "group.removal",
  "group.post_removal"
] as const

/** Kinds that Mastodon lacks. Some of its apps fail on a kind that they do not know, so clients must ask for these. */
export const ownKinds = [
  ...groupKinds,
  "report.decision",
  "app.message",
  "scheduled_status.failure",
  "admin.appeal",
  "appeal.rejection",
  "sanction.lift",
  "role.change",
  "owned_group.deletion"
] as const
export type OwnKind = (typeof ownKinds)[number]

export const isOwn = (kind: string): kind is OwnKind => (ownKinds as ReadonlyArray<string>).includes(kind)

/** The database stores the index, so never reorder these, or the lists above. */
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
  "quoted_update",
  ...ownKinds
] as const
export type NotificationKind = (typeof kinds)[number]

export const numberOf = (kind: NotificationKind): number => kinds.indexOf(kind)

/** Kinds that are shown as one group if they are about the same post, or in the same period. */
export const groupable: ReadonlyArray<NotificationKind> = [
  "favourite",
  "reblog",
  "follow",
  "admin.sign_up",
  "group.request"
]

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
