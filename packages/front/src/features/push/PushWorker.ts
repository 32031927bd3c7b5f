/**
 * Sends the messages in the queue. Every front takes part, unless it is overloaded. The claim of a front that dies
 * expires, so a message can arrive twice.
 */
import * as WebPush from "@rookery/domain/push/WebPush"
import * as Metrics from "@rookery/observe/Metrics"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import * as PendingWork from "@rookery/store/PendingWork"
import type { Message } from "@rookery/store/push/PushStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as PushDelivery from "./PushDelivery.ts"

type Needs = PushDelivery.Needs & Pick<Deps, "overload">

/** Messages under way on one front. The second limit keeps one person's slow endpoints from delaying others. */
export const atOnce = 64
const perAccount = 4

const claimSeconds = 60
const busySeconds = 5
/** How often an idle front looks for messages, in milliseconds. */
const pollMillis = 1_000
/** Sends that end within this time share the next claim. */
const gatherMillis = 20

const count = (result: string): void => void Metrics.pushMessages.at(result).value++

const work = Effect.fnUntraced(function*(needs: Needs, message: Message) {
  const { attempts } = message
  const isOver = attempts > WebPush.attemptsMax || message.ageSeconds > WebPush.lifetimeSeconds
  const { askedSeconds, outcome, reason }: PushDelivery.Result = isOver
    ? { outcome: "retry", reason: "it has waited for too long" }
    : yield* PushDelivery.attempt(needs, message)
  if (outcome === "busy") return yield* needs.push.postpone(message, busySeconds, attempts - 1)
  if (outcome === "retry" && !isOver && attempts < WebPush.attemptsMax) {
    count("retried")
    return yield* needs.push.postpone(message, WebPush.pauseSecondsAfter(attempts, askedSeconds), attempts)
  }
  count(outcome === "retry" ? "expired" : outcome)
  if (outcome === "retry" || outcome === "refused") {
    yield* Effect.annotateLogs(Effect.logDebug("a push message was dropped"), { account: message.account, reason })
  }
  yield* needs.push.finish(message)
})

/** Works until the scope closes. Returns a function that tells the worker of a new subscription. */
export const start = (needs: Needs): Effect.Effect<() => void, never, Scope.Scope> =>
  Effect.gen(function*() {
    const claim = Effect.fnUntraced(function*(free: number, underWay: ReadonlyArray<Message>) {
      if (needs.overload.isSaving()) return []
      const exceptAccounts = underWay.map(({ account }) => account)
      return yield* needs.push.claim({ count: free, perAccount, exceptAccounts, seconds: claimSeconds })
    })
    return yield* QueueWorker.start({
      name: "push",
      everyMillis: pollMillis,
      when: PendingWork.dueIn("push_messages", "due_at"),
      atOnce,
      gatherMillis,
      claim,
      handle: (message) => work(needs, message),
      failure: "looking for push messages failed",
      itemFailure: "sending a push message failed; trying again"
    })
  })
