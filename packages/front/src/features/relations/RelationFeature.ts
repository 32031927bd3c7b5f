/** Follows, blocks and mutes. */
import { RelationStore } from "@rookery/store/internal/relations/RelationStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as RelationChanges from "./RelationChanges.ts"
import * as RelationListRoutes from "./RelationListRoutes.ts"
import * as RelationshipRoutes from "./RelationshipRoutes.ts"
import * as RemoteFollows from "./RemoteFollows.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, RelationStore | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = { ...deps, relations: yield* RelationStore }
    const follows = yield* RemoteFollows.widen(deps)
    return {
      routes: [...RelationshipRoutes.routes(needs), ...RelationListRoutes.routes({ ...needs, follows })],
      listener: RelationChanges.listener(deps)
    }
  })
