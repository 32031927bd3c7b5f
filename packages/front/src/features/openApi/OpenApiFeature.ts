/** Describes the API: as an OpenAPI document, and as a reference for people. */
import type { Deps } from "../../Deps.ts"
import type { Route } from "../../http/Route.ts"
import type { Feature } from "../Feature.ts"
import * as OpenApiRoutes from "./OpenApiRoutes.ts"

/** Returns the routes and pages of all `features`, together with the routes that describe them. */
export const make = (
  { settings }: Pick<Deps, "settings">,
  features: ReadonlyArray<Feature>
): Required<Pick<Feature, "pages" | "routes">> => {
  const routes = features.flatMap((feature) => feature.routes ?? [])
  // Pages are made later, since they need the router of the other routes.
  let pages: ReadonlyArray<Route> = []
  const operations = () => [...routes, ...pages, ...features.flatMap((feature) => feature.beside ?? [])]
  return {
    routes: [...routes, ...OpenApiRoutes.routes(settings, operations)],
    pages: (api) => pages = features.flatMap((feature) => feature.pages?.(api) ?? [])
  }
}
