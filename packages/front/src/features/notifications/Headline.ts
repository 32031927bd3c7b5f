/** A notification as one sentence and the page that it leads to: for push, mail, and apps that do not know its kind. */
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import type { Words } from "@rookery/domain/words/Words"
import * as PlainText from "../posts/PlainText.ts"

/** Parts of the `Notification` entity. */
export interface About {
  readonly type: NotificationKind
  readonly account: PlainText.Person
  readonly emoji?: string
  readonly important?: boolean
  readonly status?:
    | { readonly id: string; readonly account: PlainText.Person; readonly group?: { readonly acct: string } }
    | null
  readonly report?: { readonly id: string }
  readonly group?: PlainText.Person
  readonly app_message?: { readonly app_name: string; readonly text: string; readonly url: string | null }
}

/** Marks that change the direction of text. In a group's name, they would turn our words around. */
const isDirectionMark = (character: string): boolean =>
  (character >= "\u202a" && character <= "\u202e") || (character >= "\u2066" && character <= "\u2069")

/** The sentence, with the place for the sender's name left open. */
export const titleOf =
  (words: Words, { emoji, group, important, type }: Omit<About, "account">) => (name: string): string => {
    if (emoji !== undefined) return words.push.reaction(name, Reactions.textOf(emoji))
    if (important === true) return words.push.important(name)
    const title = words.push[type]
    const groupName = Array.from(group ? PlainText.nameOf(group) : "").filter((one) => !isDirectionMark(one)).join("")
    return typeof title === "string" ? title : title(name, groupName)
  }

export const textOf = (words: Words, about: About): string =>
  titleOf(words, about)(about.app_message?.app_name ?? PlainText.nameOf(about.account))

/** The path in the web app. An important post is acknowledged on its group's page. */
export const pathOf = ({ account, group, important, report, status, type }: About): string => {
  if (important === true && status?.group) return `/groups/@${status.group.acct}`
  if (status) return `/@${status.account.acct}/${status.id}`
  if (group) return `/groups/@${group.acct}${type === "group.request" ? "/manage?show=requests" : ""}`
  if (report && type === "admin.report") return `/moderation/reports/${report.id}`
  if (type === "follow_request") return "/follow-requests"
  if (type === "moderation_warning") return "/settings/sanctions"
  if (type === "scheduled_status.failure") return "/drafts"
  return type === "follow" ? `/@${account.acct}` : "/notifications"
}
