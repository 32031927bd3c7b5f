/** Adds real fronts to datacenters that run in this process. */
import * as Derive from "@rookery/cluster/programs/Derive"
import * as Load from "@rookery/config/Load"
import * as ForFronts from "@rookery/datacenters/ForFronts"
import type { Topology } from "@rookery/datacenters/Topology"
import type { WebApp } from "@rookery/front/features/pages/WebApp"
import * as Front from "@rookery/front/Front"
import type { FrontLimits } from "@rookery/front/Settings"
import { ConfigProvider, Effect } from "effect"
import type { Datacenter } from "./Deployment.ts"

/** All requests come from one address, and the receivers of webhooks are there too. */
const env = {
  WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1",
  RATE_LIMITS: "off",
  REGISTRATIONS_OPEN: "true",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  REQUEST_WAIT_MILLIS_MAX: "0",
  LINK_PREVIEWS: "false"
}

/**
 * `fetch` gives up an idle connection two seconds before the server does, or after ten minutes. If this process stalls
 * for longer than the difference, the front resets a connection that has just been reused.
 */
const keepAliveMillis = 3_600_000

/** The settings of a front on a free port, with `more` variables. */
export const settingsOf = (more: Record<string, string> = {}) =>
  Effect.map(
    Effect.provide(Load.load, ConfigProvider.layer(ConfigProvider.fromUnknown({ ...env, ...more }))),
    (configuration) => {
      const derived = Derive.front(configuration, "test")
      return { ...derived, port: 0, limits: { ...derived.limits, keepAliveMillis } }
    }
  )

/** Returns the URL of a new front. It forwards no requests, and ends with the scope. */
export const serve = (
  datacenter: Datacenter,
  more: { topology?: Partial<Topology>; limits?: Partial<FrontLimits>; web?: WebApp; env?: Record<string, string> } = {}
) =>
  Effect.gen(function*() {
    const { replication } = datacenter.running()!
    const derived = yield* settingsOf(more.env)
    const settings = { ...derived, limits: { ...derived.limits, ...more.limits } }
    const topology = {
      ...replication,
      fronts: replication.datacenters.names.map(() => []),
      media: [],
      ...more.topology
    }
    const { port } = yield* Front.serve(settings, yield* ForFronts.connect(settings, topology), undefined, more.web)
    return `http://127.0.0.1:${port}`
  }).pipe(Effect.provideContext(datacenter.running()!.context))
