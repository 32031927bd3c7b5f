/** One attempt to deliver a push message. The notification is read now, by the rules of the person's own list. */
import * as WebPush from "@rookery/domain/push/WebPush"
import type * as RateWindows from "@rookery/domain/structures/RateWindows"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { Message, PushStore, Recipient, Subscription } from "@rookery/store/push/PushStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, type Redacted } from "effect"
import type { GuardedClient, RequestFailed } from "../../outgoing/GuardedClient.ts"
import * as RetryAfter from "../../outgoing/RetryAfter.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as PushPayload from "./PushPayload.ts"
import type { MakeRequest } from "./PushRequest.ts"
import * as SealedTokens from "./SealedTokens.ts"
import type { ServerKeys } from "./ServerKeys.ts"

export interface Needs extends Notifications.NotificationDeps {
  readonly client: GuardedClient
  readonly makeRequest: MakeRequest
  readonly notifications: NotificationStore["Service"]
  readonly push: PushStore["Service"]
  /** Counts the refusals of each host in a minute. */
  readonly refusals: ReturnType<typeof RateWindows.make>
  readonly serverKeys: ServerKeys
  readonly tokenSecret: Effect.Effect<Redacted.Redacted | undefined>
}

/** `skipped`: the person should no longer get it. `busy`: our limit for the push service's host is reached. */
export interface Result {
  readonly outcome: ReturnType<typeof WebPush.outcomeOf> | "skipped" | "busy"
  readonly reason?: string
  /** From `Retry-After`. */
  readonly askedSeconds?: number
}

const tokenOf = ({ tokenSecret }: Needs, { sealedToken, tokenHash }: Subscription): Effect.Effect<string> =>
  sealedToken === null
    ? Effect.succeed("")
    : Effect.map(tokenSecret, (secret) => (secret && SealedTokens.open(secret, tokenHash, sealedToken)) ?? "")

/** One line of a service's answer. The path of an endpoint lets anybody who has the keys write to the device. */
const textOf = (body: Buffer, { endpoint }: Subscription): string => {
  const secret = new URL(endpoint).pathname.split("/").at(-1)!
  const text = body.toString()
  return (secret.length < 16 ? text : text.replaceAll(secret, "…")).replaceAll(/[\s\p{C}]+/gu, " ").slice(0, 300)
}

/** A wrong setting makes a service refuse every message, and members choose endpoints. So most repeats are left out. */
const warningsPerMinute = 10

const warnOfRefusal = ({ refusals }: Needs, { account, subscription }: Recipient, { reason }: Result) => {
  const { host } = new URL(subscription.endpoint)
  return ++refusals.at(host).used > warningsPerMinute
    ? Effect.void
    : Effect.annotateLogs(Effect.logWarning("a push service refused a message"), { account: account.id, host, reason })
}

/**
 * An app may have read the public key before the datacenters agreed on one, and does not tell us which it has. So if
 * the push service refuses the signature, the other keys are tried.
 */
const send = Effect.fnUntraced(function*(needs: Needs, to: Subscription, payload: string) {
  const isOwn = ({ publicKey }: { readonly publicKey: string }): number => Number(publicKey === to.serverKey)
  let firstRefusal: string | undefined
  for (const key of needs.serverKeys().toSorted((a, b) => isOwn(b) - isOwn(a))) {
    const { body, headers, status } = yield* needs.client.send(yield* needs.makeRequest(to, key, payload))
    const reason = `status ${status} ${textOf(body, to)}`.trim()
    firstRefusal ??= reason
    if (status === 401 || status === 403) continue
    const outcome = WebPush.outcomeOf(status)
    if (outcome === "gone") yield* needs.push.removeGone(to)
    if (outcome === "sent" && key.publicKey !== to.serverKey) yield* needs.push.setServerKey(to, key.publicKey)
    return {
      outcome,
      reason,
      askedSeconds: RetryAfter.secondsOf(yield* Clock.currentTimeMillis, headers)
    } satisfies Result
  }
  return { outcome: "refused", reason: firstRefusal! } satisfies Result
})

const resultOf = ({ message, reason }: RequestFailed): Result => ({
  outcome: reason === "busy" ? "busy" : reason === "forbidden" ? "refused" : "retry",
  reason: message
})

const deliverTo = Effect.fnUntraced(
  function*(needs: Needs, recipient: Recipient, id: bigint): Effect.fn.Return<Result, StoreError> {
    const { account, subscription } = recipient
    const [row] = yield* needs.notifications.page(
      account.id,
      { kinds: subscription.alerts, from: undefined, includeFiltered: false },
      { after: id - 1n, before: id + 1n, limit: 1 }
    )
    if (row === undefined) return { outcome: "skipped" }
    const [visible] = yield* Notifications.show(needs, account, [row])
    if (visible === undefined) {
      return row.object !== null && needs.hydration.isUnavailable(row.object)
        ? { outcome: "retry", reason: "the datacenter of the post does not answer" }
        : { outcome: "skipped" }
    }
    const payload = PushPayload.payloadOf(JSON.parse(Notifications.json(visible)) as PushPayload.Shown, {
      accountId: account.id,
      language: subscription.language,
      token: yield* tokenOf(needs, subscription)
    })
    const result: Result = yield* Effect.catchTag(
      send(needs, subscription, payload),
      "RequestFailed",
      (e) => Effect.succeed(resultOf(e))
    )
    if (result.outcome === "refused") yield* warnOfRefusal(needs, recipient, result)
    return result
  }
)

export const attempt = (needs: Needs, message: Message): Effect.Effect<Result, StoreError> =>
  Effect.flatMap(
    needs.push.recipientOf(message),
    (recipient) =>
      recipient === undefined
        ? Effect.succeed<Result>({ outcome: "skipped" })
        : deliverTo(needs, recipient, message.notification)
  )
