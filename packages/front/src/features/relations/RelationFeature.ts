/** Follows, blocks and mutes. */
import * as Batcher from "@rookery/protocol/Batcher"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as RelationChanges from "./RelationChanges.ts"
import * as RelationListRoutes from "./RelationListRoutes.ts"
import * as RelationshipRoutes from "./RelationshipRoutes.ts"
import * as RemoteFollows from "./RemoteFollows.ts"

/** Maximum relations in one shared query. */
const pairsMax = 256

/** Each change of a relation reads it once or twice. Concurrent requests share these queries. */
const withSharedReads = (store: RelationStore["Service"]) =>
  Effect.map(Batcher.make({ batchMax: pairsMax, send: store.ofPairs }), (pairs): RelationStore["Service"] => ({
    ...store,
    between: (viewer, others) =>
      others.length === 1
        ? Effect.map(pairs.request({ viewer, other: others[0]! }), (found) => found === undefined ? [] : [found])
        : store.between(viewer, others)
  }))

export const make = (deps: Deps): Effect.Effect<Feature, never, RelationStore | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = { ...deps, relations: yield* withSharedReads(yield* RelationStore) }
    const follows = yield* RemoteFollows.widen(deps)
    return {
      routes: [...RelationshipRoutes.routes(needs), ...RelationListRoutes.routes({ ...needs, follows })],
      listener: RelationChanges.listener(deps)
    }
  })
