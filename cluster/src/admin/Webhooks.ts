/** Manages webhooks for an operator. Fronts read the hooks at each delivery, so nobody needs to be told. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import * as Signature from "@rookery/front/features/webhooks/Signature"
import * as WebhookInput from "@rookery/front/features/webhooks/WebhookInput"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { type Backlog, type Choices, type Hook, WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect } from "effect"
import { AdminError } from "./AdminError.ts"

export type Listed = Hook & Backlog

interface Typed {
  readonly url: string | undefined
  /** Separated by commas. */
  readonly events: string | undefined
  readonly description: string | undefined
  readonly isEnabled?: boolean | undefined
}

const recentMax = 50

const refuse = (message: string): AdminError => new AdminError({ message })

const found = (id: string, hook: Hook | undefined): Effect.Effect<Hook, AdminError> =>
  hook === undefined
    ? Effect.fail(refuse(`there is no webhook ${TerminalText.quoted(id)}; "rookery webhooks list" shows all`))
    : Effect.succeed(hook)

const hookOf = Effect.fnUntraced(function*(id: string) {
  return yield* found(id, (yield* (yield* WebhookStore).all).find((hook) => String(hook.id) === id))
})

const enabledHookOf = (id: string) =>
  Effect.filterOrFail(hookOf(id), ({ isEnabled }) => isEnabled, () => refuse(WebhookInput.turnedOff))

const listed = Effect.fnUntraced(function*(hook: Hook) {
  return { ...hook, ...yield* (yield* WebhookStore).deliveries.backlogOf(hook.id) }
})

const choicesOf = Effect.fnUntraced(function*({ description, events, isEnabled, url }: Typed, isPrivate: boolean) {
  const names = events?.split(",").map((name) => name.trim()).filter((name) => name !== "")
  const unknown = names?.find((name) => !Webhooks.events.some((event) => event === name))
  if (unknown !== undefined) {
    return yield* refuse(`there is no event ${TerminalText.quoted(unknown)}; there are ${Webhooks.events.join(", ")}`)
  }
  const choices: Partial<Choices> = {
    ...(url === undefined ? {} : { url }),
    ...(names === undefined ? {} : { events: WebhookInput.sorted(names) }),
    ...(description === undefined ? {} : { description }),
    ...(isEnabled === undefined ? {} : { isEnabled })
  }
  const isMembersOnly = (yield* (yield* InstanceStore).options).members_only === true
  const problem = WebhookInput.problemOf(choices, { isPrivate, isMembersOnly, allowedNetworks: undefined })
  return problem === undefined ? choices : yield* refuse(problem)
})

export const list = Effect.gen(function*() {
  return yield* Effect.forEach(yield* (yield* WebhookStore).all, listed)
})

export const add = Effect.fnUntraced(
  function*(typed: Typed & { readonly url: string; readonly isPrivate: boolean }, reason: string) {
    const { isPrivate, url } = typed
    const wanted = {
      url,
      isPrivate,
      description: "",
      events: [],
      isEnabled: true,
      ...yield* choicesOf(typed, isPrivate)
    }
    const secret = Signature.newSecret()
    const hook = yield* (yield* WebhookStore).create(wanted, secret, { by: null, reason })
    return hook === undefined ? yield* refuse(WebhookInput.tooMany) : { id: hook.id, secret }
  }
)

export const change = Effect.fnUntraced(function*(id: string, typed: Typed, reason: string) {
  const before = yield* hookOf(id)
  const choices = yield* choicesOf(typed, before.isPrivate)
  if (Object.keys(choices).length === 0) return yield* refuse("give --url, --events, --description or --turn")
  return yield* listed(yield* found(id, yield* (yield* WebhookStore).change(before.id, choices, { by: null, reason })))
})

export const remove = Effect.fnUntraced(function*(id: string, reason: string) {
  yield* (yield* WebhookStore).remove((yield* hookOf(id)).id, { by: null, reason })
})

/** Returns the new secret. */
export const rotate = Effect.fnUntraced(function*(id: string, reason: string) {
  const secret = Signature.newSecret()
  yield* found(id, yield* (yield* WebhookStore).rotate((yield* hookOf(id)).id, secret, { by: null, reason }))
  return secret
})

export const ping = Effect.fnUntraced(function*(id: string) {
  return yield* (yield* WebhookStore).deliveries.ping((yield* enabledHookOf(id)).id)
})

export const recent = Effect.fnUntraced(function*(id: string, state: Webhooks.State | undefined) {
  const query = { before: undefined, after: undefined, limit: recentMax }
  return yield* (yield* WebhookStore).deliveries.page((yield* hookOf(id)).id, state ? [state] : Webhooks.states, query)
})

/** `which` is the id of a delivery, or `failed`. Returns how many are queued again. */
export const repeat = Effect.fnUntraced(function*(id: string, which: string) {
  const [hook, { deliveries }] = [yield* enabledHookOf(id), yield* WebhookStore]
  if (which === "failed") return yield* deliveries.repeatFailed(hook.id)
  const delivery = Snowflake.parse(which)
  if (delivery !== undefined && (yield* deliveries.repeat(hook.id, delivery)) !== undefined) return 1
  return yield* refuse(`this webhook has no delivery ${TerminalText.quoted(which)}`)
})
