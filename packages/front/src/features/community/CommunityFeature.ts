/** What the staff tells the members: rules, documents, the logo and colour, announcements and custom emoji. */
import { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type { Community } from "./Community.ts"
import * as RuleRoutes from "./RuleRoutes.ts"

export const make = (deps: Deps & { readonly community: Community }): Effect.Effect<Feature, never, RuleStore> =>
  Effect.map(RuleStore, (rules) => ({ routes: RuleRoutes.routes({ ...deps, rules }) }))
