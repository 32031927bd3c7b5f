/** `OtherDatacenters` for programs that were written against a release. */
import type { FrontSettings } from "@rookery/front/internal/Settings"
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import { Effect } from "effect"
import * as Live from "../src/dependencies/OtherDatacenters.ts"

export * from "../src/dependencies/OtherDatacenters.ts"

/** @public */
export const make = (...args: Parameters<typeof Live.make>) =>
  Effect.map(Live.make(...args), (others) => ({
    ...others,
    connectFront: (settings: FrontSettings) =>
      LaterStores.provide(Effect.gen(function*() {
        return yield* others.connectFront(settings)
      }))
  }))
