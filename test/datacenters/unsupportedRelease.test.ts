/** Holds that a datacenter reports another in which a process of too old a release runs. */
import { inject, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import * as Deployment from "./inProcess/Deployment.ts"
import { query } from "./inProcess/People.ts"
import { until } from "./People.ts"

it.live("a heartbeat with too low a level is reported until that process has stopped", () =>
  Effect.gen(function*() {
    const { all } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2 })
    const [east, west] = all
    yield* Effect.forEach(all, ({ start }) => start)
    const reported = Effect.sync(() => all.map(({ name }) => Metrics.datacenterUnsupported.at(name).value).join())
    yield* until("the west's level", query(east, "SELECT FROM datacenter_levels"), (rows) => rows.length > 0)
    yield* until("no report", reported, (values) => values === "0,0")

    yield* query(west, "INSERT INTO machine_leases (machine, holder, expires_at) VALUES (1023, 'of 0.3', 9e15)")
    yield* until("the report", reported, (values) => values === "0,1")
    yield* query(west, "DELETE FROM machine_leases WHERE machine = 1023")
    yield* until("the end of the report", reported, (values) => values === "0,0")
  }), 120_000)
