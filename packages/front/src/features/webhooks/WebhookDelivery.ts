/** One attempt to deliver an event. */
import { automaticReasons } from "@rookery/domain/moderation/Moderation"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import type { StoreError } from "@rookery/store/StoreError"
import type { Delivery, Outcome, Receiver, WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Clock, Effect, Random } from "effect"
import type { GuardedClient } from "../../outgoing/GuardedClient.ts"
import * as RetryAfter from "../../outgoing/RetryAfter.ts"
import * as Payloads from "./Payloads.ts"
import * as Signature from "./Signature.ts"
import { notAllowedHint } from "./WebhookInput.ts"

export interface Needs extends Payloads.Needs {
  readonly client: GuardedClient
  readonly webhooks: WebhookStore["Service"]
}

const gone = 410
const tooManyRequests = 429

const retryOrFail = (
  { ageSeconds, attempts }: Delivery,
  result: Pick<Outcome, "reason" | "status">,
  askedSeconds?: number
): Effect.Effect<Outcome> =>
  Effect.map(Random.next, (random) => {
    const pauseSeconds = Webhooks.pauseSecondsAfter({ ageSeconds, askedSeconds, attempts }, random)
    return { ...result, pauseSeconds, state: pauseSeconds === undefined ? "failed" : "pending" }
  })

const send = Effect.fnUntraced(function*(needs: Needs, to: Receiver, delivery: Delivery) {
  const body = yield* Payloads.bodyOf(needs, to, delivery)
  const now = yield* Clock.currentTimeMillis
  const { headers, status } = yield* needs.client.send({
    url: to.url,
    method: "POST",
    headers: {
      "content-type": "application/json",
      "user-agent": `Rookery/${needs.settings.version} (+${needs.settings.publicUrl})`,
      ...Signature.headersOf(to.secrets, `msg_${delivery.id}`, now, body)
    },
    body,
    bytesMax: 0,
    wantsBody: () => false
  })
  if (status >= 200 && status < 300) return { state: "delivered", status } satisfies Outcome
  const askedSeconds = RetryAfter.secondsOf(now, headers)
  if (status === tooManyRequests && askedSeconds > 0) {
    yield* needs.webhooks.deliveries.pause(to.id, Math.min(askedSeconds, Webhooks.pauseSecondsMax))
  }
  if (status !== gone) return yield* retryOrFail(delivery, { status }, askedSeconds)
  yield* needs.webhooks.turnOff(to, automaticReasons.webhookGone)
  return { state: "failed", status } satisfies Outcome
})

export const attempt = (needs: Needs, to: Receiver, delivery: Delivery): Effect.Effect<Outcome, StoreError> =>
  Effect.catchTags(send(needs, to, delivery), {
    RequestFailed: ({ message, reason }) =>
      retryOrFail(delivery, { reason: reason === "forbidden" ? `${message}. ${notAllowedHint}` : message }),
    Withheld: ({ isTemporary, reason }) =>
      isTemporary ? retryOrFail(delivery, { reason }) : Effect.succeed<Outcome>({ state: "skipped", reason })
  })
