/** The digest: the most popular posts that reached a member's home timeline while they were away. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { kinds } from "@rookery/domain/notifications/Notification"
import * as Audience from "@rookery/domain/posts/Audience"
import { wordsIn } from "@rookery/domain/words/Words"
import type { Recipient } from "@rookery/store/mail/ActivityMailStore"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { coveringFilter } from "../../filters/PostFilters.ts"
import * as Notifications from "../../notifications/Notifications.ts"
import * as HomeTimeline from "../../timelines/HomeTimeline.ts"
import * as Entries from "./Entries.ts"
import type { Content } from "./Layout.ts"

export interface Needs extends Notifications.NotificationDeps, Pick<Deps, "blocksAndMutes" | "settings"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
  readonly notifications: NotificationStore["Service"]
}

/** The newest posts that compete, those that are shown, and how many of them one author may have. */
const readMax = 200
const shownMax = 6
const perAuthorMax = 2
const notificationsMax = 40

const scoreOf = (post: Entries.Status): number => post.favourites_count + 2 * (post.reblogs_count + post.replies_count)

/** A reply makes little sense alone, and messages have a choice of their own. */
const best = (to: Recipient, timeline: ReadonlyArray<Entries.Status>): ReadonlyArray<Entries.Status> => {
  const posts = new Map(
    timeline.filter((entry) => coveringFilter(entry, "home") === undefined)
      .map((entry) => entry.reblog ?? entry).map((post) => [post.id, post])
  )
  const ranked = [...posts.values()]
    .filter((post) =>
      post.account.id !== String(to.id) && !Audience.meansMessage(post.visibility) && post.in_reply_to_id === null
    )
    .filter((post) => !post.muted)
    .toSorted((a, b) => scoreOf(b) - scoreOf(a))
  const leaders = new Set(
    [...Map.groupBy(ranked, (post) => post.account.id).values()].flatMap((own) => own.slice(0, perAuthorMax))
  )
  return ranked.filter((post) => leaders.has(post)).slice(0, shownMax)
}

/** Undefined if the member has missed nothing. */
export const contentFor = Effect.fnUntraced(function*(needs: Needs, to: Recipient) {
  const { reader, settings } = needs
  const since = to.awaySince?.getTime() ?? Snowflake.epochMillis
  const floor = Snowflake.floorAt(since)
  // From the database, since the timelines of people who are away should not take the runners' memory.
  const page = yield* reader.readPage(
    { viewer: to, context: "home", skeleton: HomeTimeline.idsFromDatabase(needs, to) },
    { maxId: undefined, sinceId: floor > to.homeReadUpTo ? floor : to.homeReadUpTo, minId: 0n, limit: readMax }
  )
  const found = JSON.parse((yield* reader.present(to, page.items)).toString()) as Array<Entries.Status>
  // While ids are ahead of the clock, the floor lets older posts through.
  const posts = best(to, found.filter((post) => Date.parse(post.created_at) >= since))
  const unread = yield* Notifications.page(
    needs,
    to,
    { kinds, from: undefined, includeFiltered: false },
    { after: to.readUpTo, before: undefined, limit: notificationsMax + 1 }
  )
  if (posts.length === 0 && !unread.some(({ row }) => row.createdAt > since)) return undefined
  const words = wordsIn(to.language)
  const texts = words.activityMail
  const groupNames = yield* Entries.groupNamesOf(needs.hydration, posts)
  const count = unread.length > notificationsMax ? `${notificationsMax}+` : `${unread.length}`
  return {
    subject: texts.digestSubject(settings.title),
    heading: texts.digestHeading,
    entries: posts.map((post) =>
      Entries.ofPost({ settings, words, context: "home", groupNames }, post, (name) => name)
    ),
    more: unread.length === 0 ? undefined : texts.unread(count),
    action: { label: texts.seeAll, link: `${settings.publicUrl}/${posts.length === 0 ? "notifications" : ""}` }
  } satisfies Content
})
