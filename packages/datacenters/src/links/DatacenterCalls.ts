/** Typed requests to other datacenters, and the handlers for such requests. */
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import { Effect, type Scope } from "effect"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"
import type { LinkError } from "./DatacenterLinks.ts"

/** The default timeout in milliseconds. Short, since a client is waiting. */
const askMillis = 3_000

export const ask = <Q, A>(
  topology: Topology.Linked,
  to: number,
  kind: JsonMessage.RequestKind<Q, A>,
  question: Q,
  millis = askMillis
): Effect.Effect<A, DatacenterUnreachable> => {
  const datacenter = Topology.nameOf(topology, to)
  const unanswered = (reason: string) => new DatacenterUnreachable({ datacenter, reason })
  return topology.links.ask(datacenter, kind.name, JsonMessage.encode(kind.request, question), millis).pipe(
    Effect.mapError(({ reason }) => unanswered(reason)),
    Effect.flatMap((data) => Effect.mapError(JsonMessage.decode(kind.answer, data), unanswered))
  )
}

const commandMillis = 30_000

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
