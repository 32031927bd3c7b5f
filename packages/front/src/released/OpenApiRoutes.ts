/** `routes/openApi` for programs that were written against a release. */
import * as OpenApiRoutes from "../features/openApi/OpenApiRoutes.ts"
import type { Route } from "../http/Route.ts"
import type { FrontSettings } from "../Settings.ts"

/** @public */
export const routes = (settings: FrontSettings, others: ReadonlyArray<Route>): ReadonlyArray<Route> =>
  OpenApiRoutes.routes(settings, () => others)
