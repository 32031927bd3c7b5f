/** Counts what a list of notifications shows above the person's marker. */
import * as Filters from "@rookery/domain/filters/Filters"
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import type {
  NotificationFilter,
  NotificationRow,
  NotificationStore,
  PageQuery
} from "@rookery/store/notifications/NotificationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import * as Counts from "../Counts.ts"
import * as Notifications from "./Notifications.ts"

export interface Needs extends Notifications.NotificationDeps, Pick<Deps, "blocksAndMutes" | "settings"> {
  readonly notifications: Pick<NotificationStore["Service"], "heads" | "page">
}

export interface Query {
  readonly filter: NotificationFilter
  /** A group of these kinds counts once. */
  readonly grouped: ReadonlyArray<NotificationKind>
  /** Where to stop counting. */
  readonly limit: number
}

export interface Counted {
  readonly count: number
  /** When the count may change without an entry in the change log, in milliseconds since 1970. Null means never. */
  readonly until: number | null
}

export const count = Effect.fnUntraced(function*(
  deps: Needs,
  me: Account,
  { filter, grouped, limit }: Query
): Effect.fn.Return<Counted, StoreError> {
  const began = Date.now()
  let [hasPosts, hasHidden] = [false, false]
  const read = (query: PageQuery) =>
    grouped.length === 0
      ? deps.notifications.page(me.id, filter, query)
      : deps.notifications.heads(me.id, filter, query, grouped)
  const show = (rows: ReadonlyArray<NotificationRow>) =>
    Effect.map(Notifications.listed(deps, me, rows), (shown) => {
      hasPosts ||= rows.some(({ object }) => object !== null)
      hasHidden ||= shown.length < rows.length
      return shown
    })
  const count = yield* Counts.ofList(
    { read: (query) => read({ ...query, unreadOnly: true }), cursorOf: (row) => row.id, show },
    me,
    { after: undefined, limit }
  )
  const filters = hasPosts ? (yield* deps.blocksAndMutes.of(me, () => [])).filters : undefined
  const hasFilters = filters?.hiding.has("notifications") === true
  // The log says neither when the text of a remote post changes, nor when its datacenter answers again.
  if (deps.hydration.hasRemotePosts && (hasHidden || hasFilters)) return { count, until: 0 }
  return { count, until: hasFilters && hasHidden ? Filters.nextExpiry(filters, began) : null }
})
