/** Every commit of an actor names the row version that it knew. While a shard moves, another owner may come first. */
import { Unavailable } from "@rookery/protocol/Errors"
import { Effect } from "effect"

/** How stores say that the version was outdated, and that nothing was written. */
type Stale = { readonly _tag: "Stale" } | undefined

export type Current<A> = Exclude<A, Stale>

export const retriesMax = 5

/** The error after the last retry. */
export const exhausted = (): Unavailable => new Unavailable({ reason: "another owner is writing" })

const isCurrent = <A extends object | undefined>(result: A): result is Current<A> =>
  result !== undefined && !("_tag" in result && result._tag === "Stale")

/** Repeats `write` while its version is stale. `forget` drops the known version, so that `write` loads it again. */
export const retry = <A extends object | undefined, E>(
  write: Effect.Effect<A, E>,
  forget?: () => void,
  retries = retriesMax
): Effect.Effect<Current<A>, E | Unavailable> =>
  Effect.flatMap(write, (result) => {
    if (isCurrent(result)) return Effect.succeed(result)
    forget?.()
    return retries > 0
      ? retry(write, forget, retries - 1)
      : Effect.fail(exhausted())
  })
