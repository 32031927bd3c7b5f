/** Hidden replies and locked threads. What other features need of them is in Threads.ts, a part of the reader. */
import { ThreadStore } from "@rookery/store/replies/ThreadStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as BarrierRoutes from "./BarrierRoutes.ts"
import * as ReplyRoutes from "./ReplyRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, ThreadStore> =>
  Effect.map(ThreadStore, (threadStore) => {
    const needs = { ...deps, threadStore }
    return { routes: [...ReplyRoutes.routes(needs), ...BarrierRoutes.routes(needs)] }
  })
