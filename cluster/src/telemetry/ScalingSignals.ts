/** Starts the metrics of the process itself, and the signals for scaling. */
import type { Configuration } from "@rookery/config/Load"
import { defaultLimits } from "@rookery/front/Settings"
import * as Metrics from "@rookery/observe/Metrics"
import * as ProcessMetrics from "@rookery/observe/ProcessMetrics"
import * as Scaling from "@rookery/observe/Scaling"
import { Effect } from "effect"

/** Measures until the scope closes. Call it when the process is ready, so that its start does not count as load. */
export const start = Effect.fnUntraced(
  function*(configuration: Configuration, roles: ReadonlyArray<"front" | "runner">) {
    Metrics.poolConnectionsMax.value = configuration.databasePoolMax
    yield* ProcessMetrics.watchPauses
    for (const role of roles) {
      Metrics.processRole.at(role).value = 1
      yield* role === "front"
        ? Scaling.reportFront(defaultLimits.socketsMax)
        : Scaling.reportRunner(configuration.residentTimelinesMax)
    }
  }
)
