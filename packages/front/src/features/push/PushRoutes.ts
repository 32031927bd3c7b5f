/** The Web Push subscription of the caller's token, or of a device of an app's user. */
import * as Notification from "@rookery/domain/notifications/Notification"
import { deviceName, type PushStore, type Subscription } from "@rookery/store/push/PushStore"
import { Effect, type Redacted } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { tokenOf } from "../../http/Authorize.ts"
import { invalid, notFound, unauthorized } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import { recordOf } from "../../http/json/Records.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, personal, type Request, type Route, route } from "../../http/Route.ts"
import * as AddressRule from "../../outgoing/AddressRule.ts"
import * as Secrets from "../auth/Secrets.ts"
import { idIn } from "../RouteSteps.ts"
import * as PushInput from "./PushInput.ts"
import * as PushSchemas from "./PushSchemas.ts"
import * as SealedTokens from "./SealedTokens.ts"
import * as ServerKeys from "./ServerKeys.ts"
import * as UnsubscribeUrl from "./UnsubscribeUrl.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly push: PushStore["Service"]
  readonly serverKeys: ServerKeys.ServerKeys
  readonly tokenSecret: Effect.Effect<Redacted.Redacted | undefined>
  readonly onSubscribed: () => void
}

const path = "/api/v1/push/subscription"

const severalDevices = invalid("Validation failed: endpoint: the account has several subscriptions, so name one")

const endpointField = { endpoint: "With the key of an app: which subscription, if the account has several" }

const entity = ({ identity }: Request, { alerts, endpoint, id, policy, serverKey, standard }: Subscription) => ({
  id: identity?.quirks?.has("numericPushId") ? Number(id) : String(id),
  endpoint,
  standard,
  alerts: recordOf(Notification.kinds, (kind) => alerts.includes(kind)),
  policy,
  server_key: ServerKeys.announced(serverKey)
})

const answer = (request: Request) => (found: Subscription | undefined) =>
  found === undefined ? Effect.fail(notFound()) : Effect.succeed(Answer.json(entity(request, found)))

const hashOf = ({ identity }: Request): string => identity!.tokenHash

/** Names the subscription that a request is about. An empty text names none. */
const nameIn = Effect.fnUntraced(function*({ push }: Needs, request: Request) {
  const { account, key } = request.identity!
  if (key === undefined) return hashOf(request)
  const { endpoint } = yield* PushInput.decodeEndpoint(request.fields)
  if (endpoint) return deviceName(account!.id, endpoint)
  const [only = "", ...others] = yield* push.devicesOfApp(account!.id)
  return others.length === 0 ? only : yield* Effect.fail(severalDevices)
})

const sealedTokenOf = ({ tokenSecret }: Needs, request: Request): Effect.Effect<string | null> =>
  Effect.map(tokenSecret, (secret) => {
    const token = tokenOf(request.headers, request.fields) ?? ""
    // The query and the body may each have one.
    const isCallers = Secrets.digest(token) === hashOf(request)
    return secret !== undefined && isCallers ? SealedTokens.seal(secret, hashOf(request), token) : null
  })

const subscribe = (needs: Needs) => {
  const isAllowed = AddressRule.allowing(needs.settings.outgoing?.allowedNetworks ?? [])
  return personal("POST", path, "push", (request, me) =>
    Effect.gen(function*() {
      const { key } = request.identity!
      const { withToken, ...device } = yield* PushInput.deviceOf(request.fields, isAllowed)
      const { alerts = [], policy = "all" } = yield* PushInput.choicesOf(request.fields)
      const saved = yield* needs.push.subscribe({
        ...device,
        alerts,
        policy,
        tokenHash: key === undefined ? hashOf(request) : deviceName(me.id, device.endpoint),
        ofApp: key && { key: key.id, account: me.id },
        serverKey: needs.serverKeys()[0]!.publicKey,
        language: wordsFor(request).language.code,
        sealedToken: withToken && key === undefined ? yield* sealedTokenOf(needs, request) : null
      })
      if (saved === undefined) return yield* Effect.fail(unauthorized())
      needs.onSubscribed()
      return Answer.json(entity(request, saved))
    }))
}

/** A wrong key gets the same answer as a subscription that has ended. */
const unsubscribeByKey = ({ push, settings }: Needs) =>
  route("DELETE", UnsubscribeUrl.path, open, (request) =>
    Effect.gen(function*() {
      const found = yield* push.byId(yield* idIn(request))
      const keys = found && Secrets.ownPrefixes(settings.secretPrefix).map((one) => UnsubscribeUrl.keyOf(found, one))
      const isRight = keys?.map(Secrets.digest).includes(Secrets.digest(request.params[1]!))
      if (found === undefined || !isRight) return yield* Effect.fail(notFound())
      return yield* Effect.as(push.removeGone(found), Answer.json({}))
    }))

export const routes = (needs: Needs): ReadonlyArray<Route> => [
  documented(subscribe(needs), {
    summary: "Subscribe to Web Push, in place of this token's earlier subscription",
    input: [PushInput.decodeDevice, PushInput.decodeChoices],
    answer: PushSchemas.PushSubscription
  }),
  documented(unsubscribeByKey(needs), {
    summary: "End a subscription without a token. Its messages have this address",
    answer: Output.empty
  }),
  documented(
    personal(
      "GET",
      path,
      "push",
      (request) => nameIn(needs, request).pipe(Effect.flatMap(needs.push.ofToken), Effect.flatMap(answer(request)))
    ),
    {
      input: PushInput.decodeEndpoint,
      fields: endpointField,
      summary: "The subscription of this token",
      answer: PushSchemas.PushSubscription,
      errors: { 404: "It has none" }
    }
  ),
  documented(
    personal(
      "PUT",
      path,
      "push",
      (request) =>
        Effect.all([nameIn(needs, request), PushInput.choicesOf(request.fields)]).pipe(
          Effect.flatMap(([name, choices]) => needs.push.change(name, choices)),
          Effect.flatMap(answer(request))
        )
    ),
    {
      summary: "Change which notifications are pushed",
      input: [PushInput.decodeChoices, PushInput.decodeEndpoint],
      fields: endpointField,
      answer: PushSchemas.PushSubscription,
      errors: { 404: "The token has no subscription" }
    }
  ),
  documented(
    personal(
      "DELETE",
      path,
      "push",
      (request) => nameIn(needs, request).pipe(Effect.flatMap(needs.push.unsubscribe), Effect.as(Answer.json({})))
    ),
    {
      summary: "End the subscription of this token",
      input: PushInput.decodeEndpoint,
      fields: endpointField,
      answer: Output.empty
    }
  )
]
