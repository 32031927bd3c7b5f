/** `Front` for programs that were written against a release. */
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import * as Live from "../../src/Front.ts"
import type { OtherDatacenters } from "../../src/OtherDatacenters.ts"
import type { FrontSettings } from "../../src/Settings.ts"
import { type WithReleasedRemotePosts, withRemotePosts } from "./Defaults.ts"

export * from "../../src/Front.ts"

type Rest = Parameters<typeof Live.serve> extends [unknown, unknown, ...infer More] ? More : never

/** @public For the adapter of `ServeClients` in the package `cluster`. */
export const othersOf = withRemotePosts<OtherDatacenters>

/** @public */
export const serve = (settings: FrontSettings, others: WithReleasedRemotePosts<OtherDatacenters>, ...rest: Rest) =>
  LaterStores.provide(Live.serve(settings, othersOf(others), ...rest))
