/** Follows, blocks and mutes. */
import { RelationStore } from "@rookery/store/internal/relations/RelationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as RelationChanges from "./RelationChanges.ts"
import * as RelationListRoutes from "./RelationListRoutes.ts"
import * as RelationshipRoutes from "./RelationshipRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, RelationStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, relations: yield* RelationStore }
    return {
      routes: [...RelationshipRoutes.routes(needs), ...RelationListRoutes.routes(needs)],
      listener: RelationChanges.listener(deps)
    }
  })
