import { it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Effect } from "effect"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"
import * as ThrowingJobs from "./ThrowingJobs.ts"

it.live(
  "every job of a runner and a front in one of two datacenters logs an exception and goes on",
  () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      yield* preparePostgres(join(folder, "east", "postgres"))
      const options = { folder, datacenters: ["east", "west"], postgresSettings: UNSAFE_BUT_FAST, latencyMillis: 0 }
      const east = (yield* LocalDatacenters.make(options)).datacenter("east")
      yield* east.start({ runners: 0, fronts: 0 })

      const start = Effect.fnUntraced(function*(kind: "runner" | "front") {
        const [PORT, OPS_PORT, RUNNER_PORT] = (yield* Effect.replicateEffect(findFreePort, 3)).map(String)
        const env = { ...east.env(), DATA_DIR: folder, HANDOVER_MILLIS: "0", PORT, OPS_PORT, RUNNER_PORT }
        // A server that is no standby gets no reads, but is watched like any replica.
        const replicas = kind === "front" ? { DATABASE_REPLICA_URLS: env.DATABASE_URL } : {}
        const program = yield* ThrowingJobs.start(kind, { ...env, ...replicas })
        yield* program.says(/"message":"ready"/, 180_000)
        return { program, opsUrl: `http://127.0.0.1:${OPS_PORT}` }
      })
      const [runner, front] = yield* Effect.all([start("runner"), start("front")], { concurrency: 2 })

      const expected = (...groups) =>
        ["Every process", "Members of a cluster", "Every process, with several datacenters", ...groups]
          .flatMap(ThrowingJobs.described)
      const ofRunner = yield* ThrowingJobs.assertAllGoOn(
        runner.opsUrl,
        expected(
          "Runners",
          "Runners of a cluster",
          "Runners, with several datacenters",
          "One runner at a time",
          "One runner at a time, with several datacenters"
        ).filter((name) => name !== "runner-ping") // A runner does not ping itself.
          .concat("member-exits")
      )
      const ofFront = yield* ThrowingJobs.assertAllGoOn(
        front.opsUrl,
        expected("Fronts", "Fronts of a cluster", "With read replicas", "Fronts, with several datacenters")
      )
      yield* ThrowingJobs.assertAllLogged(front.program, ofFront)
      yield* ThrowingJobs.assertAllLogged(runner.program, ofRunner)
    }),
  400_000
)
