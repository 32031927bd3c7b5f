/** Loads the web app for a front. In a checkout, builds it first if its sources have changed. */
import type { Configuration } from "@rookery/config/Load"
import type { WebApp } from "@rookery/front/features/pages/WebApp"
import * as Logs from "@rookery/observe/Logs"
import { ensureBuilt } from "@rookery/web/Build"
import * as Web from "@rookery/web/Web"
import { Context, Effect } from "effect"
import { packaged } from "../programs/Packaged.ts"

/** An app that is served instead of the build. `npm run dev` sets one. */
export const Replacement = Context.Reference<WebApp | undefined>("@rookery/cluster/dependencies/WebApp/Replacement", {
  defaultValue: () => undefined
})

const loadBuild = Effect.gen(function*() {
  const run = Effect.runForkWith(yield* Effect.context<never>())
  const onBuild = () => void run(Effect.logInfo(Logs.names.webAppBuilding))
  const folder = packaged?.webApp ?? (yield* Effect.tryPromise(() => ensureBuilt(onBuild)))
  return yield* Effect.tryPromise(() => Web.load(folder))
}).pipe(Effect.catchCause((cause) => Effect.as(Effect.logError(Logs.names.webAppMissing, cause), undefined)))

/**
 * Returns undefined if the settings turn the app off, or if it cannot be built. The API works without it, so that is
 * only logged.
 */
export const load = ({ webApp }: Configuration): Effect.Effect<WebApp | undefined> =>
  Effect.gen(function*() {
    return webApp ? (yield* Replacement) ?? (yield* loadBuild) : undefined
  })
