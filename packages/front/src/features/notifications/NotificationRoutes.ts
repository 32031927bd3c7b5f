/** Single notifications, without groups. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { kinds as allKinds, type NotificationKind } from "@rookery/domain/notifications/Notification"
import type { NotificationFilter, NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { Effect, Exit, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import { addressOf } from "../RouteSteps.ts"
import type * as Headline from "./Headline.ts"
import * as Notifications from "./Notifications.ts"
import * as NotificationSchemas from "./NotificationSchemas.ts"
import * as OwnKinds from "./OwnKinds.ts"
import type { UnreadCounts } from "./UnreadCounts.ts"

interface Needs extends Pick<Deps, "hydration" | "notificationSubjects" | "reader" | "settings"> {
  readonly notifications: NotificationStore["Service"]
  readonly unreadCounts: UnreadCounts
}

const pageDefault = 40
const pageMost = 80
const countDefault = 100
const countMost = 1_000

const Types = Schema.optionalKey(Schema.NullOr(Input.listOf(Input.Text, OwnKinds.typesMax)))

/** Parameters that filter notifications. Unknown types match nothing. */
export const FilterFields = {
  types: Types,
  exclude_types: Types,
  supported_types: Types,
  account_id: Input.MaybeId,
  include_filtered: Schema.optionalKey(Input.Flag)
}

export const supportedTypes =
  "The types that the app knows. With it, those of groups, reports and apps are listed too, with a `fallback` unless it names them. Keys and signed tokens always get `app.message`"

type FilterInput = Schema.Struct.Type<typeof FilterFields> & { readonly unasked?: OwnKinds.Kinds }

const listed = (value: string | ReadonlyArray<string> | null | undefined): ReadonlyArray<string> =>
  Input.asList<string>(value ?? undefined)

/** Returns the supported kinds among the named types. */
export const kindsOf = (value: string | ReadonlyArray<string> | null | undefined): ReadonlyArray<NotificationKind> =>
  allKinds.filter((kind) => listed(value).includes(kind))

/** Adds what the caller gets without asking. */
export const withDefaults = <A extends FilterInput>(request: Request, input: A): A => ({
  include_filtered: Input.idOf(input.account_id) !== undefined &&
    request.identity?.quirks?.has("opensRequestsBySender") === true,
  ...OwnKinds.withUnasked(request, input)
})

export const filterOf = (input: FilterInput): NotificationFilter => {
  const excluded = listed(input.exclude_types)
  const usual = allKinds.filter((kind) =>
    OwnKinds.isWanted(kind, input.unasked) || listed(input.supported_types).length > 0
  )
  const wanted = listed(input.types).length === 0 ? usual : kindsOf(input.types)
  const from = Input.idOf(input.account_id)
  return {
    kinds: wanted.filter((kind) => !excluded.includes(kind)),
    from: from === undefined ? undefined : AccountId.make(from),
    includeFiltered: input.include_filtered ?? false
  }
}

const decodePage = Input.decoder(Schema.Struct({ ...FilterFields, ...Input.Paging }))
export const pageOf = (input: Parameters<typeof Input.cursorQuery>[0]) =>
  Input.cursorQuery(input, pageDefault, pageMost)
export const countLimit = (input: Parameters<typeof Input.pageBounds>[0]) =>
  Input.pageBounds(input, countDefault, countMost).limit

/** Parses an id in a path; 404 if it is invalid. */
export const pathId = (text: string): Exit.Exit<bigint, ApiError> => {
  const id = Snowflake.parse(text)
  return id === undefined ? Exit.fail(notFound()) : Exit.succeed(id)
}

const jsonFor = (request: Request) => {
  const fallbackOf = OwnKinds.fallbackFor(request)
  return (one: Notifications.VisibleNotification) => {
    const fallback = fallbackOf(one.row.kind, () => JSON.parse(Notifications.json(one)) as Headline.About)
    return Notifications.json({ ...one, fields: { ...one.fields, ...fallback } })
  }
}

const list = (deps: Needs) =>
  personal("GET", "/api/v1/notifications", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const input = withDefaults(request, yield* decodePage(request.fields))
      const notifications = yield* Notifications.page(deps, me, filterOf(input), pageOf(input))
      const [first, last] = [notifications[0]?.row.id, notifications[notifications.length - 1]?.row.id]
      const cursors = first === undefined || last === undefined ? undefined : { first, last }
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors)
      return Answer.bytes(JsonText.list(notifications.map(jsonFor(request))), link)
    }))

const read = (deps: Needs) =>
  personal("GET", "/api/v1/notifications/:id", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const row = yield* deps.notifications.one(me.id, yield* pathId(request.params[0]!))
      const [notification] = row === undefined ? [] : yield* Notifications.show(deps, me, [row], null)
      return notification === undefined
        ? yield* Effect.fail(notFound())
        : Answer.bytes(Notifications.json(notification))
    }))

const dismiss = (deps: Needs) =>
  personal("POST", "/api/v1/notifications/:id/dismiss", "write:notifications", (request, me) =>
    Effect.gen(function*() {
      const done = yield* deps.notifications.dismiss(me.id, yield* pathId(request.params[0]!))
      return done ? Answer.json({}) : yield* Effect.fail(notFound())
    }))

const clear = (deps: Needs) =>
  personal(
    "POST",
    "/api/v1/notifications/clear",
    "write:notifications",
    (_, me) => Effect.as(deps.notifications.clear(me.id), Answer.json({}))
  )

const unread = (deps: Needs) =>
  personal("GET", "/api/v1/notifications/unread_count", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const input = withDefaults(request, yield* decodePage(request.fields))
      const count = yield* deps.unreadCounts.of(me, { filter: filterOf(input), grouped: [], limit: countLimit(input) })
      return Answer.json({ count })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "My notifications, newest first",
    input: decodePage,
    fields: {
      supported_types: supportedTypes,
      account_id: "Only those from this account",
      include_filtered: "Also those that my policy has filtered"
    },
    answer: Output.paged(NotificationSchemas.Notification)
  }),
  documented(read(deps), { summary: "One notification", answer: NotificationSchemas.Notification }),
  documented(dismiss(deps), { summary: "Remove a notification", answer: Output.empty }),
  documented(clear(deps), { summary: "Remove all my notifications", answer: Output.empty }),
  documented(unread(deps), {
    summary: "The number of notifications after my marker",
    input: decodePage,
    fields: { limit: "Where to stop counting" },
    ignored: ["max_id", "since_id", "min_id"],
    answer: Output.object({ count: Output.Count })
  })
]
