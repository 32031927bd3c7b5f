/** `HealthRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/operations/HealthRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/operations/HealthRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { settings: {} })
