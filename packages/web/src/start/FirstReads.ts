/**
 * Begins to read what a member's first page shows, before its code has arrived. These are the page's own queries, so it
 * finds their results in the cache, or waits for them. What stands above the posts is among them, so that nothing moves.
 */
import { notificationPolicyQuery, notificationsQuery, readMarkerQuery, shows } from "../api/NotificationQueries.ts"
import {
  accountQuery,
  instanceQuery,
  ownAccountQuery,
  pinnedQuery,
  postQuery,
  threadQuery,
  timelineQuery
} from "../api/Queries.ts"
import type { SignedIn } from "../auth/Accounts.ts"
import { announcementsQuery } from "../community/Queries.ts"
import type { Match, PageProps } from "../navigation/Page.ts"
import { orderOf } from "../replies/Order.ts"
import { openingQuery } from "../timelines/Opening.ts"
import type { Session } from "./Session.ts"

type Read = (context: Session & PageProps & { readonly me: SignedIn }) => Promise<unknown>

/** By the name of the route. Other pages read when they are shown. */
const pages: Readonly<Record<string, Read>> = {
  start: ({ api, me, queries }) =>
    Promise.all([
      queries.fetchQuery(openingQuery(api, me.id)),
      queries.fetchQuery(announcementsQuery(api)),
      queries.fetchQuery(ownAccountQuery(api))
    ]),
  notifications: ({ api, queries, query }) =>
    Promise.all([
      queries.fetchInfiniteQuery(notificationsQuery(api, shows.find((one) => one === query.get("show")) ?? "all")),
      queries.fetchQuery(readMarkerQuery(api)),
      queries.fetchQuery(notificationPolicyQuery(api))
    ]),
  post: async ({ api, params, queries, query }) => {
    const post = await queries.fetchQuery(postQuery(api, params["id"]!))
    const shown = post.reblog ?? post
    return queries.fetchQuery(threadQuery(api, shown.id, false, orderOf(shown, query)))
  },
  profile: async ({ api, params, queries, query }) => {
    const { group, id, suspended } = await queries.fetchQuery(accountQuery(api, params["name"]!))
    if (group || suspended === true || query.has("show")) return
    await Promise.all([
      queries.fetchInfiniteQuery(timelineQuery(api, { kind: "account", id, show: "posts" })),
      queries.fetchQuery(pinnedQuery(api, id))
    ])
  }
}

export const readFirstPage = ({ params, route }: Match, me: SignedIn, session: Session): void => {
  // A page reads again what has failed, and shows the failure itself.
  pages[route.name]?.({ ...session, me, params, query: new URLSearchParams(location.search) }).catch(() => {})
  void session.queries.prefetchQuery(instanceQuery(session.api))
}
