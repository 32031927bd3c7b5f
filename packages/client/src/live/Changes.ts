/**
 * Says which lists a write or an event makes stale, so that they are read again. What is not listed here makes every
 * list stale, which is always correct. List a case only to save requests.
 */
import type { Notification, Status } from "../Api.ts"
import { RookeryError } from "../RookeryError.ts"
import type { Method } from "../Routes.ts"
import type { ServerEvent } from "./Connection.ts"
import * as Notifications from "./Notifications.ts"
import * as Posts from "./Posts.ts"

export interface Change {
  /** Whether every list is stale. Otherwise only those that have one of `streams`, or show one of `posts`. */
  readonly all?: true
  readonly streams?: ReadonlyArray<string>
  readonly posts?: ReadonlyArray<string>
  /** Whether the other lists have their periodic read now. */
  readonly refreshes?: true
  /** What is known without a request: a change of one post, or its deletion. */
  readonly patch?: { readonly id: string; readonly update: (post: Status) => Status }
  readonly deleted?: string
}

export const everything: Change = { all: true }

const notifications: Change = { streams: [Notifications.stream] }

const patchOf = (post: Status, ...keys: ReadonlyArray<keyof Status>): Change => ({
  patch: { id: post.id, update: Posts.withFields(post, keys) }
})

export const afterWrite = (method: Method, route: string, result: unknown): Change => {
  if (route === "/api/v1/markers") return notifications
  if (route === "/api/v2/media" || route.endsWith("/for-you/seen")) return {}
  if (!Posts.isStatus(result)) return everything
  if (method === "delete" && route === "/api/v1/statuses/{id}") return { all: true, deleted: result.id }
  const post = result.reblog ?? result
  const action = route.slice(route.lastIndexOf("/") + 1)
  if (["favourite", "unfavourite", "reaction", "bookmark", "unbookmark"].includes(action)) {
    return patchOf(post, "favourited", "favourites_count", "reactions", "bookmarked")
  }
  // The streams bring the new post itself, but only that of Home cannot lose it.
  if (route === "/api/v1/statuses") {
    const feeds = (post.feeds ?? []).map((name) => `feed:${name}`)
    return {
      posts: Posts.parentsOf(post),
      streams: [`account:${post.account.id}`, `group:${post.group?.id}`, ...feeds]
    }
  }
  return { all: true, patch: { id: post.id, update: Posts.unlessOlder(post) } }
}

/** A write without a response may have happened, and most refusals suggest that the lists are out of date. */
export const afterFailedWrite = (error: unknown): Change =>
  error instanceof RookeryError && [422, 429].includes(error.status) ? {} : everything

/** Returns the change for the lists that have not applied the event themselves. */
export const afterEvent = ({ data, name }: ServerEvent): Change => {
  // The counts of its parent follow with the next periodic read.
  if (name === "update") return {}
  if (name === "delete") return { posts: [data] }
  if (name === "status.update") return { posts: [(JSON.parse(data) as Status).id] }
  // Somebody may have taken back a like or a reply, and the event does not say of which post.
  if (name === "notifications_changed") return { ...notifications, refreshes: true }
  if (name !== "notification") return everything
  const { status, type } = JSON.parse(data) as Notification
  if (type === "app.message") return notifications
  if (type === "follow") return { ...notifications, refreshes: true }
  if (!status) return everything
  return type === "favourite"
    ? { ...notifications, ...patchOf(status, "favourites_count", "reactions") }
    : { ...notifications, posts: [status.id, ...Posts.parentsOf(status)] }
}
