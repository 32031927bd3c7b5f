/** What phone apps need beyond the documented API. Only the redirects are routes: other features apply `Quirks.ts`. */
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as PageRedirects from "./PageRedirects.ts"

export const make = (deps: Deps, hasWebApp: boolean): Feature => ({ routes: PageRedirects.routes(deps, hasWebApp) })
