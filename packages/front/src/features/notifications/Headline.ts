/** A notification as one sentence and the page that it leads to: for push, mail, and apps that do not know its kind. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { RecordedKind } from "@rookery/domain/moderation/Sanctions"
import { isOfUnpublished, type NotificationKind } from "@rookery/domain/notifications/Notification"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import type { Words } from "@rookery/domain/words/Words"
import * as PlainText from "../posts/PlainText.ts"

/** Parts of the `Notification` entity. */
export interface About {
  readonly type: NotificationKind
  readonly account: PlainText.Person
  readonly emoji?: string
  readonly important?: boolean
  /** From `repliesTo`. The entity does not have it. */
  readonly isReply?: boolean
  readonly status?:
    | { readonly id: string; readonly account: PlainText.Person; readonly group?: { readonly acct: string } }
    | null
  readonly report?: { readonly id: string }
  readonly moderation_warning?: { readonly action: RecordedKind; readonly target_account: { readonly group?: boolean } }
  readonly deleted_group?: { readonly username: string }
  readonly backup?: { readonly created_at: string }
  readonly username_change?: { readonly username: string }
  readonly role_change?: { readonly role: Role }
  readonly group?: PlainText.Person
  readonly app_message?: { readonly app_name: string; readonly text: string; readonly url: string | null }
}

/** Whether the post replies to the reader. A message is a message, also if it answers another. */
export const repliesTo = (
  reader: bigint,
  status: { readonly in_reply_to_account_id: string | null; readonly visibility: string }
): boolean => status.in_reply_to_account_id === String(reader) && !Audience.meansMessage(status.visibility)

/** Marks that change the direction of text. In a group's name, they would turn our words around. */
const isDirectionMark = (character: string): boolean =>
  (character >= "\u202a" && character <= "\u202e") || (character >= "\u2066" && character <= "\u2069")

/** The sentence, with the place for the sender's name left open. */
export const titleOf = (words: Words, about: Omit<About, "account">) => (name: string): string => {
  const { emoji, group, important, moderation_warning: sanction, role_change: change, type } = about
  if (type === "role.change") return words.sanctions.roles[change!.role]
  if (type === "owned_group.deletion") return words.sanctions.groupDeleted(`@${about.deleted_group!.username}`)
  if (type === "account.return") return words.sanctions.broughtBack(about.backup!.created_at.slice(0, 10))
  if (type === "account.rename") return words.sanctions.renamed(`@${about.username_change!.username}`)
  if (type === "sanction.lift") return words.sanctions.kinds[sanction!.action].lifted
  if (type === "appeal.rejection") return words.sanctions.appeals.rejected
  if (emoji !== undefined) return words.push.reaction(name, Reactions.textOf(emoji))
  if (important === true) return words.push.important(name)
  if (type === "mention" && about.isReply === true) return words.push.reply(name)
  const title = words.push[type]
  const groupName = Array.from(group ? PlainText.nameOf(group) : "").filter((one) => !isDirectionMark(one)).join("")
  return typeof title === "string" ? title : title(name, groupName)
}

export const textOf = (words: Words, about: About): string =>
  titleOf(words, about)(about.app_message?.app_name ?? PlainText.nameOf(about.account))

/** The path in the web app. An important post is acknowledged on its group's page. */
export const pathOf = (about: About): string => {
  const { account, group, important, moderation_warning: sanction, report, status, type } = about
  if (important === true && status?.group) return `/groups/@${status.group.acct}`
  if (status) return `/@${status.account.acct}/${status.id}`
  if (group) return `/groups/@${group.acct}${type === "group.request" ? "/manage?show=requests" : ""}`
  if (report && type === "admin.report") return `/moderation/reports/${report.id}`
  if (type === "follow_request") return "/follow-requests"
  if (type === "admin.appeal") return "/admin/appeals"
  if (sanction && sanction.target_account.group !== true) return "/settings/sanctions"
  if (isOfUnpublished(type)) return "/drafts"
  return type === "follow" ? `/@${account.acct}` : "/notifications"
}
