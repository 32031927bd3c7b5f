/** Conversations of direct posts. */
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as ConversationRoutes from "./ConversationRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, ConversationStore> =>
  Effect.gen(function*() {
    return { routes: ConversationRoutes.routes({ ...deps, conversations: yield* ConversationStore }) }
  })
