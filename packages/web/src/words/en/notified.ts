/** Texts about notifications. */
import type { Kind } from "../../notifications/Groups.ts"
import { counted } from "../Grammar.ts"

const others = counted("en", { one: "1 other", other: "# others" })
const people = counted("en", { one: "1 person", other: "# people" })

/** What somebody did. `count` is the number of people: many languages need it for the verb. */
const what: Readonly<Record<Kind, (who: string, count: number) => string>> = {
  favourite: (who) => `${who} liked your post`,
  reblog: (who) => `${who} reposted your post`,
  follow: (who) => `${who} followed you`,
  follow_request: (who) => `${who} requested to follow you`,
  mention: (who) => `${who} mentioned you`,
  update: (who) => `${who} edited a post you reposted`,
  status: (who) => `${who} posted`,
  quote: (who: string) => `${who} quoted your post`,
  quoted_update: (who: string) => `${who} edited a post you quoted`,
  poll: () => "A poll has ended"
}

export const notified = {
  /** Who did something, such as `Ada and 3 others`. */
  whoAndOthers: (name: string, count: number) => `${name} and ${others(count)}`,
  what,
  reacted: (who: string, emoji: string) => `${who} reacted to your post with ${emoji}`,
  replies: counted("en", { one: "# reply to your post", other: "# replies to your post" }),
  fromApp: (name: string) => `Message from ${name}`,
  review: {
    "review.pending": "Your post is waiting for a moderator’s approval",
    "review.approval": "A moderator approved your post",
    "review.rejection": "A moderator rejected your post"
  },
  notPublished: "Your post was not published",
  failure: {
    kept: "Not published. It is deleted 30 days after its time, unless you choose a new time.",
    account_locked: "Your account was frozen or suspended.",
    parent_deleted: "The post that it replies to was deleted.",
    reply_refused: "You can no longer reply in this thread.",
    quote_refused: "You can no longer quote this post.",
    group_refused: "You can no longer post in this group.",
    unclear_audience: "The text begins with the name of a private group.",
    keyword_refused: "This post has a word that the server’s rules don’t allow.",
    too_many_held: "This post needs a moderator’s approval, and too many posts are waiting for that. Try again later.",
    attachment_gone: "An attachment is gone.",
    unreachable: "The server could not check who may reply to the post or quote it.",
    restored: "The server was restored from a backup. Check whether the post has already appeared.",
    unknown: "The reason is unknown."
  },
  show: { all: "All", mentions: "Mentions", likes: "Likes", reposts: "Reposts", follows: "Follows" },
  /** The button above the list. */
  fresh: "New notifications",
  emptyTitle: "Nothing yet",
  empty: {
    all: "Replies, likes and new followers will appear here.",
    mentions: "When someone replies to you or mentions you, it will appear here.",
    likes: "When someone likes your post, it will appear here.",
    reposts: "When someone reposts your post, it will appear here.",
    follows: "When someone follows you, it will appear here."
  },
  firstPost: "Write a post",

  // Requests
  safety: {
    title: "Safety mode",
    until: (time: string) => `Safety mode is on until ${time}`,
    hint:
      "Only the staff and people you follow can reply to you, quote you, message you or notify you. Notifications and messages from others are filtered, including unread ones and those of the last day.",
    day: "Turn on for a day",
    week: "Turn on for a week",
    off: "Turn off"
  },
  bulk: {
    selectAll: "Select all",
    selectNone: "Select none",
    accept: (count: number) => `Accept (${count})`,
    dismiss: (count: number) => `Dismiss (${count})`,
    block: (count: number) => `Block (${count})`,
    question: (count: number) => `Block ${people(count)}? They can no longer follow you or write to you.`
  },
  requestsTitle: "Filtered notifications",
  requestsWaiting: (count: number) => `From ${people(count)} you may not know`,
  requestsEmpty: "No filtered notifications",
  requestsEmptyHint: "You can have notifications from people you may not know held here.",
  messageRequests: "Message requests",
  messageRequestsEmpty: "No message requests",
  requestsSettings: "Choose what to filter",
  count: counted("en", { one: "# notification", other: "# notifications" }),
  accept: "Accept",
  dismiss: "Dismiss",
  accepted: (name: string) => `You’ll now get notifications from ${name}`
}
