/** `ServeClients` for programs that were written against a release. */
import * as Front from "@rookery/front/Front"
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import * as Live from "../src/programs/ServeClients.ts"

export * from "../src/programs/ServeClients.ts"

/** @public */
export const serveClients = (...[settings, others, ...rest]: Parameters<typeof Front.serve>) =>
  LaterStores.provide(Live.serveClients(settings, Front.othersOf(others), ...rest))
