/** Grouped notifications, as newer clients show them. */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import { groupable, type NotificationKind, parentOfReplyGroup } from "@rookery/domain/notifications/Notification"
import type { NotificationGroup, NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import { jsonOfAll, type RenderedAccount } from "../../read/RenderedAccounts.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import type { Status } from "../posts/PostSchemas.ts"
import { accountList, addressOf } from "../RouteSteps.ts"
import {
  countLimit,
  FilterFields,
  filterOf,
  kindsOf,
  pageOf,
  supportedTypes,
  withDefaults
} from "./NotificationRoutes.ts"
import * as Notifications from "./Notifications.ts"
import * as NotificationSchemas from "./NotificationSchemas.ts"
import * as NotificationSubjects from "./NotificationSubjects.ts"
import * as OwnKinds from "./OwnKinds.ts"
import type { UnreadCounts } from "./UnreadCounts.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "settings">, Notifications.NotificationDeps {
  readonly notifications: NotificationStore["Service"]
  readonly unreadCounts: UnreadCounts
}

const accountsMax = 80

const decodePage = Input.decoder(Schema.Struct({
  ...FilterFields,
  ...Input.Paging,
  grouped_types: FilterFields.types,
  expand_accounts: Schema.optionalKey(Schema.NullOr(Schema.Literals(["full", "partial_avatars", ""])))
}))

/** The database knows no keywords. If a filter hid the newest reply of a group, the other replies would vanish with it. */
const groupedOf = (
  deps: Needs,
  me: Account,
  types: string | ReadonlyArray<string> | null | undefined
): Effect.Effect<ReadonlyArray<NotificationKind>, StoreError> => {
  if (types === undefined || types === null) return Effect.succeed(groupable)
  const kinds = kindsOf(types).filter((kind) => groupable.includes(kind))
  if (!Input.asList<string>(types).includes("reply")) return Effect.succeed(kinds)
  return Effect.map(
    deps.blocksAndMutes.of(me, () => []),
    ({ filters }) => filters?.hiding.has("notifications") === true ? kinds : [...kinds, "mention"]
  )
}

const entity = (group: NotificationGroup, withPage: boolean) => ({
  group_key: group.groupKey,
  notifications_count: group.count,
  type: group.kind,
  most_recent_notification_id: Number(group.newestId),
  ...(withPage
    ? {
      page_min_id: String(group.pageMinId),
      page_max_id: String(group.pageMaxId),
      latest_page_notification_at: new Date(group.pageNewestAt).toISOString()
    }
    : {}),
  sample_account_ids: group.sample.map(String),
  status_id: group.object === null ? null : String(group.object),
  in_reply_to_id: parentOfReplyGroup(group.groupKey)
})

const partial = (
  { acct, avatar, avatar_static, bot, id, locked, url }: ReturnType<typeof AccountJson.entity>
) => ({ acct, avatar, avatar_static, bot, id, locked, url })

interface VisibleGroup extends NotificationGroup {
  /** The accounts of `sample`, at least one. */
  readonly senders: ReadonlyArray<RenderedAccount>
  /** What its subject adds, such as the `report`. */
  readonly fields: object
}

/** Groups that the viewer may see, with the JSON of their posts. */
interface VisibleGroups {
  readonly groups: ReadonlyArray<VisibleGroup>
  readonly statuses: ReadonlyMap<bigint, JsonText.Bytes<Status>>
}

const visible = Effect.fnUntraced(function*(
  deps: Needs,
  me: Account,
  found: ReadonlyArray<NotificationGroup>,
  filterContext?: FilterContext | null
): Effect.fn.Return<VisibleGroups, StoreError> {
  const statuses = yield* Notifications.statuses(deps, me, found.flatMap((group) => group.object ?? []), filterContext)
  const people = yield* deps.hydration.accountsByIds([...new Set(found.flatMap(({ sample }) => sample))])
  const fieldsOf = yield* NotificationSubjects.load(deps.notificationSubjects, found)
  const groups = found.flatMap((group): ReadonlyArray<VisibleGroup> => {
    const senders = group.sample.map((id) => people.get(id))
      .filter((from) => Notifications.isAllowed(group, from, statuses))
    const fields = fieldsOf(group)
    return senders.length === 0 || fields === undefined
      ? []
      : [{ ...group, sample: senders.map(({ row }) => row.id), senders, fields }]
  })
  return { groups, statuses }
})

/** Maximum number of extra reads to fill one page. */
const refillsMax = 16

interface GroupPage extends VisibleGroups {
  readonly cursors: { readonly first: bigint; readonly last: bigint } | undefined
}

/**
 * Reads a page of groups. If some cannot be shown, it reads more. Each group appears only once on the page.
 */
const readPage = (
  deps: Needs,
  me: Account,
  query: CursorQuery,
  read: (query: CursorQuery) => Effect.Effect<ReadonlyArray<NotificationGroup>, StoreError>
): Effect.Effect<GroupPage, StoreError> =>
  Effect.gen(function*() {
    const upwards = query.upwards === true
    const seen = new Set<string>()
    let [bounds, page]: [CursorQuery, GroupPage] = [query, { groups: [], statuses: new Map(), cursors: undefined }]
    for (let round = 0; round <= refillsMax; round++) {
      const found = yield* read(bounds)
      const [newest, oldest] = [found[0], found[found.length - 1]]
      if (newest === undefined || oldest === undefined) break
      const { groups, statuses } = yield* visible(deps, me, found.filter(({ groupKey }) => !seen.has(groupKey)))
      for (const { groupKey } of found) seen.add(groupKey)
      page = {
        groups: upwards ? [...groups, ...page.groups] : [...page.groups, ...groups],
        statuses: new Map([...page.statuses, ...statuses]),
        cursors: {
          first: upwards ? newest.pageMaxId : page.cursors?.first ?? newest.pageMaxId,
          last: upwards ? page.cursors?.last ?? oldest.pageMinId : oldest.pageMinId
        }
      }
      if (found.length < bounds.limit || page.groups.length >= query.limit) break
      const limit = query.limit - page.groups.length
      bounds = upwards ? { ...query, limit, after: newest.pageMaxId } : { ...query, limit, before: oldest.pageMinId }
    }
    return page
  })

/** Renders groups, and lists each of their accounts and posts once. */
const results = (
  deps: Needs,
  { groups, statuses }: VisibleGroups,
  options: { readonly withPage: boolean; readonly partial: boolean; readonly fallbackOf?: OwnKinds.FallbackOf }
) => {
  const people = new Map(groups.flatMap(({ senders }) => senders.map((one) => [one.row.id, one] as const)))
  const full = new Set(groups.flatMap(({ sample }) => options.partial ? sample.slice(0, 1) : sample))
  const rest = [...people.values()].filter(({ row }) => !full.has(row.id))
  const entityOf = ({ row }: RenderedAccount) => AccountJson.entity(row, deps.settings)
  const body = {
    ...(options.partial ? { partial_accounts: rest.map(entityOf).map(partial) } : {}),
    notification_groups: groups.map((group) => {
      const { fields, kind, senders } = group
      const fallback = options.fallbackOf?.(kind, () => ({ ...fields, type: kind, account: entityOf(senders[0]!) }))
      return { ...entity(group, options.withPage), ...fields, ...fallback }
    })
  }
  return JsonText.object(body, {
    accounts: jsonOfAll([...full].map((id) => people.get(id)!)),
    statuses: JsonText.list([...statuses.values()])
  })
}

const list = (deps: Needs) =>
  personal("GET", "/api/v2/notifications", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const input = withDefaults(request, yield* decodePage(request.fields))
      const grouped = yield* groupedOf(deps, me, input.grouped_types)
      const page = yield* readPage(
        deps,
        me,
        pageOf(input),
        (query) => deps.notifications.groups(me.id, filterOf(input), query, grouped)
      )
      const body = results(deps, page, {
        withPage: true,
        partial: input.expand_accounts === "partial_avatars",
        fallbackOf: OwnKinds.fallbackFor(request)
      })
      return Answer.bytes(body, LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors))
    }))

const read = (deps: Needs) =>
  personal("GET", "/api/v2/notifications/:key", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const group = yield* deps.notifications.group(me.id, request.params[0]!)
      const found = yield* visible(deps, me, group === undefined ? [] : [group], null)
      if (found.groups.length === 0) return yield* Effect.fail(notFound())
      return Answer.bytes(results(deps, found, { withPage: false, partial: false }))
    }))

/** The contract requires a write scope here. This server accepts a read scope too. */
const accounts = (deps: Needs) =>
  personal("GET", "/api/v2/notifications/:key/accounts", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const ids = yield* deps.notifications.groupAccounts(me.id, request.params[0]!, accountsMax)
      return ids.length === 0 ? yield* Effect.fail(notFound()) : Answer.json(yield* accountList(deps, ids))
    }))

const dismiss = (deps: Needs) =>
  personal(
    "POST",
    "/api/v2/notifications/:key/dismiss",
    "write:notifications",
    (request, me) => Effect.as(deps.notifications.dismissGroup(me.id, request.params[0]!), Answer.json({}))
  )

const unread = (deps: Needs) =>
  personal("GET", "/api/v2/notifications/unread_count", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const input = withDefaults(request, yield* decodePage(request.fields))
      const grouped = yield* groupedOf(deps, me, input.grouped_types)
      const count = yield* deps.unreadCounts.of(me, { filter: filterOf(input), grouped, limit: countLimit(input) })
      return Answer.json({ count })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "My notifications, in groups",
    input: decodePage,
    fields: {
      supported_types: supportedTypes,
      grouped_types:
        "The types to group, and `reply` for the replies to one of my posts. Default: all that can be grouped, without `reply`"
    },
    answer: Output.linked(NotificationSchemas.GroupedNotifications)
  }),
  documented(unread(deps), {
    summary: "The number of groups after my marker",
    input: decodePage,
    fields: { limit: "Where to stop counting" },
    ignored: ["max_id", "since_id", "min_id", "expand_accounts"],
    answer: Output.object({ count: Output.Count })
  }),
  documented(read(deps), { summary: "One group", answer: NotificationSchemas.GroupedNotifications }),
  documented(accounts(deps), { summary: "The accounts of a group", answer: Output.list(AccountSchemas.Account) }),
  documented(dismiss(deps), { summary: "Remove a group", answer: Output.empty })
]
