/** The mail that collects unread replies, mentions, messages, follow requests, important posts, and news of groups and reports. */
import type { Topic } from "@rookery/domain/mail/MailChoices"
import * as Audience from "@rookery/domain/posts/Audience"
import { wordsIn } from "@rookery/domain/words/Words"
import type { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { type ActivityMailStore, mailed, type Recipient } from "@rookery/store/mail/ActivityMailStore"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { Clock, Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Headline from "../../notifications/Headline.ts"
import * as Notifications from "../../notifications/Notifications.ts"
import * as Entries from "./Entries.ts"
import type { Content } from "./Layout.ts"

export interface Needs extends Notifications.NotificationDeps, Pick<Deps, "settings"> {
  readonly activityMails: ActivityMailStore["Service"]
  readonly conversations: ConversationStore["Service"]
  readonly notifications: NotificationStore["Service"]
}

/** Notifications that are read for one mail, and those that it shows. */
const readMax = 200
const shownMax = 10
/** Older ones are not mailed, for example to a member who has just turned mail on. */
const ageMillisMax = 86_400_000

interface Item {
  readonly id: bigint
  readonly topic: Topic
  readonly entry: Entries.Entry
  readonly post?: bigint
}

type Shown = Notifications.VisibleNotification & { readonly post: Entries.Status | undefined }

/** What the post does to the member now. Its notification outlasts a mention that was edited away. */
const causeOf = (
  to: Recipient,
  { row }: Shown,
  status: Entries.Status
): "mention" | "quote" | "reply" | undefined => {
  if (row.kind === "quote") return "quote"
  if (Headline.repliesTo(to.id, status)) return "reply"
  if (status.mentions.some(({ id }) => id === String(to.id))) return "mention"
  return status.quote?.quoted_status?.account.id === String(to.id) ? "quote" : undefined
}

/** The app still lists what came before its conversation was muted. A mail about it would be unwelcome. */
const itemOf = (reading: Entries.Reading, to: Recipient, shown: Shown): Item | undefined => {
  const [{ settings, words }, { post: status, row: { id, kind } }] = [reading, shown]
  if (status === undefined) {
    const about = JSON.parse(Notifications.json(shown)) as Headline.About
    const entry = Entries.about(
      about.account,
      Headline.titleOf(words, about),
      settings.publicUrl + Headline.pathOf(about)
    )
    return { id, topic: kind === "follow_request" ? "follow_requests" : "groups", entry }
  }
  if (shown.row.isImportant && to.groups && !status.muted) {
    const link = settings.publicUrl + Headline.pathOf({ type: kind, account: status.account, status, important: true })
    const entry = { ...Entries.ofPost(reading, status, words.push.important), link }
    return { id, topic: "groups", entry, post: BigInt(status.id) }
  }
  const cause = kind === "status" ? undefined : causeOf(to, shown, status)
  if (status.muted || cause === undefined) return undefined
  const isMessage = Audience.meansMessage(status.visibility)
  const title = isMessage ? words.activityMail.message : words.push[cause]
  const entry = Entries.ofPost(reading, status, title)
  return { id, topic: isMessage ? "messages" : "mentions", entry, post: BigInt(status.id) }
}

/** Oldest first. Fails while the datacenter of a post does not answer. */
const itemsOf = Effect.fnUntraced(function*(needs: Needs, to: Recipient) {
  const oldest = (yield* Clock.currentTimeMillis) - ageMillisMax
  const rows = (yield* needs.notifications.page(
    to.id,
    { ...mailed, from: undefined, includeFiltered: false },
    { after: to.notifiedUpTo, before: to.settledUpTo + 1n, limit: readMax }
  )).filter(({ createdAt }) => createdAt > oldest).toReversed()
  const visible = (yield* Notifications.show(needs, to, rows)).map((shown): Shown => ({
    ...shown,
    post: shown.status && JSON.parse(shown.status.toString()) as Entries.Status
  }))
  if (rows.some(({ object }) => object !== null && needs.hydration.isUnavailable(object))) {
    return yield* Effect.fail({ _tag: "Unavailable", reason: "the datacenter of a post does not answer" } as const)
  }
  const groupNames = yield* Entries.groupNamesOf(needs.hydration, visible.flatMap(({ post }) => post ?? []))
  const reading = {
    settings: needs.settings,
    words: wordsIn(to.language),
    context: "notifications",
    groupNames
  } as const
  const items: Array<Item> = []
  for (const shown of visible) {
    const item = itemOf(reading, to, shown)
    if (item === undefined || !to[item.topic]) continue
    // Reading a conversation does not move the marker of notifications.
    const isRead = item.topic === "messages" &&
      !(yield* needs.conversations.ofPost(shown.row.object!, [to.id])).some(({ unread }) => unread)
    if (!isRead) items.push(item)
  }
  return items
})

/** Undefined unless all items are posts of one thread. */
const threadOf = ({ activityMails }: Needs, items: ReadonlyArray<Item>) => {
  const posts = items.flatMap(({ post }) => post ?? [])
  return posts.length < items.length
    ? Effect.undefined
    : Effect.map(activityMails.threadsOf(posts), (threads) => threads.length === 1 ? threads[0] : undefined)
}

/** Undefined unless something has been unread for long enough. */
export const contentFor = Effect.fnUntraced(function*(needs: Needs, to: Recipient) {
  const items = yield* itemsOf(needs, to)
  const [first] = items
  if (first === undefined || first.id > to.overdueUpTo) return undefined
  const texts = wordsIn(to.language).activityMail
  const { group, name, title } = first.entry
  const isOneGroup = group !== undefined && items.every(({ entry }) => entry.group === group)
  const sentence = isOneGroup ? `[${group}] ${title(name)}` : title(name)
  const path = items.every(({ topic }) => topic === "messages") ? "/conversations" : "/notifications"
  return {
    subject: items.length === 1 ? sentence : texts.andMore(sentence, items.length - 1),
    heading: texts.unreadHeading,
    entries: items.slice(0, shownMax).map(({ entry }) => entry),
    more: items.length > shownMax ? texts.more(items.length - shownMax) : undefined,
    thread: yield* threadOf(needs, items),
    action: { label: texts.seeAll, link: needs.settings.publicUrl + path }
  } satisfies Content
})
