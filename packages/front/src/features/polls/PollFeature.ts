/** Reading polls and voting. */
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as PollRoutes from "./PollRoutes.ts"

export const make = (deps: Deps): Feature => ({ routes: PollRoutes.routes(deps) })
