/**
 * Gives each attempt of a write a ticket, and revokes the ticket unless the actor reports the outcome (decision 172).
 * The request may still be in a frozen runner's socket or batch. It is repeated only when that copy cannot commit.
 * If that copy has committed already, the actor must learn that the next one is a repeat.
 */
import * as Batcher from "@rookery/protocol/Batcher"
import { NotFound, Refused, Unavailable } from "@rookery/protocol/Errors"
import { needsTicket, withTicket } from "@rookery/protocol/WriteTickets"
import * as WriteFence from "@rookery/store/cluster/WriteFence"
import { Cause, Effect, Exit, Layer, Predicate } from "effect"
import { Message, Reply, type RunnerAddress, Runners } from "effect/cluster"
import type { Rpc } from "effect/rpc"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"

/** Most tickets in one statement. Each takes a lock. */
const batchMax = 256

const isRefusal = (reason: Cause.Reason<unknown>): boolean =>
  Cause.isFailReason(reason) && (reason.error instanceof NotFound || reason.error instanceof Refused)

/** Whether the actor has committed or refused the write. The answer to an envelope of posts lists their outcomes. */
const isSettled = (exit: Exit.Exit<unknown, unknown>): boolean =>
  Exit.isSuccess(exit)
    ? !(Array.isArray(exit.value) && exit.value.some((outcome) => outcome instanceof Unavailable))
    : exit.cause.reasons.every(isRefusal)

/** Whether `trackRetries` would send a repeat of this request with another payload. */
const isFirstAttempt = (payload: unknown): boolean => Predicate.hasProperty(payload, "again") && payload.again === false

const answerUnavailable = <R extends Rpc.Any>(request: Message.OutgoingRequest<R>, error: unknown) => {
  const { requestId } = request.envelope
  const exit = Exit.fail(new Unavailable({ reason: String(error) }) as never)
  return request.respond(new Reply.WithExit({ id: requestId, requestId, exit }))
}

const make = Effect.gen(function*() {
  const runners = yield* Runners.Runners
  const sql = yield* SqlClient.SqlClient
  /** Each process counts from a random number below 2^62. */
  let lastTicket = randomBytes(8).readBigUInt64BE() >> 2n
  /** Tickets whose revocation failed. No write is sent while there are any, which also bounds the set. */
  const overdue = new Set<bigint>()

  const commit = (tickets: ReadonlyArray<bigint>) =>
    WriteFence.revoke(sql, tickets).pipe(
      Effect.tapError(() => Effect.sync(() => tickets.forEach((ticket) => overdue.add(ticket)))),
      Effect.map(() => tickets.map((ticket) => void overdue.delete(ticket)))
    )
  const revocations = yield* Batcher.make({ batchMax, send: commit })
  const revoke = (ticket: bigint): Effect.Effect<void> =>
    Effect.catch(
      revocations.request(ticket),
      (error) => Effect.logDebug("a write could not be revoked; the next write will retry that first", error)
    )
  /** Waiting writes share one retry of the overdue revocations. */
  const retries = yield* Batcher.make({
    batchMax: Number.POSITIVE_INFINITY,
    send: Effect.fnUntraced(function*(writes: ReadonlyArray<void>) {
      while (overdue.size > 0) yield* commit([...overdue].slice(0, batchMax))
      return writes
    })
  })

  const attempt = <R extends Rpc.Any>(address: RunnerAddress.RunnerAddress, request: Message.OutgoingRequest<R>) => {
    const ticket = ++lastTicket
    const { annotations, context, envelope, lastReceivedReply, rpc } = request
    let isAnswered = false
    const answer = (reply: Reply.Reply<R>) => {
      isAnswered = true
      return request.respond(reply)
    }
    const message = new Message.OutgoingRequest<R>({
      annotations,
      context,
      lastReceivedReply,
      rpc,
      envelope: { ...envelope, headers: withTicket(envelope.headers, ticket) },
      respond: (reply) =>
        reply._tag === "WithExit" && isSettled(reply.exit)
          ? answer(reply)
          : Effect.flatMap(revoke(ticket), () => answer(reply))
    })
    return runners.send({ address, message }).pipe(
      // After the other errors, no actor has the request.
      Effect.tapError((error) => error._tag === "RunnerUnavailable" ? revoke(ticket) : Effect.void),
      Effect.onInterrupt(() => Effect.sync(() => isAnswered ? undefined : revocations.add(ticket)))
    )
  }

  const fenced = <R extends Rpc.Any>(address: RunnerAddress.RunnerAddress, request: Message.OutgoingRequest<R>) =>
    Effect.matchEffect(Effect.suspend(() => overdue.size === 0 ? Effect.void : retries.request()), {
      onSuccess: () => attempt(address, request),
      onFailure: (error) => answerUnavailable(request, error)
    })

  return Runners.Runners.of({
    ...runners,
    send: (options) => {
      const { address, message } = options
      if (message._tag !== "OutgoingRequest") return runners.send(options)
      const sent = needsTicket(message.rpc) ? fenced(address, message) : runners.send(options)
      // After `RunnerUnavailable`, Effect would send the same payload again. This answer leaves the retry to the caller.
      return isFirstAttempt(message.envelope.payload)
        ? Effect.catchTag(sent, "RunnerUnavailable", (error) => answerUnavailable(message, error))
        : sent
    }
  })
})

export const layer: Layer.Layer<Runners.Runners, never, Runners.Runners | SqlClient.SqlClient> = Layer.effect(
  Runners.Runners,
  make
)
