/** Filters for keywords and single posts. */
import { FilterStore } from "@rookery/store/filters/FilterStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as FilterChanges from "./FilterChanges.ts"
import * as FilterRoutes from "./FilterRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, FilterStore | IdSource> =>
  Effect.gen(function*() {
    const needs = { ...deps, filters: yield* FilterStore, ids: yield* IdSource }
    return { routes: FilterRoutes.routes(needs), listener: FilterChanges.listener(deps) }
  })
