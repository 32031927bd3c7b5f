/**
 * Asks many datacenters at once, with one deadline. The call never fails: the result lists the datacenters that did not
 * answer, and the caller decides whether a partial result is enough.
 */
import * as PartialAnswers from "@rookery/front/datacenters/PartialAnswers"
import type { Gathered } from "@rookery/front/datacenters/ScatterGather"
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import { Effect } from "effect"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"
import { ask, unanswered } from "./DatacenterCalls.ts"

export interface Options {
  /** Default: all others. */
  readonly among?: ReadonlyArray<number>
  /** The deadline, in milliseconds from now. */
  readonly millis?: number
}

const defaultMillis = 3_000

/** Lets the link's own timeout fire first, since the link's metrics count only that timeout. */
const marginMillis = 20

/** Runs `request` for each datacenter. For requests that are cached, or that differ from one datacenter to the next. */
export const gather = <A>(
  topology: Topology.Linked,
  request: (datacenter: number, millis: number) => Effect.Effect<A, DatacenterUnreachable>,
  { among, millis = defaultMillis }: Options = {}
): Effect.Effect<Gathered<A>> =>
  Effect.gen(function*() {
    const one = (datacenter: number) =>
      request(datacenter, millis).pipe(
        Effect.timeoutOrElse({
          duration: millis + marginMillis,
          orElse: () => Effect.fail(unanswered(topology, datacenter, "timeout"))
        }),
        Effect.match({ onSuccess: (answer) => ({ datacenter, answer }), onFailure: (error) => ({ datacenter, error }) })
      )
    const all = yield* Effect.forEach(among ?? Topology.others(topology), one, { concurrency: "unbounded" })
    const missing = all.filter((result) => "error" in result)
    if (missing.length > 0) yield* PartialAnswers.note
    return { answers: all.filter((result) => "answer" in result), missing }
  })

/** A datacenter whose release does not know the question is missing at once, without a wait. */
export const askAll = <Q, A>(
  topology: Topology.Linked,
  kind: RequestKind<Q, A>,
  question: Q,
  options?: Options
): Effect.Effect<Gathered<A>> => gather(topology, (to, millis) => ask(topology, to, kind, question, millis), options)

/** Returns all answers, or fails with the first datacenter that is missing. */
export const whole = <A>({ answers, missing }: Gathered<A>): Effect.Effect<ReadonlyArray<A>, DatacenterUnreachable> =>
  missing[0] === undefined ? Effect.succeed(answers.map(({ answer }) => answer)) : Effect.fail(missing[0].error)

/** Returns the first answer that has what is sought. Fails if none has it and a datacenter is missing. */
export const find = <A>(
  gathered: Gathered<A>,
  has: (answer: A) => boolean
): Effect.Effect<Gathered<A>["answers"][number] | undefined, DatacenterUnreachable> => {
  const found = gathered.answers.find(({ answer }) => has(answer))
  return found === undefined ? Effect.as(whole(gathered), undefined) : Effect.succeed(found)
}
