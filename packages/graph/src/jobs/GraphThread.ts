/** Runs `Compute.ts` in a thread, so that the server stays responsive. */
import type { GraphPhase } from "@rookery/store/graph/GraphRunStore"
import { Data, Effect, type Scope } from "effect"
import { Worker } from "node:worker_threads"
import type { Computed, Report } from "./Compute.ts"

/** Follows may come in any number of messages. The last message starts the computation. */
export type ToThread = { readonly edges: Int32Array } | { readonly discard: true } | {
  readonly suspended: ReadonlyArray<number>
}
export type FromThread = { readonly phase: GraphPhase; readonly share: number } | { readonly computed: Computed }

/** The thread ended without a result, for example because there is not enough memory. */
export class ComputeFailed extends Data.TaggedError("ComputeFailed")<{ readonly message: string }> {}

export interface GraphThread {
  /** Passes on pairs `follower, followee`. The thread takes over their memory. */
  readonly add: (edges: Int32Array) => void
  /** Forgets the follows that were added. */
  readonly discard: () => void
  /** Computes the result. Can be called once. */
  readonly finish: (suspended: ReadonlyArray<number>) => Effect.Effect<Computed, ComputeFailed>
}

/** Starts a thread. It ends with the scope, also in the middle of its work. */
export const make = (report: Report): Effect.Effect<GraphThread, never, Scope.Scope> =>
  Effect.gen(function*() {
    const thread = yield* Effect.acquireRelease(
      Effect.sync(() => new Worker(new URL("./threadMain.ts", import.meta.url), { name: "graph" })),
      (worker) => Effect.promise(() => worker.terminate())
    )
    const ended = new Promise<Computed | ComputeFailed>((resolve) => {
      thread.on(
        "message",
        (message: FromThread) =>
          "computed" in message ? resolve(message.computed) : report(message.phase, message.share)
      )
      thread.once(
        "error",
        (cause) => resolve(new ComputeFailed({ message: cause instanceof Error ? cause.message : String(cause) }))
      )
      thread.once("exit", (code) => resolve(new ComputeFailed({ message: `the thread ended with code ${code}` })))
    })
    const send = (message: ToThread, transfer: ReadonlyArray<ArrayBuffer> = []) => thread.postMessage(message, transfer)
    return {
      add: (edges) => send({ edges }, edges.buffer instanceof ArrayBuffer ? [edges.buffer] : []),
      discard: () => send({ discard: true }),
      finish: (suspended) =>
        Effect.andThen(
          Effect.sync(() => send({ suspended })),
          Effect.flatMap(
            Effect.promise(() => ended),
            (result) => result instanceof ComputeFailed ? Effect.fail(result) : Effect.succeed(result)
          )
        )
    }
  })
