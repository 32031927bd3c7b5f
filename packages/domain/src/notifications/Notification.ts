/** Kinds of notifications, and how they are grouped and filtered. */

interface Description {
  /** The database stores it, so never change or reuse one. */
  readonly number: number
  /** Mastodon lacks the kind. Some of its apps fail on a kind that they do not know, so clients must ask for it. */
  readonly isOwn?: true
  /** For or from the server's staff. */
  readonly isStaff?: true
  /** Nothing can hide it: no block, and no later change of its subject. */
  readonly isAlwaysShown?: true
  /** Several are shown as one group if they are about the same post, or in the same period. */
  readonly isGroupable?: true
  /** The key of its subject in the API, if that is no post. A `group` is stored as a row of `group_events`. */
  readonly entity?: string
}

const inGroup = { isOwn: true, entity: "group" } as const
const ofOwnPost = { isOwn: true, entity: "scheduled_status" } as const
const fromStaff = { isOwn: true, isStaff: true, isAlwaysShown: true } as const

export const descriptions = {
  favourite: { number: 0, isGroupable: true },
  reblog: { number: 1, isGroupable: true },
  follow: { number: 2, isGroupable: true },
  follow_request: { number: 3 },
  mention: { number: 4 },
  update: { number: 5 },
  status: { number: 6 },
  poll: { number: 7 },
  "admin.report": { number: 8, isStaff: true, entity: "report" },
  "admin.sign_up": { number: 9, isStaff: true, isGroupable: true },
  moderation_warning: { number: 10, isStaff: true, entity: "moderation_warning" },
  quote: { number: 11 },
  quoted_update: { number: 12 },
  "group.invitation": { number: 13, ...inGroup },
  "group.request": { number: 14, ...inGroup, isGroupable: true },
  "group.approval": { number: 15, ...inGroup },
  "group.removal": { number: 16, ...inGroup },
  "group.post_removal": { number: 17, ...inGroup },
  "report.decision": { number: 18, isOwn: true, isStaff: true, entity: "report" },
  "app.message": { number: 19, isOwn: true, isAlwaysShown: true, entity: "app_message" },
  "scheduled_status.failure": { number: 20, isOwn: true, entity: "scheduled_status" },
  "admin.appeal": { number: 21, isOwn: true, isStaff: true, entity: "moderation_warning" },
  "appeal.rejection": { number: 22, ...fromStaff, entity: "moderation_warning" },
  "sanction.lift": { number: 23, ...fromStaff, entity: "moderation_warning" },
  "role.change": { number: 24, ...fromStaff, entity: "role_change" },
  "owned_group.deletion": { number: 25, ...fromStaff, entity: "deleted_group" },
  "account.return": { number: 26, ...fromStaff, entity: "backup" },
  "group.owner": { number: 27, ...inGroup },
  "group.moderator": { number: 28, ...inGroup },
  "account.rename": { number: 29, ...fromStaff, entity: "username_change" },
  "review.pending": { number: 30, ...ofOwnPost },
  /** Once the post is published, it is about that post, and has no subject. */
  "review.approval": { number: 31, ...ofOwnPost },
  "review.rejection": { number: 32, ...ofOwnPost }
} as const satisfies Record<string, Description>

export type NotificationKind = keyof typeof descriptions

/** The kinds whose description has this property. */
export type KindWith<P extends keyof Description> = {
  [K in NotificationKind]: P extends keyof (typeof descriptions)[K] ? K : never
}[NotificationKind]

export const has = <P extends keyof Description>(kind: NotificationKind, property: P): kind is KindWith<P> =>
  property in descriptions[kind]

export const kinds = Object.keys(descriptions) as ReadonlyArray<NotificationKind>

export const kindsWith = <P extends keyof Description>(property: P): ReadonlyArray<KindWith<P>> =>
  kinds.filter((kind) => has(kind, property))

export const numberOf = (kind: NotificationKind): number => descriptions[kind].number

/** Undefined for a kind of a later version. */
export const kindOf = (number: number): NotificationKind | undefined => kinds.find((kind) => numberOf(kind) === number)

export type OwnKind = KindWith<"isOwn">
export const ownKinds: ReadonlyArray<OwnKind> = kindsWith("isOwn")
export const isOwn = (kind: string): kind is OwnKind => (ownKinds as ReadonlyArray<string>).includes(kind)

/** What happens to a person's scheduled or held post. */
export const unpublishedKinds = [
  "scheduled_status.failure",
  "review.pending",
  "review.approval",
  "review.rejection"
] as const
export type UnpublishedKind = (typeof unpublishedKinds)[number]
export const isOfUnpublished = (kind: string): kind is UnpublishedKind =>
  (unpublishedKinds as ReadonlyArray<string>).includes(kind)

/** What happens in a group. */
export const groupKinds = kinds.filter((kind): kind is Extract<NotificationKind, `group.${string}`> =>
  kind.startsWith("group.")
)

export const groupable: ReadonlyArray<NotificationKind> = kindsWith("isGroupable")

/**
 * The replies to one of a person's posts are stored as mentions with a group key: this prefix, the id of that post, and the
 * period. Unlike other groups, each of their notifications has a post of its own, and a sender can have several.
 */
export const replyGroupPrefix = "reply-"

/** Undefined for a key of any other group. */
export const parentOfReplyGroup = (groupKey: string): string | undefined =>
  groupKey.startsWith(replyGroupPrefix) ? groupKey.split("-")[1] : undefined

/** Length of a period, in hours. */
export const groupHours = 12

/**
 * What a notification policy does with notifications from strangers. The database stores the index, so never reorder
 * these.
 */
export const policyActions = ["accept", "filter", "drop"] as const
export type PolicyAction = (typeof policyActions)[number]

/** The number that SQL functions such as `notice_verdict` return for an action. */
export const verdictOf = (action: PolicyAction): number => policyActions.indexOf(action)

export const markerTimelines = ["home", "notifications"] as const
export type MarkerTimeline = (typeof markerTimelines)[number]
