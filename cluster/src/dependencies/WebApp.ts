/** Loads the web app for a front. In a checkout, builds it first if its sources have changed. */
import type { Configuration } from "@rookery/config/Load"
import type { WebApp } from "@rookery/front/features/pages/WebApp"
import * as Logs from "@rookery/observe/Logs"
import { ensureBuilt } from "@rookery/web/Build"
import * as Web from "@rookery/web/Web"
import { Context, Effect, Semaphore } from "effect"
import { packaged } from "../programs/Packaged.ts"

/** An app that is served instead of the build. `npm run dev` sets one. */
export const Replacement = Context.Reference<WebApp | undefined>("@rookery/cluster/dependencies/WebApp/Replacement", {
  defaultValue: () => undefined
})

/** Returns the folder of the build. A second caller waits for the first, and finds its result. */
const build = Effect.gen(function*() {
  const run = Effect.runForkWith(yield* Effect.context<never>())
  const onBuild = () => void run(Effect.logInfo(Logs.names.webAppBuilding))
  return packaged?.webApp ?? (yield* Effect.tryPromise(() => ensureBuilt(onBuild)))
}).pipe(Semaphore.makeUnsafe(1).withPermits(1))

/**
 * For a process that starts fronts. Otherwise each front would build the app, within the time that it has to become
 * ready. The fronts report a build that fails.
 */
export const buildForFronts: Effect.Effect<void> = Effect.ignore(build)

const loadBuild = build.pipe(
  Effect.flatMap((folder) => Effect.tryPromise(() => Web.load(folder))),
  Effect.catchCause((cause) => Effect.as(Effect.logError(Logs.names.webAppMissing, cause), undefined))
)

/**
 * Returns undefined if the settings turn the app off, or if it cannot be built. The API works without it, so that is
 * only logged.
 */
export const load = ({ webApp }: Configuration): Effect.Effect<WebApp | undefined> =>
  Effect.gen(function*() {
    return webApp ? (yield* Replacement) ?? (yield* loadBuild) : undefined
  })
