/** What a person made that no route of the API lists. Only the download of their data reads it. */

export type RecordKind =
  | "notes"
  | "votes"
  | "reactions"
  | "announcement_reactions"
  | "reports"
  | "follow_requests"
  | "groups"
  | "acknowledged_posts"
  | "former_usernames"
  | "muted_conversations"
  | "dismissed_suggestions"
  | "notification_senders"
  | "unposted_pictures"
  | "read_announcements"
  | "safety_mode"
  | "sign_up"
  | "login_methods"
  | "active_days"

export interface OwnRecord {
  /** The next page continues above this. */
  readonly cursor: bigint
  /** JSON values, named as in the download. `account` is a username, and `file` the key of an object. */
  readonly values: {
    readonly account?: string
    readonly file?: string
    /** Of an attached file. */
    readonly name?: string | null
    readonly format?: string | null
  }
}

export interface RecordQuery {
  readonly kind: RecordKind
  /** 0 for the first page. */
  readonly after: bigint
  readonly limit: number
}
