/** The senders whose notifications a person's policy holds back. Each counts only what accepting it would show. */
import {
  type NotificationPolicyStore,
  type NotificationRequest,
  summaryMax
} from "@rookery/store/notifications/NotificationPolicyStore"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as CursorPages from "../../read/CursorPages.ts"
import type { Account } from "../auth/Identity.ts"
import * as Counts from "../Counts.ts"
import * as Notifications from "./Notifications.ts"

export interface Needs extends Pick<Deps, "hydration" | "reader"> {
  readonly notificationPolicies: NotificationPolicyStore["Service"]
}

/** Corrects the counts and the last posts, and leaves out requests with nothing to show. */
export const shown = Effect.fnUntraced(
  function*(deps: Needs, me: Account, requests: ReadonlyArray<NotificationRequest>) {
    if (requests.length === 0) return []
    const ids = requests.map(({ id }) => id)
    const rows = yield* deps.notificationPolicies.held(me.id, ids, Counts.checkedOfEach(ids.length))
    const checked = Map.groupBy(rows, ({ from }) => from)
    const allowed = Map.groupBy(yield* Notifications.allowed(deps, me, rows), ({ row }) => row.from)
    return requests.flatMap((request): ReadonlyArray<NotificationRequest> => {
      const own = allowed.get(request.from) ?? []
      const notifications = request.notifications - (checked.get(request.from)?.length ?? 0) + own.length
      const lastPost = own.find(({ post }) => post !== undefined)?.row.object ?? null
      return notifications > 0 ? [{ ...request, notifications, lastPost }] : []
    })
  }
)

export const page = (deps: Needs, me: Account, query: CursorQuery) =>
  CursorPages.page(
    {
      read: (bounds) => deps.notificationPolicies.requests(me.id, bounds),
      cursorOf: ({ id }) => id,
      show: (requests) => shown(deps, me, requests),
      // Each loads many posts, and only filters make one necessary.
      refillsMax: 4
    },
    me,
    query
  )

export const summary = (deps: Needs, me: Account) =>
  Effect.map(page(deps, me, { before: undefined, after: undefined, limit: summaryMax }), (requests) => ({
    pending_requests_count: requests.length,
    pending_notifications_count: requests.reduce((sum, { notifications }) => sum + notifications, 0)
  }))
