/** Which mails about activity a member gets. */

export const digests = ["off", "daily", "weekly"] as const
export type Digest = (typeof digests)[number]

/** What the mail about unread notifications can be about. */
export const topics = ["mentions", "messages", "follow_requests", "groups"] as const
export type Topic = (typeof topics)[number]

/** The keys are the names in the API and in the database. */
export interface Choices extends Readonly<Record<Exclude<Topic, "groups">, boolean>> {
  /** What happens in groups, and decided reports. Until it is chosen, it is the same as `follow_requests`. */
  readonly groups?: boolean
  readonly digest: Digest
  /** A language tag. */
  readonly language: string
}

/** The owner's choice for members who have made none. */
export interface Defaults {
  readonly mail_notifications: boolean
  readonly mail_digest: Digest
}

/** The two kinds of mail. */
export const lists = ["notifications", "digest"] as const
export type List = (typeof lists)[number]

/** What unsubscribing from a list changes. */
export const without: Readonly<Record<List, Partial<Choices>>> = {
  notifications: { mentions: false, messages: false, follow_requests: false, groups: false },
  digest: { digest: "off" }
}

/** Why a member gets no mail, whatever they choose. `refused`: the mail server says that the address does not exist. */
export type Obstacle = "no_mail_server" | "no_address" | "refused"
