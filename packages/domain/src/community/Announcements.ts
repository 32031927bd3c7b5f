/** Messages of the staff to all members. Times are in milliseconds since 1970. */

export interface Announcement {
  readonly id: bigint
  readonly text: string
  /** Otherwise the text is plain. */
  readonly isMarkdown?: boolean
  readonly startsAt: number | null
  readonly endsAt: number | null
  readonly updatedAt: number
}

export interface Reaction {
  readonly announcement: bigint
  /** An emoji, or the shortcode of a custom one. */
  readonly name: string
  readonly count: number
}

/** Including those that have ended. */
export const announcementsMax = 100

/** In characters. */
export const textMax = 2_000

/** Most different reactions to one announcement. */
export const reactionsMax = 8

export const isShown = ({ endsAt, startsAt }: Announcement, now: number): boolean =>
  (startsAt ?? 0) <= now && now < (endsAt ?? Infinity)
