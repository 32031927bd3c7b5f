/** `RelationshipRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/relations/RelationshipRoutes.ts"
import { groups, supply } from "../Defaults.ts"

export * from "../../../src/features/relations/RelationshipRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { groups })
