/** Makes the routes of all features without any server, for tests that list routes or call only their parsers. */
import * as AllFeatures from "@rookery/front/features/AllFeatures"
import type { WebApp } from "@rookery/front/features/pages/WebApp"
import { ApiError } from "@rookery/front/http/Errors"
import type { Route } from "@rookery/front/http/Route"
import type { FrontSettings } from "@rookery/front/Settings"
import { Cause, Context, Effect, Exit } from "effect"

const noAnswer = Effect.fail(new ApiError({ status: 503, error: "No store is here" }))

/** Stands for a method, or for a part of a store that has methods. Effect's own keys do not begin with a letter. */
const member: unknown = new Proxy(() => noAnswer, {
  get: (target, key) =>
    typeof key === "string" && /^[a-z]/.test(key) && !(key in target) ? member : Reflect.get(target, key)
})

/** Stands for every store and shared part. Each of its methods fails. */
const standIn = new Proxy({}, { get: () => member }) as never

/** Stands for a table in memory. */
const watched = { current: () => standIn, reload: Effect.void }

/** Runs `effect` with a stand-in for each service that it turns out to require, so that no list of stores is needed. */
const runWithStandIns = <A>(effect: Effect.Effect<A, never, unknown>, keys: ReadonlyArray<string> = []): A => {
  const services = Context.makeUnsafe<unknown>(new Map(keys.map((key) => [key, standIn])))
  const exit = Effect.runSyncExit(Effect.provideContext(effect, services))
  if (Exit.isSuccess(exit)) return exit.value
  const error = Cause.squash(exit.cause)
  const missing = /^Error: Service not found: (\S+)/.exec(String(error))?.[1]
  if (missing === undefined || keys.includes(missing)) throw error
  return runWithStandIns(effect, [...keys, missing])
}

/** A request to one of these routes ends at its first query. `pages` are the routes that read the API themselves. */
export const make = (
  settings: FrontSettings,
  web?: Pick<WebApp, "files">
): { readonly api: ReadonlyArray<Route>; readonly pages: ReadonlyArray<Route> } => {
  const deps = {
    settings,
    overload: standIn,
    tables: { watch: () => Effect.succeed(watched) },
    bus: standIn,
    directory: standIn,
    calls: standIn,
    accounts: standIn,
    follows: standIn,
    groups: standIn,
    tokens: standIn,
    notificationSubjects: { provide: () => {}, loaders: new Map(), addresses: settings },
    skeleton: standIn,
    hydration: standIn,
    blocksAndMutes: standIn,
    interactions: standIn,
    reader: standIn,
    registry: new Proxy({}, { get: (_, key) => key === "site" ? undefined : member }) as never,
    remotePosts: standIn,
    remoteProfiles: standIn
  }
  const host = { community: standIn, instance: standIn, web: web as WebApp | undefined, isDraining: () => false }
  const features = runWithStandIns(Effect.scoped(AllFeatures.make(deps, host)))
  return { api: features.routes, pages: features.pages(standIn) }
}
