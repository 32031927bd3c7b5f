/** The notification policy, and the notifications that it filtered out. */
import { policyActions } from "@rookery/domain/notifications/Notification"
import type {
  NotificationPolicy,
  NotificationPolicyStore,
  NotificationRequest
} from "@rookery/store/notifications/NotificationPolicyStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import type { Account } from "../auth/Identity.ts"
import { addressOf } from "../RouteSteps.ts"
import * as NotificationRequests from "./NotificationRequests.ts"
import { pageOf, pathId } from "./NotificationRoutes.ts"
import * as Notifications from "./Notifications.ts"
import * as NotificationSchemas from "./NotificationSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly notificationPolicies: NotificationPolicyStore["Service"]
}

const idsMax = 200

const Verdict = Input.maybe(Input.orBlank(Schema.Literals(policyActions)))
const decodePolicy = Input.decoder(Schema.Struct({
  for_not_following: Verdict,
  for_not_followers: Verdict,
  for_new_accounts: Verdict,
  for_private_mentions: Verdict,
  for_limited_accounts: Verdict
}))
const decodePage = Input.decoder(Schema.Struct(Input.Paging))
const decodeIds = Input.decoder(
  Schema.Struct({ id: Schema.optionalKey(Input.listOf(Input.orBlank(Input.Id), idsMax)) })
)

const policyAnswer = (deps: Needs, me: Account, policy: NotificationPolicy) =>
  Effect.map(
    NotificationRequests.summary(deps, me),
    (summary) =>
      Answer.json({
        for_not_following: policy.notFollowing,
        for_not_followers: policy.notFollowers,
        for_new_accounts: policy.newAccounts,
        for_private_mentions: policy.privateMentions,
        for_limited_accounts: policy.limitedAccounts,
        summary
      })
  )

const policy = (deps: Needs) =>
  personal(
    "GET",
    "/api/v2/notifications/policy",
    "read:notifications",
    (_, me) => Effect.flatMap(deps.notificationPolicies.choices(me.id), (found) => policyAnswer(deps, me, found))
  )

const setPolicy = (deps: Needs, method: "PUT" | "PATCH") =>
  personal(method, "/api/v2/notifications/policy", "write:notifications", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodePolicy(request.fields)
      const change = {
        notFollowing: input.for_not_following,
        notFollowers: input.for_not_followers,
        newAccounts: input.for_new_accounts,
        privateMentions: input.for_private_mentions,
        limitedAccounts: input.for_limited_accounts
      }
      const given = Object.fromEntries(
        Object.entries(change).filter(([, value]) => value !== undefined && value !== null)
      ) as Partial<NotificationPolicy>
      return yield* policyAnswer(deps, me, yield* deps.notificationPolicies.choose(me.id, given))
    }))

/** Renders notification requests, each with its sender and last post. It leaves out requests by deleted accounts. */
const present = (deps: Needs, me: Account, requests: ReadonlyArray<NotificationRequest>) =>
  Effect.gen(function*() {
    const rows = yield* deps.accounts.byIds(requests.map((request) => request.from))
    const byId = new Map(rows.map((row) => [row.id, row]))
    const statuses = yield* Notifications.statuses(
      deps,
      me,
      requests.flatMap((request) => request.lastPost ?? []),
      null
    )
    return requests.flatMap((request) => {
      const account = byId.get(request.from)
      const status = request.lastPost === null ? undefined : statuses.get(request.lastPost)
      return account === undefined ? [] : [{
        id: String(request.id),
        created_at: new Date(request.createdAt).toISOString(),
        updated_at: new Date(request.updatedAt).toISOString(),
        notifications_count: String(request.notifications),
        account: AccountJson.entity(account, deps.settings),
        last_status: status === undefined ? null : JsonText.parse(status)
      }]
    })
  })

const pageAnswer = (deps: Needs, request: Request, me: Account, found: ReadonlyArray<NotificationRequest>) => {
  const cursors = LinkHeader.cursorsOf(found.map(({ id }) => ({ cursor: id })))
  const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors)
  return Effect.map(present(deps, me, found), (entities) => ({ ...Answer.json(entities), link }))
}

const list = (deps: Needs) =>
  personal("GET", "/api/v1/notifications/requests", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const query = pageOf(yield* decodePage(request.fields))
      return yield* pageAnswer(deps, request, me, yield* NotificationRequests.page(deps, me, query))
    }))

/** As in conversations, the viewer's filters hide no message. */
const listWithMessages = (deps: Needs) =>
  personal("GET", "/api/x/conversations/requests", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const query = pageOf(yield* decodePage(request.fields))
      return yield* pageAnswer(deps, request, me, yield* deps.notificationPolicies.messageRequests(me.id, query))
    }))

const read = (deps: Needs) =>
  personal("GET", "/api/v1/notifications/requests/:id", "read:notifications", (request, me) =>
    Effect.gen(function*() {
      const found = yield* deps.notificationPolicies.request(me.id, yield* pathId(request.params[0]!))
      const [shown] = found === undefined
        ? []
        : yield* present(deps, me, yield* NotificationRequests.shown(deps, me, [found]))
      return shown === undefined ? yield* Effect.fail(notFound()) : Answer.json(shown)
    }))

type RequestAction = (deps: Needs) => Needs["notificationPolicies"]["acceptRequests"]

const actOnOne = (deps: Needs, verb: "accept" | "dismiss", action: RequestAction) =>
  personal(
    "POST",
    `/api/v1/notifications/requests/:id/${verb}`,
    "write:notifications",
    (request, me) =>
      Effect.gen(function*() {
        const count = yield* action(deps)(me.id, [yield* pathId(request.params[0]!)])
        return count === 0 ? yield* Effect.fail(notFound()) : Answer.json({})
      })
  )

const actOnMany = (deps: Needs, verb: "accept" | "dismiss", action: RequestAction) =>
  personal(
    "POST",
    `/api/v1/notifications/requests/${verb}`,
    "write:notifications",
    (request, me) =>
      Effect.gen(function*() {
        const { id } = yield* decodeIds(request.fields)
        yield* action(deps)(me.id, Input.nonBlank<bigint>(id))
        return Answer.json({})
      })
  )

/** Accepting a request shows its notifications at once, so nothing is ever waiting to be merged. */
const merged = personal(
  "GET",
  "/api/v1/notifications/requests/merged",
  "read:notifications",
  () => Effect.succeed(Answer.json({ merged: true }))
)

const accept: RequestAction = ({ notificationPolicies }) => notificationPolicies.acceptRequests
const dismiss: RequestAction = ({ notificationPolicies }) => notificationPolicies.dismissRequests

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(policy(deps), { summary: "Whose notifications I accept", answer: NotificationSchemas.NotificationPolicy }),
  ...(["PUT", "PATCH"] as const).map((method) =>
    documented(setPolicy(deps, method), {
      summary: "Change whose notifications I accept",
      input: decodePolicy,
      answer: NotificationSchemas.NotificationPolicy
    })
  ),
  documented(list(deps), {
    summary: "Accounts whose notifications my policy has filtered",
    input: decodePage,
    answer: Output.paged(NotificationSchemas.NotificationRequest)
  }),
  documented(listWithMessages(deps), {
    summary: "The notification requests that hold messages, each with their number and the newest",
    input: decodePage,
    answer: Output.paged(NotificationSchemas.NotificationRequest)
  }),
  documented(merged, {
    summary: "Whether accepted requests are among my notifications. They always are",
    answer: Output.object({ merged: Output.Flag })
  }),
  documented(read(deps), { summary: "One request", answer: NotificationSchemas.NotificationRequest }),
  documented(actOnOne(deps, "accept", accept), {
    summary: "Accept the notifications of a request's account",
    answer: Output.empty
  }),
  documented(actOnOne(deps, "dismiss", dismiss), { summary: "Dismiss a request", answer: Output.empty }),
  documented(actOnMany(deps, "accept", accept), {
    summary: "Accept several requests",
    input: decodeIds,
    answer: Output.empty
  }),
  documented(actOnMany(deps, "dismiss", dismiss), {
    summary: "Dismiss several requests",
    input: decodeIds,
    answer: Output.empty
  })
]
