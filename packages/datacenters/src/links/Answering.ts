/**
 * Turns the outcome of a request handler into an answer. It limits the size of answers and the number of parallel
 * requests.
 */
import { Cause, Effect, Option, Semaphore } from "effect"
import type { AskHandler } from "./DatacenterLinks.ts"
import { answerBytesMax, answersUnderWayMax } from "./LinkBounds.ts"

export type Answer = { readonly _tag: "Ok"; readonly data: Uint8Array } | {
  readonly _tag: "Refused"
  readonly reason: string
}

/** Maximum characters of a reason. */
const reasonMax = 500

const refused = (reason: string): Answer => ({ _tag: "Refused", reason: reason.slice(0, reasonMax) })

const checkSize = (data: Uint8Array): Answer =>
  data.length > answerBytesMax
    ? refused(`the answer has ${data.length} bytes; ${answerBytesMax} are allowed`)
    : { _tag: "Ok", data }

/**
 * Runs a handler, and always returns an answer. If the handler crashes, the asker gets a refusal, and the error is
 * logged.
 */
export const bounded = (handler: AskHandler): (data: Uint8Array, from: string) => Effect.Effect<Answer> => {
  const permits = Semaphore.makeUnsafe(answersUnderWayMax)
  return (data, from) =>
    handler(data, from).pipe(
      Effect.map(checkSize),
      Effect.catch((reason) => Effect.succeed(refused(reason))),
      Effect.catchCause((cause) =>
        Cause.hasInterruptsOnly(cause)
          ? Effect.succeed(refused("the process that answers is stopping"))
          : Effect.as(
            Effect.logError("a request from another datacenter could not be answered", cause),
            refused("it failed")
          )
      ),
      permits.withPermitsIfAvailable(1),
      Effect.map(Option.getOrElse(() => refused("too many concurrent requests")))
    )
}
