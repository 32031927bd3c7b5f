/** The child process that generates the load. */
import { Effect } from "effect"
import * as ChildTask from "../harness/ChildTask.ts"
import * as OpenLoop from "./OpenLoop.ts"
import type { LoadPlan, LoadResult } from "./Plan.ts"

/** `main.ts` runs the generator when it gets this name. */
export const loadChild = "child:load"

export const runLoadChild = (): Promise<number> => ChildTask.serve(OpenLoop.execute)

/** Executes a plan in a separate process. */
export const runLoad = (plan: LoadPlan): Effect.Effect<LoadResult, Error> =>
  Effect.scoped(Effect.flatten(ChildTask.start<LoadResult>(loadChild, plan)))
