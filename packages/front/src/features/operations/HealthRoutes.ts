/**
 * `/health` and `/ready` for load balancers. The operators' port serves the same and the metrics
 * (`cluster/src/telemetry/OpsServer.ts`).
 */
import * as Dependencies from "@rookery/observe/Dependencies"
import { Effect } from "effect"
import * as Answer from "../../http/Answer.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Route, route, withRateClass } from "../../http/Route.ts"
import * as OperationsSchemas from "./OperationsSchemas.ts"

interface Needs {
  readonly readiness: Effect.Effect<Dependencies.State>
}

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
  )
]
