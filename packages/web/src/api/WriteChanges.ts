/**
 * Says which loaded data a write makes stale. A write that is not listed here makes everything stale, which is always
 * correct. List a write only to save requests.
 */
import type { Write } from "./Causes.ts"
import { type Change, chats, conversations, everything, only, personalBut, postContents, timelines } from "./Changes.ts"
import { responseOf } from "./Errors.ts"

/** `Send.ts` puts the new post into home and threads. */
const afterPost = personalBut(...timelines("home"), ["posts", "thread"], ["relationship"], ["notifications"])
const afterMessage = only(conversations, chats, ["scheduled"])
const afterLike = only(...timelines("favourites"), ["people"])

/** The staff's actions leave the viewer's login alone, and live events report what they do to the bell and the chats. */
const afterStaffAction: Change = {
  allBut: [["notifications"], ["own account"], ["other-accounts"], ["trends"], ["groups", "mine"]]
}

/** By the last segments of the path, where `*` is an id. Null: the write changes nothing that the app reads. */
const declared: Readonly<Record<string, Change | null>> = {
  "v1/statuses": afterPost,
  "statuses/*/favourite": afterLike,
  "statuses/*/unfavourite": afterLike,
  "statuses/*/reaction": afterLike,
  "statuses/*/bookmark": only(...timelines("bookmarks")),
  "statuses/*/unbookmark": only(...timelines("bookmarks")),
  "statuses/*/reblog": only(...timelines("account"), ["account"], ["people"]),
  "statuses/*/unreblog": only(...timelines("account"), ["account"], ["people"], postContents),
  "polls/*/votes": only(),
  "accounts/*/follow": personalBut(["notifications"], ["directory"]),
  "accounts/*/unfollow": personalBut(["notifications"], ["directory"]),
  "conversations/*/read": only(conversations),
  "groups/*/read": only(["groups", "mine"]),
  // The account of the viewer says whether the server sends mail.
  "admin/mail": everything,
  "v1/markers": null,
  "for-you/seen": null,
  "v1/media/*": null,
  // Queries read with these writes, and would send them again for ever.
  "admin/preview": null,
  "admin/measures": null,
  "admin/retention": null
}

const declaredFor = (path: string, body: unknown): Change | null => {
  const route = path.split("/").map((segment) => Number.isInteger(Number(segment)) ? "*" : segment).join("/")
  const { notifications, visibility } = (body ?? {}) as Readonly<Record<string, unknown>>
  if (route.endsWith("/v1/statuses") && visibility === "direct") return afterMessage
  // This marker is no reading position: the bell counts from it.
  if (route.endsWith("/v1/markers") && notifications !== undefined) return only(["notifications", "unread"])
  const found = Object.entries(declared).find(([end]) => route.endsWith(`/${end}`))
  if (found !== undefined) return found[1]
  const isOfStaff = route.includes("/admin/") && !["/trends", "/groups"].some((part) => route.includes(part))
  return isOfStaff ? afterStaffAction : everything
}

/** Returns null if the write has changed nothing. */
export const changeOf = ({ body, failure, path }: Write): Change | null => {
  const change = declaredFor(path, body)
  if (change === null || failure === undefined) return change
  // The server has found the input invalid, or has turned the request away unread.
  if ([422, 429, 503].includes(responseOf(failure)?.status ?? 0)) return null
  // An open chat marks itself as read after each reload, so reloading it would repeat the failure for ever.
  if (path.endsWith("/read")) return change
  // Any other refusal suggests that the screen is out of date, and a write without a response may have been applied.
  return everything
}
