/** Asks every cell the same question at once, and says of each whether it has answered. */
import type { Health } from "@rookery/domain/cluster/ClusterView"
import { Effect, type Scope } from "effect"
import { Cells } from "../../datacenters/Cells.ts"
import { type Question, ScatterGather } from "../../datacenters/ScatterGather.ts"
import { cellMillis } from "./Deadlines.ts"

export interface Reply<A> {
  readonly name: string
  readonly health: Health
  readonly answer: A | undefined
}

/** The replies are in the order of the topology. */
export const share = <Q, A>(
  question: Omit<Question<Q, A>, "millis">,
  handle: (asked: Q) => Effect.Effect<A>
): Effect.Effect<(asked: Q) => Effect.Effect<ReadonlyArray<Reply<A>>>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const cells = yield* Cells
    const options = { millis: cellMillis, worksWithoutDatabase: true }
    const others = yield* (yield* ScatterGather).share({ ...question, ...options }, handle)
    return (asked) =>
      Effect.zipWith(handle(asked), others.all(asked), (own, { answers, missing }) => {
        const links = cells.links()
        return cells.names().map((name): Reply<A> => {
          const number = links.find((link) => link.name === name)?.datacenter
          const answer = name === cells.own ? own : answers.find(({ datacenter }) => datacenter === number)?.answer
          if (answer !== undefined) return { name, health: "healthy", answer }
          // Its link works, but no front runs there.
          const isUnknown = missing.some(({ datacenter, error }) => datacenter === number && error.reason === "nobody")
          return { name, health: isUnknown ? "not_reporting" : "silent", answer }
        })
      }, { concurrent: true })
  })
