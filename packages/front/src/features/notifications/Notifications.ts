/**
 * Notifications as clients see them, each with its sender. Where a notification has a post, it appears as the viewer
 * may see it.
 */
import type { FilterContext } from "@rookery/domain/internal/filters/Filters"
import type {
  NotificationFilter,
  NotificationRow,
  NotificationStore
} from "@rookery/store/internal/notifications/NotificationStore"
import type { CursorQuery } from "@rookery/store/internal/relations/FollowStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as CursorPages from "../../read/CursorPages.ts"
import type { Hydration } from "../../read/Hydration.ts"
import * as JsonBytes from "../../read/JsonBytes.ts"
import type { Reader } from "../../read/Reader.ts"
import type { RenderedAccount } from "../../read/RenderedAccounts.ts"
import type { Account } from "../auth/Identity.ts"
import * as NotificationSubjects from "./NotificationSubjects.ts"

export interface NotificationDeps {
  readonly hydration: Hydration
  readonly reader: Reader
  readonly notificationSubjects: NotificationSubjects.NotificationSubjects
}

/** A notification that can be shown. */
export interface VisibleNotification {
  readonly row: NotificationRow
  readonly from: RenderedAccount
  /** The `Status` entity, as JSON. */
  readonly status: Buffer | undefined
  /** The `report` or `moderation_warning`. */
  readonly fields?: object
}

/**
 * Returns the `Status` JSON of those posts that the viewer may see. With null as the filter context, the viewer's
 * filters hide none of them.
 */
export const statuses = (
  deps: Pick<NotificationDeps, "hydration" | "reader">,
  viewer: Account,
  ids: ReadonlyArray<bigint>,
  filterContext: FilterContext | null = "notifications"
): Effect.Effect<ReadonlyMap<bigint, Buffer>, StoreError> => {
  if (ids.length === 0) return Effect.succeed(new Map())
  const visible = Effect.flatMap(
    deps.reader.visible(viewer, [...new Set(ids)], "named", filterContext),
    (items) =>
      Effect.forEach(
        items,
        (item) =>
          Effect.map(deps.reader.presentOne(viewer, item), (json) => [item.rendered.id as bigint, json] as const),
        {
          concurrency: "unbounded" // they share one query for viewer states
        }
      )
  )
  return Effect.map(visible, (entries) => new Map(entries))
}

/**
 * Returns the notifications that can be shown, in order. Notifications without their sender or their post are left out.
 */
export const show = (
  deps: NotificationDeps,
  viewer: Account,
  rows: ReadonlyArray<NotificationRow>,
  filterContext?: FilterContext | null
): Effect.Effect<ReadonlyArray<VisibleNotification>, StoreError> =>
  Effect.gen(function*() {
    const senders = yield* deps.hydration.accounts(rows.map((row) => row.fromNo))
    const posts = yield* statuses(deps, viewer, rows.flatMap((row) => row.object ?? []), filterContext)
    const fieldsOf = yield* NotificationSubjects.load(deps.notificationSubjects, rows)
    return rows.flatMap((row, i): ReadonlyArray<VisibleNotification> => {
      const from = senders[i]
      const status = row.object === null ? undefined : posts.get(row.object)
      const fields = fieldsOf(row)
      if (from === undefined || fields === undefined || (row.object !== null && status === undefined)) return []
      // The staff still needs to know of a report whose sender was suspended since.
      return from.row.disabledAt !== null && row.subject === undefined ? [] : [{ row, from, status, fields }]
    })
  })

/** The `Notification` entity. */
export const json = ({ fields, from, row, status }: VisibleNotification): string => {
  const own = JSON.stringify({
    id: String(row.id),
    type: row.kind,
    created_at: new Date(row.createdAt).toISOString(),
    group_key: row.groupKey,
    ...fields
  })
  return `${own.slice(0, -1)},"account":${JsonBytes.textOf(from.json)},"status":${status?.toString("utf8") ?? "null"}}`
}

/** Returns a page of a person's notifications. */
export const page = (
  deps: NotificationDeps & { readonly notifications: NotificationStore["Service"] },
  viewer: Account,
  filter: NotificationFilter,
  query: CursorQuery
): Effect.Effect<ReadonlyArray<VisibleNotification>, StoreError> =>
  CursorPages.page(
    {
      read: (bounds) => deps.notifications.page(viewer.id, filter, bounds),
      cursorOf: (row) => row.id,
      show: (rows) => show(deps, viewer, rows)
    },
    viewer,
    query
  )
