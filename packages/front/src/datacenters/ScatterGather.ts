/**
 * Port for scatter-gather: sends one question to the fronts of other datacenters, and collects their answers until a
 * deadline. A feature declares a question and a handler once, and gets the functions for asking. A missing answer
 * automatically marks the client's response as partial.
 */
import { Context, Effect, type Schema, type Scope } from "effect"
import type { DatacenterUnreachable } from "../features/auth/Registry.ts"

export interface Gathered<A> {
  /** In the order of the topology. */
  readonly answers: ReadonlyArray<{ readonly datacenter: number; readonly answer: A }>
  /** The datacenters that are unavailable, are too slow, or run a release that does not know the question. */
  readonly missing: ReadonlyArray<{ readonly datacenter: number; readonly error: DatacenterUnreachable }>
}

/** Both directions travel as JSON, of at most 64 and 512 kB. Once released, a question may only get optional keys. */
export interface Question<Q, A> {
  /** Up to 32 lower-case letters, digits and `-`. */
  readonly name: string
  readonly request: Schema.Codec<Q, unknown>
  readonly answer: Schema.Codec<A, unknown>
  /** Whether the question is limited to the cells of a site. */
  readonly isForSite?: boolean
  /** A question that changes something is sent even during an outage. Others then fail at once. */
  readonly isWrite?: boolean
  /** Such a question is also sent to fronts whose database fails. */
  readonly worksWithoutDatabase?: boolean
  /** The deadline. Default: 1.5 s. */
  readonly millis?: number
}

export interface Asker<Q, A> {
  /** Asks all other datacenters, or with `site` the other cells of this site. */
  readonly all: (question: Q, among?: "site") => Effect.Effect<Gathered<A>>
  /** Asks the datacenter that owns the id. For a local id, both `answers` and `missing` are empty. */
  readonly owner: (id: bigint, question: Q) => Effect.Effect<Gathered<A>>
  /** Asks each other datacenter that owns some of the ids. `questionFor` gets that datacenter's ids. */
  readonly owners: <Id extends bigint>(
    ids: ReadonlyArray<Id>,
    questionFor: (ids: ReadonlyArray<Id>) => Q
  ) => Effect.Effect<Gathered<A>>
}

export interface ScatterGather {
  /** Answers other datacenters with `handle` until the scope closes. `handle` must not ask the same question. */
  readonly share: <Q, A, E>(
    question: Question<Q, A>,
    handle: (question: Q) => Effect.Effect<A, E>
  ) => Effect.Effect<Asker<Q, A>, never, Scope.Scope>
}

const nobody = () => Effect.succeed({ answers: [], missing: [] })

/** The default is for a single datacenter. */
export const ScatterGather = Context.Reference<ScatterGather>("@rookery/front/datacenters/ScatterGather", {
  defaultValue: () => ({ share: () => Effect.succeed({ all: nobody, owner: nobody, owners: nobody }) })
})

/** Returns a function that runs `handle` in every datacenter. The local answer comes first. */
export const everywhere = Effect.fnUntraced(
  function*<Q, A, E>(question: Question<Q, A>, handle: (question: Q) => Effect.Effect<A, E>) {
    const ask = yield* (yield* ScatterGather).share(question, handle)
    return (asked: Q): Effect.Effect<ReadonlyArray<A>, E> =>
      Effect.zipWith(
        handle(asked),
        ask.all(asked),
        (own, { answers }) => [own, ...answers.map(({ answer }) => answer)],
        { concurrent: true }
      )
  }
)
