/** `OtherDatacenters` for programs that were written against a release. */
import type { FrontSettings } from "@rookery/front/internal/Settings"
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import { Effect } from "effect"
import * as Live from "../src/dependencies/OtherDatacenters.ts"

export * from "../src/dependencies/OtherDatacenters.ts"

/** @public */
export const make = (...args: Parameters<typeof Live.make>) =>
  Effect.gen(function*() {
    const linked = yield* Live.link(...args)
    const others = linked && (yield* Live.connected(args[0], linked))
    return others
      ? { ...others, connectFront: (settings: FrontSettings) => LaterStores.provide(others.connectFront(settings)) }
      : { ...Live.alone }
  })
