/** Typed requests to other datacenters, and the handlers for such requests. */
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Waits from "@rookery/observe/slow/Waits"
import { Effect, Schema, type Scope } from "effect"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"
import { type AskError, LinkDown, type LinkError } from "./DatacenterLinks.ts"

/** The default timeout in milliseconds. Short, since a client is waiting. */
const askMillis = 3_000

export const unanswered = (topology: Topology.Linked, datacenter: number, reason: string): DatacenterUnreachable =>
  new DatacenterUnreachable({ datacenter: Topology.nameOf(topology, datacenter), reason })

/** Whether no process has answered, as opposed to one that has refused the request or sent a wrong answer. */
export const isLinkDown = ({ reason }: DatacenterUnreachable): boolean => Schema.is(LinkDown.fields.reason)(reason)

/** Sends an encoded request. All reads must pass here. */
export const send = (
  topology: Topology.Linked,
  to: number,
  { name, readsFrom, worksWithoutDatabase }: Omit<JsonMessage.RequestKind<unknown, unknown>, "answer" | "request">,
  data: Uint8Array,
  millis = askMillis
): Effect.Effect<Uint8Array, AskError> => {
  const request = topology.links.ask(Topology.nameOf(topology, to), name, data, millis).pipe(Waits.on("cells"))
  const state = readsFrom && topology.health?.(to, readsFrom)
  if (state === undefined) return request
  return Effect.suspend(() => worksWithoutDatabase === true && !state.isFrozen() ? request : state.read(request))
}

export const ask = <Q, A>(
  topology: Topology.Linked,
  to: number,
  kind: JsonMessage.RequestKind<Q, A>,
  question: Q,
  millis = askMillis
): Effect.Effect<A, DatacenterUnreachable> =>
  send(topology, to, kind, JsonMessage.encode(kind.request, question), millis).pipe(
    Effect.mapError(({ reason }) => reason),
    Effect.flatMap((data) => JsonMessage.decode(kind.answer, data)),
    Effect.mapError((reason) => unanswered(topology, to, reason))
  )

export const commandMillis = 30_000

/** Asks for an operator's command, which can wait longer than a client. */
export const askWithLongTimeout = <Q, A>(
  topology: Topology.Linked,
  to: number,
  kind: JsonMessage.RequestKind<Q, A>,
  question: Q
) => ask(topology, to, kind, question, commandMillis)

/** Answers questions of one kind until the scope closes. `from` is the number of the datacenter that asks. */
export const answer = <Q, A, E>(
  topology: Topology.Linked,
  kind: JsonMessage.RequestKind<Q, A>,
  handle: (question: Q, from: number) => Effect.Effect<A, E | string>
): Effect.Effect<void, LinkError, Scope.Scope> =>
  topology.links.answer(kind.name, (data, from) =>
    Effect.gen(function*() {
      const question = yield* JsonMessage.decode(kind.request, data)
      const answered = yield* Effect.mapError(handle(question, topology.datacenters.names.indexOf(from)), asReason)
      return JsonMessage.encode(kind.answer, answered)
    }))

/** An error of the database says only "Query failed", and its cause says why. */
const asReason = (failure: unknown): string => {
  if (typeof failure === "string") return failure
  const text = String(failure)
  const reason = reasonOf(failure)
  return `it cannot be answered now (${text.includes(reason) ? text : `${text}: ${reason}`})`
}
