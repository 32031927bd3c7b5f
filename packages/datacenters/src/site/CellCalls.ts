/** Questions that only the cells of one site may ask each other. */
import { Effect } from "effect"
import { askAll } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"

/** Cells are near each other, and one that hangs must not delay every sign-up for long. */
const askMillis = 2_000

/** Asks all other cells at once. `answer` is undefined for a cell that did not answer. */
export const askCells = <Q, A>(topology: Topology.Linked, kind: RequestKind<Q, A>, question: Q) =>
  Effect.gen(function*() {
    const among = Topology.otherCells(topology)
    const { answers } = yield* askAll(topology, kind, question, { among, millis: askMillis })
    return among.map((cell) => ({ cell, answer: answers.find(({ datacenter }) => datacenter === cell)?.answer }))
  })

/** Like `answer`, but refuses the datacenters of other sites. */
export const answerCells = <Q, A, E>(
  topology: Topology.Linked,
  kind: RequestKind<Q, A>,
  handle: (question: Q, from: number) => Effect.Effect<A, E | string>
) =>
  answer(
    topology,
    kind,
    (question, from) =>
      topology.datacenters.cells.includes(from)
        ? handle(question, from)
        : Effect.fail("the datacenter that asks is not a cell of this site")
  )
