/** `InstanceRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/instance/InstanceRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/instance/InstanceRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { holdsAllSignUps: () => false, instance: { changedAt: () => undefined } })
