/**
 * Notifications as clients see them, each with its sender. Where a notification has a post, it appears as the viewer
 * may see it.
 */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import type {
  NotificationFilter,
  NotificationRow,
  NotificationStore
} from "@rookery/store/notifications/NotificationStore"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as JsonText from "../../http/json/JsonText.ts"
import * as CursorPages from "../../read/CursorPages.ts"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import type { Reader } from "../../read/Reader.ts"
import { jsonOf, type RenderedAccount } from "../../read/RenderedAccounts.ts"
import type { Account } from "../auth/Identity.ts"
import type { Status } from "../posts/PostSchemas.ts"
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
  readonly status: JsonText.Bytes<Status> | undefined
  /** The post that `status` shows. */
  readonly item?: Hydrated | undefined
  /** The `report`, `moderation_warning`, `group` or `app_message`. */
  readonly fields?: object
}

const presented = ({ reader }: Pick<NotificationDeps, "reader">, viewer: Account, items: ReadonlyArray<Hydrated>) =>
  Effect.map(
    items.length === 0 ? Effect.succeed([]) : reader.presentEach(viewer, items),
    (texts): ReadonlyMap<bigint, JsonText.Bytes<Status>> =>
      new Map(items.map(({ rendered }, i) => [rendered.id, texts[i]!]))
  )

/**
 * Returns the `Status` JSON of those posts that the viewer may see. With null as the filter context, the viewer's
 * filters hide none of them.
 */
export const statuses = (
  deps: Pick<NotificationDeps, "hydration" | "reader">,
  viewer: Account,
  ids: ReadonlyArray<bigint>,
  filterContext: FilterContext | null = "notifications"
): Effect.Effect<ReadonlyMap<bigint, JsonText.Bytes<Status>>, StoreError> => {
  if (ids.length === 0) return Effect.succeed(new Map())
  return Effect.flatMap(
    deps.reader.visible(viewer, [...new Set(ids)], "named", filterContext),
    (items) => presented(deps, viewer, items)
  )
}

/** A notification that the viewer may see, before its post is presented. */
export interface AllowedNotification {
  readonly row: NotificationRow
  readonly from: RenderedAccount
  readonly post: Hydrated | undefined
}

/**
 * The rule that both versions of the list and all counts share. `posts` has the posts that the viewer may see. The staff
 * still needs to know of a report or an appeal whose sender is suspended.
 */
export const isAllowed = (
  { object, subject }: Pick<NotificationRow, "object" | "subject">,
  from: RenderedAccount | undefined,
  posts: ReadonlyMap<bigint, unknown>
): from is RenderedAccount =>
  from !== undefined && (from.row.disabledAt === null || subject !== undefined) &&
  (object === null || posts.has(object))

/** Leaves out the notifications whose sender or post the viewer does not see. */
export const allowed = Effect.fnUntraced(function*(
  deps: Pick<NotificationDeps, "hydration" | "reader">,
  viewer: Account,
  rows: ReadonlyArray<NotificationRow>,
  filterContext: FilterContext | null = "notifications"
) {
  const senders = yield* deps.hydration.accounts(rows.map((row) => row.fromNo))
  const ids = [...new Set(rows.flatMap((row) => row.object ?? []))]
  const items = ids.length === 0 ? [] : yield* deps.reader.visible(viewer, ids, "named", filterContext)
  const posts = new Map(items.map((item) => [item.rendered.id, item]))
  return rows.flatMap((row, i): ReadonlyArray<AllowedNotification> => {
    const from = senders[i]
    const post = row.object === null ? undefined : posts.get(row.object)
    return isAllowed(row, from, posts) ? [{ row, from, post }] : []
  })
})

/** Like `allowed`, also without those whose report, warning or group is missing. */
export const listed = Effect.fnUntraced(function*(
  deps: NotificationDeps,
  viewer: Account,
  rows: ReadonlyArray<NotificationRow>,
  filterContext?: FilterContext | null
) {
  const fieldsOf = yield* NotificationSubjects.load(deps.notificationSubjects, rows)
  return (yield* allowed(deps, viewer, rows, filterContext)).flatMap((one) => {
    const fields = fieldsOf(one.row)
    return fields === undefined ? [] : [{ ...one, fields }]
  })
})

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
    const found = yield* listed(deps, viewer, rows, filterContext)
    const posts = yield* presented(deps, viewer, [...new Set(found.flatMap(({ post }) => post ?? []))])
    return found.map(({ post, ...rest }) => ({ ...rest, item: post, status: post && posts.get(post.rendered.id) }))
  })

/** The `Notification` entity. */
export const json = ({ fields, from, row, status }: VisibleNotification) =>
  JsonText.object(
    {
      id: String(row.id),
      type: row.kind,
      created_at: new Date(row.createdAt).toISOString(),
      group_key: row.groupKey,
      ...fields
    },
    { account: jsonOf(from), status: status ?? JsonText.nothing }
  )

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
