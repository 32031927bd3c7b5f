/** The kinds of live lists that a client offers. */
import type { Account, Group, paths, Status } from "../Api.ts"
import * as LiveList from "./LiveList.ts"
import * as Notifications from "./Notifications.ts"
import * as Thread from "./Thread.ts"
import * as Timeline from "./Timeline.ts"

interface Posts {
  /** Newest first. */
  readonly posts: ReadonlyArray<Status>
}

export type LiveSnapshot = Posts & LiveList.ListState
export type LiveTimeline = LiveList.LiveList<Posts>
export type LiveGroup = LiveList.LiveList<Posts & { readonly group: Group | undefined }>
export type LiveProfile = LiveList.LiveList<Posts & { readonly account: Account | undefined }>
export type LiveThread = LiveList.LiveList<Thread.ThreadView>

export interface LiveNotifications extends LiveList.LiveList<Notifications.NotificationsView> {
  /** Marks the notifications as read, up to the newest one in the list. */
  readonly markRead: () => Promise<void>
}

type QueryOf<P extends keyof paths> = paths[P]["get"] extends { parameters: { query?: infer Query } } ? Query : never

/** A list does its own paging, and pinned posts are not sorted by id. */
type NotInLists = "limit" | "max_id" | "min_id" | "since_id" | "cursor" | "page_size" | "pinned"

type WithQuery<P extends keyof paths> = LiveList.ListOptions & {
  /** Parameters of the list's route, such as `exclude_replies`. */
  query?: Omit<NonNullable<QueryOf<P>>, NotInLists>
}

export interface LiveMethods {
  /** The home timeline as a list that stays up to date. All live lists of a client share one connection. */
  readonly liveHome: (options?: LiveList.LiveOptions) => LiveTimeline
  /** One of the app's feeds. */
  readonly liveFeed: (name: string, options?: LiveList.ListOptions) => LiveTimeline
  /** A group and its posts. */
  readonly liveGroup: (id: string, options?: WithQuery<"/api/x/groups/{id}/timeline">) => LiveGroup
  /** An account and its posts. */
  readonly liveProfile: (id: string, options?: WithQuery<"/api/v1/accounts/{id}/statuses">) => LiveProfile
  /** A post and its replies. */
  readonly liveThread: (id: string, options?: WithQuery<"/api/v1/statuses/{id}/context">) => LiveThread
  /** The user's notifications in groups, and how many groups are unread. */
  readonly liveNotifications: (
    options?: LiveList.ListOptions & { query?: Notifications.NotificationsQuery }
  ) => LiveNotifications
}

/** Only the events of Home have the app's ids of accounts. So with `hasExternalIds`, other lists read their new posts. */
export const make = (
  host: LiveList.Host,
  hasExternalIds: boolean,
  saveMarker: (notificationId: string) => Promise<unknown>
): LiveMethods => {
  const timeline = <Head>(of: Timeline.Timeline<Head>, options: LiveList.LiveOptions) =>
    LiveList.make(host, Timeline.make(of), options)

  return {
    liveHome: (options = {}) =>
      timeline({ route: "/api/v1/timelines/home", streamOf: () => "home", takesEvents: true }, options),
    liveFeed: (name, options = {}) =>
      timeline({
        route: "/api/x/feeds/{name}/statuses",
        path: { name },
        streamOf: () => `feed:${name}`,
        takesEvents: !hasExternalIds
      }, options),
    liveGroup: (id, { query, ...options } = {}) =>
      timeline<{ group: Group | undefined }>({
        route: "/api/x/groups/{id}/timeline",
        path: { id },
        query,
        head: { name: "group", route: "/api/x/groups/{id}" },
        streamOf: (group) => `group:${group}`,
        takesEvents: !hasExternalIds && query === undefined
      }, options),
    liveProfile: (id, { query, ...options } = {}) =>
      timeline<{ account: Account | undefined }>({
        route: "/api/v1/accounts/{id}/statuses",
        path: { id },
        query,
        head: { name: "account", route: "/api/v1/accounts/{id}" },
        streamOf: (account) => `account:${account}`,
        takesEvents: false
      }, options),
    liveThread: (id, { query, ...options } = {}) =>
      LiveList.make(host, Thread.make(id, query), { ...options, pageSize: options.pageSize ?? 100 }),
    liveNotifications: ({ query, ...options } = {}) => {
      const list = LiveList.make(host, Notifications.make(query), options)
      const markRead = async (): Promise<void> => {
        const { notifications: [newest], unreadCount } = list.getSnapshot()
        if (newest !== undefined && unreadCount > 0) await saveMarker(newest.id)
      }
      return { ...list, markRead }
    }
  }
}
