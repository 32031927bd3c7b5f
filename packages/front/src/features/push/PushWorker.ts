/**
 * Sends the messages in the queue. Every front takes part, unless it is overloaded. The claim of a front that dies
 * expires, so a message can arrive twice.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as WebPush from "@rookery/domain/push/WebPush"
import * as Metrics from "@rookery/observe/Metrics"
import type { Message } from "@rookery/store/push/PushStore"
import { Effect, FiberSet, Latch, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as PushDelivery from "./PushDelivery.ts"

type Needs = PushDelivery.Needs & Pick<Deps, "overload">

/** Messages under way on one front. The second limit keeps one person's slow endpoints from delaying others. */
export const atOnce = 64
const perAccount = 4

const claimSeconds = 60
const busySeconds = 5
/** How often an idle front looks for messages, and for the first subscription. In milliseconds. */
const pollMillis = 1_000
const unusedPollMillis = 10_000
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
    const sends = yield* FiberSet.make()
    const changed = Latch.makeUnsafe(false)
    const underWay = new Set<Message>()
    let isUsed = false

    const workOn = (message: Message) => {
      underWay.add(message)
      const ended = Effect.sync(() => {
        underWay.delete(message)
        changed.openUnsafe()
      })
      const warn = (cause: unknown) => Effect.logWarning("sending a push message failed; trying again", cause)
      return FiberSet.run(
        sends,
        work(needs, message).pipe(Effect.catch(warn), Effect.catchDefect(warn), Effect.ensuring(ended))
      )
    }

    /** Returns whether more messages may be due. */
    const round = Effect.gen(function*() {
      if (needs.overload.isSaving() || underWay.size >= atOnce) return false
      isUsed ||= yield* needs.push.isUsed
      if (!isUsed) return false
      const exceptAccounts: ReadonlyArray<AccountId> = Array.from(underWay, ({ account }) => account)
      const free = atOnce - underWay.size
      const messages = yield* needs.push.claim({ count: free, perAccount, exceptAccounts, seconds: claimSeconds })
      for (const message of messages) yield* workOn(message)
      return messages.length > 0
    }).pipe(Effect.catch((error) => Effect.as(Effect.logWarning("looking for push messages failed", error), false)))

    yield* Effect.forkScoped(Effect.forever(Effect.gen(function*() {
      changed.closeUnsafe()
      if (!(yield* round)) yield* Effect.timeoutOption(changed.await, isUsed ? pollMillis : unusedPollMillis)
      yield* Effect.sleep(gatherMillis)
    })))
    return () => {
      isUsed = true
      changed.openUnsafe()
    }
  })
