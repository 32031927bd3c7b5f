/** Why a scheduled post was not published. The database stores the codes, and the client API has them too. */
export const messages = {
  account_locked: "The account was frozen or suspended",
  parent_deleted: "The post that it replies to was deleted",
  reply_refused: "The author may no longer reply in the thread",
  quote_refused: "The quoted post was deleted, or the author may no longer quote it",
  group_refused: "The group is gone, or the author may no longer post in it",
  unclear_audience: "The text begins with the name of a private group",
  attachment_gone: "An attachment is gone",
  keyword_refused: "The post has a word that the rules of this server do not allow",
  too_many_held: "The post needs a moderator's approval, and too many posts are waiting for that",
  unreachable: "The datacenter that knows who may reply or quote could not be reached",
  restored: "The server was restored from a backup, so the post may have been published already",
  unknown: "The reason is unknown"
} as const

export type Failure = keyof typeof messages

export const failures = Object.keys(messages) as ReadonlyArray<Failure>

/** Release 0.10 stored no code, and a later one may store others. */
export const of = (code: string | null | undefined): Failure => failures.find((one) => one === code) ?? "unknown"
