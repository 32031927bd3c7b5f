/** `RelationshipRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/relations/RelationshipRoutes.ts"
import { supplyGroups } from "../Groups.ts"

export * from "../../../src/features/relations/RelationshipRoutes.ts"

/** @public */
export const routes = supplyGroups(Live.routes)
