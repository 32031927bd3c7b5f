/** For a single process. It has nobody to share results with, so it gets every lease. */
import { Effect, Layer } from "effect"
import { SharedResults } from "./SharedResults.ts"

const granted = Effect.succeed({ result: undefined, lease: { save: () => Effect.void, release: Effect.void } })

export const layer: Layer.Layer<SharedResults> = Layer.succeed(SharedResults, { lookUp: () => granted })
