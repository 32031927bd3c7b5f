/** Lets the owner manage webhooks and see their deliveries. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import type { Choices, Delivery, Hook, WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Request, Route } from "../../http/Route.ts"
import { actOf, decodeReason, forRole } from "../moderation/AdminAccess.ts"
import { found, idIn, linkOf } from "../RouteSteps.ts"
import * as Signature from "./Signature.ts"
import * as WebhookInput from "./WebhookInput.ts"
import { Webhook, WebhookDelivery, WebhookEvent, WebhookWithSecret } from "./WebhookSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly webhooks: WebhookStore["Service"]
  readonly onQueued: () => void
}

const owners = forRole("owner")

const decodeChoices = Input.decoder(Schema.Struct({
  url: Schema.optionalKey(Input.Text),
  description: Schema.optionalKey(Input.Text),
  events: Schema.optionalKey(Input.listOf(Schema.Literals(Webhooks.events), 100)),
  enabled: Schema.optionalKey(Input.Flag),
  private: Schema.optionalKey(Input.Flag)
}))
const fields = {
  url: "Where events are sent",
  description: `A note for the owner, at most ${Webhooks.descriptionMax} characters`,
  enabled: "Events that happen while it is off are never sent",
  private: "Whether it also gets private posts and groups, reports and e-mail addresses. It cannot be changed later"
}

const decodePage = Input.decoder(
  Schema.Struct({ ...Input.Paging, state: Input.maybe(Schema.Literals(Webhooks.states)) })
)

const entity = ({ webhooks }: Needs, hook: Hook) =>
  Effect.map(webhooks.deliveries.backlogOf(hook.id), ({ failed, pending }) => ({
    id: String(hook.id),
    url: hook.url,
    description: hook.description,
    events: hook.events,
    private: hook.isPrivate,
    enabled: hook.isEnabled,
    shut_off_at: hook.shutOffAt ?? null,
    created_at: hook.createdAt,
    pending_count: pending,
    failed_count: failed
  }))

const deliveryEntity = (delivery: Delivery) => ({
  id: String(delivery.id),
  event: delivery.event,
  state: delivery.state,
  account_id: delivery.actor?.toString() ?? null,
  object_id: delivery.object?.toString() ?? null,
  created_at: delivery.happenedAt,
  attempts: delivery.attempts,
  attempted_at: delivery.attemptedAt,
  next_attempt_at: delivery.dueAt,
  status: delivery.status,
  reason: delivery.reason
})

const answer = <More extends object>(deps: Needs, hook: Hook | undefined, more: More) =>
  Effect.gen(function*() {
    return Answer.json({ ...yield* entity(deps, yield* found(hook)), ...more })
  })

const hookIn = (deps: Needs, request: Request) =>
  Effect.flatMap(Effect.flatMap(idIn(request), deps.webhooks.byId), found)

/** What is queued for a hook that is off would wait unnoticed. */
const enabledHookIn = (deps: Needs, request: Request) =>
  Effect.tap(hookIn(deps, request), (hook) => hook.isEnabled ? Effect.void : refuse(WebhookInput.turnedOff))

/** Returns the checked choices that the client sent. `before` is undefined for a new hook. */
const choicesOf = Effect.fnUntraced(function*({ settings }: Needs, request: Request, before?: Hook) {
  const { description, enabled, events, url, ...input } = yield* decodeChoices(request.fields)
  const isPrivate = input.private ?? before?.isPrivate ?? false
  if (before !== undefined && isPrivate !== before.isPrivate) {
    return yield* refuse("private cannot be changed: make a new webhook")
  }
  const choices: Partial<Choices> = {
    ...(url === undefined ? {} : { url: url.trim() }),
    ...(description === undefined ? {} : { description: description.trim() }),
    ...(events === undefined ? {} : { events: WebhookInput.sorted(Input.asList(events)) }),
    ...(enabled === undefined ? {} : { isEnabled: enabled })
  }
  const problem = WebhookInput.problemOf(choices, {
    isPrivate,
    isMembersOnly: settings.withholdsFromHooks?.() === true,
    allowedNetworks: settings.webhookNetworks ?? []
  })
  return problem === undefined ? { ...choices, isPrivate } : yield* refuse(problem)
})

const hookRoutes = (deps: Needs): ReadonlyArray<Route> => [
  owners(
    deps,
    "GET",
    "webhooks",
    "admin:read",
    { summary: "All webhooks", answer: Output.list(Webhook) },
    () => Effect.map(Effect.flatMap(deps.webhooks.all, Effect.forEach((hook) => entity(deps, hook))), Answer.json)
  ),

  owners(deps, "POST", "webhooks", "admin:write", {
    summary: "Make a webhook",
    input: [decodeChoices, decodeReason],
    fields,
    required: ["url", "events"],
    sends: WebhookEvent,
    answer: WebhookWithSecret
  }, (request, me) =>
    Effect.gen(function*() {
      const { description = "", events, isEnabled = true, isPrivate, url } = yield* choicesOf(deps, request)
      if (url === undefined || events === undefined) return yield* refuse("url and events are required")
      const [wanted, secret] = [{ description, events, isEnabled, isPrivate, url }, Signature.newSecret()]
      const hook = yield* deps.webhooks.create(wanted, secret, yield* actOf(request, me))
      return yield* hook === undefined ? refuse(WebhookInput.tooMany) : answer(deps, hook, { secret })
    })),

  owners(
    deps,
    "GET",
    "webhooks/:id",
    "admin:read",
    { summary: "One webhook", answer: Webhook },
    (request) => Effect.flatMap(hookIn(deps, request), (hook) => answer(deps, hook, {}))
  ),

  owners(deps, "PATCH", "webhooks/:id", "admin:write", {
    summary: "Change a webhook. Deliveries that wait go to its new address",
    input: [decodeChoices, decodeReason],
    fields,
    answer: Webhook
  }, (request, me) =>
    Effect.gen(function*() {
      const before = yield* hookIn(deps, request)
      const choices = yield* choicesOf(deps, request, before)
      return yield* answer(deps, yield* deps.webhooks.change(before.id, choices, yield* actOf(request, me)), {})
    })),

  owners(deps, "DELETE", "webhooks/:id", "admin:write", {
    summary: "Delete a webhook with its deliveries",
    input: decodeReason,
    answer: Output.empty
  }, (request, me) =>
    Effect.gen(function*() {
      yield* found(yield* deps.webhooks.remove(yield* idIn(request), yield* actOf(request, me)))
      return Answer.json({})
    })),

  owners(deps, "POST", "webhooks/:id/rotate", "admin:write", {
    summary: `Give a webhook a new secret. The previous one also signs for ${Webhooks.overlapHours} hours`,
    input: decodeReason,
    answer: WebhookWithSecret
  }, (request, me) =>
    Effect.gen(function*() {
      const secret = Signature.newSecret()
      const hook = yield* deps.webhooks.rotate(yield* idIn(request), secret, yield* actOf(request, me))
      return yield* answer(deps, hook, { secret })
    }))
]

const deliveryRoutes = (deps: Needs, { deliveries } = deps.webhooks): ReadonlyArray<Route> => [
  owners(deps, "GET", "webhooks/:id/deliveries", "admin:read", {
    summary: "Recent deliveries of a webhook, the newest first",
    input: decodePage,
    answer: Output.paged(WebhookDelivery)
  }, (request) =>
    Effect.gen(function*() {
      const { id } = yield* hookIn(deps, request)
      const { state, ...paging } = yield* decodePage(request.fields)
      const page = yield* deliveries.page(id, state ? [state] : Webhooks.states, Input.cursorQuery(paging))
      return { ...Answer.json(page.map(deliveryEntity)), link: linkOf(deps, request, page) }
    })),

  owners(deps, "POST", "webhooks/:id/ping", "admin:write", {
    summary: "Send the event `ping`, to try a webhook",
    answer: WebhookDelivery
  }, (request) =>
    Effect.gen(function*() {
      const delivery = yield* deliveries.ping((yield* enabledHookIn(deps, request)).id)
      deps.onQueued()
      return Answer.json(deliveryEntity(delivery))
    })),

  owners(deps, "POST", "webhooks/:id/deliveries/:delivery/repeat", "admin:write", {
    summary: "Send a delivery again, under the same id",
    answer: Output.partial(WebhookDelivery)
  }, (request) =>
    Effect.gen(function*() {
      const { id } = yield* enabledHookIn(deps, request)
      const delivery = yield* found(yield* deliveries.repeat(id, yield* idIn(request, 1)))
      deps.onQueued()
      return Answer.json(deliveryEntity(delivery))
    })),

  owners(deps, "POST", "webhooks/:id/repeat_failed", "admin:write", {
    summary: "Send all failed deliveries of a webhook again",
    answer: Output.partial(Output.object({ count: Output.Count }))
  }, (request) =>
    Effect.gen(function*() {
      const count = yield* deliveries.repeatFailed((yield* enabledHookIn(deps, request)).id)
      deps.onQueued()
      return Answer.json({ count })
    }))
]

export const routes = (deps: Needs): ReadonlyArray<Route> => [...hookRoutes(deps), ...deliveryRoutes(deps)]
