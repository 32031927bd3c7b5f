/** `routes/openApi` for programs that were written against a release. */
import * as OpenApiRoutes from "../src/features/openApi/OpenApiRoutes.ts"
import type { Route } from "../src/http/Route.ts"
import type { FrontSettings } from "../src/Settings.ts"

/** @public */
export const routes = (settings: FrontSettings, others: ReadonlyArray<Route>): ReadonlyArray<Route> =>
  OpenApiRoutes.routes(settings, () => others)
