/** `Entities` for programs that were written against a release. */
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import { Layer } from "effect"
import * as Live from "../src/Entities.ts"

export * from "../src/Entities.ts"

/** @public */
export const layer = <R = never>(...args: Parameters<typeof Live.layer<R>>) =>
  Layer.provide(Live.layer(...args), LaterStores.layer())
