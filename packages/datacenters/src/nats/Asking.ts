/**
 * Sends requests to other datacenters and answers theirs, with NATS request and reply. Requests run in the NATS account
 * of the datacenter that answers.
 */
import { type Msg, type NatsConnection, RequestError, TimeoutError } from "@nats-io/transport-node"
import { linkRequests } from "@rookery/observe/Metrics"
import { Effect, Option, type Scope, Semaphore } from "effect"
import * as Answering from "../links/Answering.ts"
import {
  type AskError,
  type AskHandler,
  AskRefused,
  LinkDown,
  LinkError,
  type LinkState
} from "../links/DatacenterLinks.ts"
import { asksUnderWayMax, checkKind } from "../links/LinkBounds.ts"
import * as SplitRequests from "../messages/requests/SplitRequests.ts"
import * as LinkNames from "./LinkNames.ts"
import type { SplitHeader } from "./SplitHeader.ts"

/** The first byte of an answer. After a refusal, the rest is its reason in UTF-8. */
const okByte = 0
const refusedByte = 1

const encode = (answer: Answering.Answer): Uint8Array => {
  const body = answer._tag === "Ok" ? answer.data : new TextEncoder().encode(answer.reason)
  const bytes = new Uint8Array(1 + body.length)
  bytes[0] = answer._tag === "Ok" ? okByte : refusedByte
  bytes.set(body, 1)
  return bytes
}

const decode = (datacenter: string, bytes: Uint8Array): Effect.Effect<Uint8Array, AskRefused> => {
  if (bytes[0] === okByte) return Effect.succeed(bytes.slice(1))
  const reason = bytes[0] === refusedByte
    ? new TextDecoder().decode(bytes.subarray(1))
    : "the answer has an unknown format"
  return Effect.fail(new AskRefused({ datacenter, reason }))
}

const errorOf = (datacenter: string, isConnected: boolean) => (cause: unknown): LinkDown => {
  if (cause instanceof RequestError && cause.isNoResponders()) {
    return new LinkDown({ datacenter, reason: isConnected ? "nobody" : "down" })
  }
  return new LinkDown({ datacenter, reason: cause instanceof TimeoutError ? "timeout" : "down" })
}

const count = (datacenter: string, result: "ok" | "refused" | "down" | "nobody" | "timeout") =>
  Effect.sync(() => void linkRequests.at(datacenter, result).value++)

/** The command that splits a cell asks before and after the others get the new topology. */
const conflictIn = (splits: SplitHeader, kind: string, sender: string, message: Msg): string | undefined =>
  kind === SplitRequests.step.name ? undefined : splits.conflictWith(sender, message)?.reason

/** Returns the function that sends requests to one datacenter, over our connection in its account. */
export const asker = (connection: NatsConnection, datacenter: string, state: () => LinkState, splits: SplitHeader) => {
  const permits = Semaphore.makeUnsafe(asksUnderWayMax)
  const busy = new AskRefused({ datacenter, reason: "too many concurrent requests" })
  const send = (kind: string, data: Uint8Array, timeout: number) =>
    Effect.tryPromise({
      try: () => connection.request(LinkNames.question(datacenter, kind), data, { ...splits.options(), timeout }),
      catch: (cause) => errorOf(datacenter, state().connected)(cause)
    }).pipe(
      Effect.flatMap((message) => {
        const reason = conflictIn(splits, kind, datacenter, message)
        return reason === undefined
          ? decode(datacenter, message.data)
          : Effect.fail(new AskRefused({ datacenter, reason }))
      }),
      permits.withPermitsIfAvailable(1),
      Effect.flatMap(Option.match({ onNone: () => Effect.fail(busy), onSome: Effect.succeed }))
    )
  return (kind: string, data: Uint8Array, timeoutMillis: number): Effect.Effect<Uint8Array, AskError> =>
    Effect.suspend((): Effect.Effect<Uint8Array, AskError> =>
      state().connected ? send(kind, data, timeoutMillis) : Effect.fail(new LinkDown({ datacenter, reason: "down" }))
    ).pipe(
      Effect.tap(() => count(datacenter, "ok")),
      Effect.tapError((error) => count(datacenter, error._tag === "LinkDown" ? error.reason : "refused"))
    )
}

/**
 * Answers requests from other datacenters. `connection` is in the account of this datacenter.
 *
 * It replies only to inboxes of known datacenters. Otherwise an asker could make this datacenter publish to any
 * subject.
 */
export const answering =
  (connection: NatsConnection, own: string, others: ReadonlyArray<string>, splits: SplitHeader) =>
  (kind: string, handler: AskHandler): Effect.Effect<void, LinkError, Scope.Scope> =>
    Effect.gen(function*() {
      yield* checkKind(kind)
      const context = yield* Effect.context<never>()
      const answer = Answering.bounded(handler)
      const reply = (message: Msg): void => {
        const from = LinkNames.asker(message.reply)
        if (from === undefined || !others.includes(from)) return
        const reason = conflictIn(splits, kind, from, message)
        const answered: Effect.Effect<Answering.Answer> = reason === undefined
          ? answer(message.data.slice(), from)
          : Effect.succeed({ _tag: "Refused", reason })
        const send = Effect.map(answered, (outcome) => {
          if (!connection.isClosed()) message.respond(encode(outcome), splits.options())
        })
        Effect.runForkWith(context)(send)
      }
      const subscribe = Effect.try({
        try: () =>
          connection.subscribe(LinkNames.question(own, kind), {
            queue: "answering",
            callback: (error, message) => {
              if (error === null) reply(message)
            }
          }),
        catch: (cause) => new LinkError({ reason: "questions cannot be heard", cause })
      })
      yield* Effect.acquireRelease(subscribe, (subscription) =>
        Effect.sync(() => {
          if (!connection.isClosed()) subscription.unsubscribe()
        }))
      yield* Effect.tryPromise({
        try: () => connection.flush(),
        catch: (cause) => new LinkError({ reason: "questions cannot be heard", cause })
      }).pipe(Effect.timeoutOrElse({
        duration: "5 seconds",
        orElse: () => Effect.fail(new LinkError({ reason: "NATS does not answer", cause: undefined }))
      }))
    })
