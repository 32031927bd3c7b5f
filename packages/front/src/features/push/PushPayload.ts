/** The content of a push message: Mastodon's fields, two for the web app, and the link of an app's message. */
import { isOfUnpublished, type NotificationKind } from "@rookery/domain/notifications/Notification"
import { wordsIn } from "@rookery/domain/words/Words"
import { coveringFilter, type WithMatches } from "../filters/PostFilters.ts"
import * as Headline from "../notifications/Headline.ts"
import * as PlainText from "../posts/PlainText.ts"

interface Person extends PlainText.Person {
  readonly avatar_static: string
}

interface Status extends WithMatches {
  readonly id: string
  readonly account: Person
  readonly content: string
  readonly spoiler_text: string
  readonly in_reply_to_account_id: string | null
  readonly visibility: string
}

/** The parts of the `Notification` entity that a message is made of. */
export interface Shown {
  readonly id: string
  readonly type: NotificationKind
  readonly account: Person
  readonly status: Status | null
  readonly report?: { readonly id: string; readonly target_account: Person | null }
  readonly group?: Person
  readonly app_message?: NonNullable<Headline.About["app_message"]>
}

export interface Addressee {
  readonly accountId: bigint
  readonly language: string
  readonly token: string
}

const bodyMax = 140

/** What a content warning or a filter covers stays covered on the lock screen. */
const bodyOf = ({ account, app_message: message, report, status, type }: Shown): string => {
  if (message !== undefined) return message.text
  if (type === "moderation_warning" || (isOfUnpublished(type) && !status)) return ""
  if (report !== undefined) return report.target_account === null ? "" : `@${report.target_account.acct}`
  if (status === null) return `@${account.acct}`
  return coveringFilter(status, "notifications") ?? (status.spoiler_text || PlainText.ofHtml(status.content))
}

export const payloadOf = (shown: Shown, { accountId, language, token }: Addressee): string => {
  const isReply = shown.status !== null && Headline.repliesTo(accountId, shown.status)
  return JSON.stringify({
    access_token: token,
    preferred_locale: language,
    // Unlike all other ids, apps read this one as a number.
    notification_id: Number(shown.id),
    notification_type: shown.type,
    icon: shown.account.avatar_static,
    title: Headline.textOf(wordsIn(language), { ...shown, isReply }),
    body: PlainText.shortened(PlainText.oneLine(bodyOf(shown)), bodyMax),
    account_id: String(accountId),
    path: Headline.pathOf(shown),
    url: shown.app_message?.url ?? undefined
  })
}
