/** Queries over the follow graph, and suggestions. */
import { GraphStore } from "@rookery/store/graph/GraphStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as FollowGraphRoutes from "./FollowGraphRoutes.ts"
import * as SuggestionRoutes from "./SuggestionRoutes.ts"

export const make = (deps: Deps & SearchFeature.Shared): Effect.Effect<Feature, never, GraphStore | RelationStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, graph: yield* GraphStore, relations: yield* RelationStore }
    return { routes: [...FollowGraphRoutes.routes(needs), ...SuggestionRoutes.routes(needs)] }
  })
