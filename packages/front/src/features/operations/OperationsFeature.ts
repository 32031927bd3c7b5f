/** Health checks, the server's status, figures for administrators, and the route for `rookery doctor`. */
import type { State } from "@rookery/observe/Dependencies"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as HeldPostFeature from "../moderation/held/HeldPostFeature.ts"
import * as AdminFigureRoutes from "./AdminFigureRoutes.ts"
import * as ClockRoute from "./ClockRoute.ts"
import * as DoctorRoutes from "./DoctorRoutes.ts"
import * as HealthRoutes from "./HealthRoutes.ts"
import * as OverviewRoute from "./OverviewRoute.ts"
import * as Readiness from "./Readiness.ts"
import * as ServerStatusRoutes from "./ServerStatusRoutes.ts"
import * as StorageRoute from "./StorageRoute.ts"

interface Operations extends Feature {
  /** The state that `/ready` shows. It is cheap, because it reads memory only. */
  readonly readiness: Effect.Effect<State>
}

export const make = (
  deps: Deps & DoctorRoutes.Needs & HeldPostFeature.Shared,
  isDraining: () => boolean
): Effect.Effect<Operations, never, AttachmentStore | ClockRoute.Stores | OverviewRoute.Stores | Scope.Scope> => {
  const readiness = Readiness.make({ ...deps, isDraining })
  const needs = { ...deps, readiness }
  return Effect.map(
    Effect.all([OverviewRoute.make(needs), StorageRoute.make(needs), ClockRoute.make(needs)]),
    (own) => ({
      routes: [
        ...HealthRoutes.routes(needs),
        ...ServerStatusRoutes.routes(needs),
        ...AdminFigureRoutes.routes(needs),
        ...DoctorRoutes.routes(needs),
        ...own
      ],
      readiness
    })
  )
}
