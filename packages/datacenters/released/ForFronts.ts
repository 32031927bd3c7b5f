/** `ForFronts` for programs that were written against a release. */
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import * as Live from "../src/ForFronts.ts"

export * from "../src/ForFronts.ts"

/** @public */
export const connect = (...args: Parameters<typeof Live.connect>) => LaterStores.provide(Live.connect(...args))
