/** Requests for accounts and old posts, which run one by one in the background. Repair makes up for lost ones. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, Exit, Queue } from "effect"
import type { RequestError } from "./OwnerRequests.ts"
import type { ScanStore } from "./ScanStore.ts"

type Request = Effect.Effect<void, RequestError>

const waitingMax = 256

/** Limits the delay of a runner's stop. */
const noteMillisMax = 1_000

/** Returns a function that queues a request, or drops it if too many wait. */
export const start = Effect.fnUntraced(function*(scans: Pick<ScanStore, "noteLoss">) {
  const waiting = yield* Queue.dropping<Request>(waitingMax)
  let isLossUnnoted = false
  const noteLoss = (exit: Exit.Exit<void, RequestError>) => {
    isLossUnnoted ||= Exit.isFailure(exit)
    if (!isLossUnnoted) return Effect.void
    isLossUnnoted = false
    return Effect.catch(Effect.timeout(scans.noteLoss(), noteMillisMax), (error) => {
      isLossUnnoted = true
      return Effect.logWarning("repair could not be told of a lost request, and may find its data late", error)
    })
  }
  const failure = "a request to another datacenter failed; repair will find the data"
  yield* Jobs.start(
    { name: "owner-requests", everyMillis: 0, isQuiet: true, failure },
    Effect.flatMap(Jobs.idle(Queue.take(waiting)), (request) => Effect.onExit(request, noteLoss))
  )
  return (request: Request): void => {
    if (!Queue.offerUnsafe(waiting, request)) isLossUnnoted = true
  }
})
