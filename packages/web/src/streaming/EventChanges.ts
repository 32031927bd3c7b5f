/** Says which loaded data a live event makes stale. An event that is not listed here makes everything stale. */
import type { QueryClient } from "@tanstack/react-query"
import type { Account, Entity } from "../api/Api.ts"
import { findPost } from "../api/Cache.ts"
import type { Live, LiveEvent, Signal } from "../api/Causes.ts"
import {
  type Change,
  chats,
  conversations,
  everything,
  only,
  personalBut,
  postContents,
  timelines
} from "../api/Changes.ts"
import { markPostsStale, markStale } from "../api/Staleness.ts"
import { showReaction } from "../community/Reactions.ts"
import { keyOf } from "../conversations/Chats.ts"

/** The bell, the requests, and the newest page of notifications. The list on the screen stays as it is. */
const inbox = ["unread", "newest", "policy", "requests"].map((name) => ["notifications", name])

const followers = [["relationship"], ["account"], ["own-account"], ["people"], ["directory"]]

/** A post of the viewer may have been scheduled until now. */
const scheduled = ["scheduled"]

const afterNotification = (notification: Entity<"Notification">): Change => {
  if (notification.important !== undefined) return only(...inbox, ["groups"], ["posts", "important"])
  switch (notification.type as string) {
    // The event has the new count.
    case "favourite":
    case "reblog":
      return only(...inbox, ["people", { id: notification.status?.id }])
    case "mention":
      // The event for the conversation comes by another way, on which it can be lost.
      return notification.status?.visibility === "direct"
        ? only(...inbox, conversations, chats)
        : only(...inbox, postContents)
    case "quote":
    case "quoted_update":
    case "poll":
    case "status":
    case "update":
      return only(...inbox, postContents, ["posts", "quotes"])
    case "follow":
    case "follow_request":
      return only(...inbox, ...followers)
    case "admin.report":
    case "admin.sign_up":
      return only(...inbox, ["admin"])
    default:
      return personalBut()
  }
}

/** Somebody may have undone a like, a reply or a follow, or the viewer has accepted messages on another device. */
const afterUndo = only(["notifications"], ["notified"], chats, postContents, ["posts", "quotes"], ...followers)

/** `useLive.ts` copies what an event carries into the cache. The result names only what the event lacks. */
const changeAfter = (queries: QueryClient, event: LiveEvent): Change => {
  if (event.event === "notification") return afterNotification(event.payload)
  if (event.event === "update") {
    const { acct, id } = event.payload.account
    const isOwn = queries.getQueryData<Account>(["own-account"])?.id === id
    return only(["account", acct.toLowerCase()], ["posts", { kind: "account", id }], ...isOwn ? [scheduled] : [])
  }
  if (event.stream.includes("direct")) return only(conversations, chats, scheduled)
  if (event.event === "status.update") return only(["edits", event.payload.id])
  if (event.event === "delete") {
    const author = findPost(queries, event.payload)?.account
    return author === undefined ? only() : only(["account", author.acct.toLowerCase()])
  }
  if (event.event === "status.reactions") return only(["people", { id: event.payload.statusId }])
  switch (event.event as string) {
    case "pong":
      return only()
    case "announcement":
    case "announcement.delete":
      return only(["instance", "announcements"])
    case "notifications_changed":
      return afterUndo
    case "interactions_changed":
      return only(postContents, ...timelines("favourites", "account"), ["people"])
    case "profile_changed":
      return only(["account"], ["groups", "one"], ["posts", "pinned"], ["posts", "important"])
    default:
      return everything
  }
}

/** A message from somebody in an open chat never waits. */
const isForOpenChat = (queries: QueryClient, event: LiveEvent): boolean => {
  const sender = event.event === "conversation"
    ? event.payload.lastStatus?.account
    : event.event === "notification" && event.payload.status?.visibility === "direct" && event.payload.account
  const open = queries.getQueriesData({ queryKey: chats, type: "active" }).flatMap(([key]) => String(key[2]).split(","))
  return sender ? open.includes(keyOf([sender])) : false
}

const afterSignal: Readonly<Record<Exclude<Signal, "gap ended">, Change>> = {
  // Posts and their lists have their own ways to catch up, which also work during an outage.
  reconnected: personalBut(
    postContents,
    ["posts", "thread"],
    ...timelines("home", "group", "list", "public", "tag", "account")
  ),
  // `App.tsx` logs out if the server refuses this read too.
  refused: only(["own-account"]),
  // A new service worker has no copy of what loaded before it.
  "new worker": only(["notifications"], chats, ["own-account"])
}

export const markStaleAfter = (queries: QueryClient, event: Live): void => {
  if (event === "gap ended") return markPostsStale(queries)
  if (typeof event === "string") return markStale(queries, afterSignal[event])
  if (event.event === "announcement.reaction") return showReaction(queries, event.payload)
  markStale(queries, changeAfter(queries, event), true)
  if (isForOpenChat(queries, event)) markStale(queries, only(conversations, chats))
}
