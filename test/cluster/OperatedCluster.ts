/** A cluster with its own database, and the CLI for it. */
import { inject } from "@effect/vitest"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import * as Program from "./Program.ts"

/**
 * Starts without members. `env` applies only to members. So a test can tell whether a member or the CLI made a
 * decision.
 */
export const startOperated = Effect.fnUntraced(function*(env: Readonly<Record<string, string>> = {}) {
  const servers = {
    postgresUrl: yield* TestCluster.database(inject("postgresUrl")),
    redisUrl: inject("redisUrl"),
    natsUrl: inject("natsUrl")
  }
  const cluster = yield* LocalCluster.make({ folder: yield* Program.folder, servers, env })
  const urls = { DATABASE_URL: servers.postgresUrl, REDIS_URL: servers.redisUrl, NATS_URL: servers.natsUrl }
  const rookery = (...args: ReadonlyArray<string>) => Program.run("rookery", args, urls)
  return { cluster, rookery, urls }
})
