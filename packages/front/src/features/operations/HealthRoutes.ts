/**
 * `/health` and `/ready` for load balancers. The operators' port serves the same and the metrics
 * (`cluster/src/telemetry/OpsServer.ts`).
 */
import * as Dependencies from "@rookery/observe/Dependencies"
import { warnOnce } from "@rookery/observe/OldNames"
import * as Prometheus from "@rookery/observe/Prometheus"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { isAmong } from "../../http/ClientAddress.ts"
import { notFound } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as OperationsSchemas from "./OperationsSchemas.ts"

interface Needs {
  readonly settings: Pick<Deps["settings"], "servesLocalMetrics">
  readonly readiness: Effect.Effect<Dependencies.State>
}

const isLoopback = isAmong(["127.0.0.0/8", "::1"])

/** A proxy on this machine also comes from loopback. Nearly all proxies add one of these headers. */
const proxyHeader = /^(?:forwarded|via|x-forwarded-[a-z]+|x-real-ip)$/

const isDirectAndLocal = ({ address, headers }: Request): boolean =>
  isLoopback(address()) && !Object.keys(headers).some((name) => proxyHeader.test(name))

/** The first release served metrics only here. */
const localMetrics = documented(
  withRateClass(
    "probe",
    route("GET", "/metrics", open, (request) => {
      if (!isDirectAndLocal(request)) return Effect.fail(notFound())
      warnOnce("GET /metrics on PORT")
      return Effect.map(Prometheus.render, (text) => Answer.text(text, Prometheus.contentType))
    })
  ),
  {
    summary: "Metrics for Prometheus. Only for requests from this machine: use the operators' port instead",
    answer: Output.file("text/plain")
  }
)

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("probe", route("GET", "/health", open, () => Effect.succeed(Answer.text("OK")))), {
    summary: "Whether the front runs",
    answer: Output.file("text/plain", "`OK`")
  }),
  documented(
    withRateClass(
      "probe",
      route("GET", "/ready", open, () =>
        Effect.map(deps.readiness, (state) => {
          const { body, status } = Dependencies.answerOf(state)
          return Answer.json(body, status)
        }))
    ),
    {
      summary: "Whether the front can serve clients",
      answer: [OperationsSchemas.Readiness, Output.json(OperationsSchemas.Readiness, "It cannot", 503)]
    }
  ),
  ...deps.settings.servesLocalMetrics === true ? [localMetrics] : []
]
