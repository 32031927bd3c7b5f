/** A cluster with its own database, Redis and NATS, and the CLI for it. */
import { inject } from "@effect/vitest"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { join } from "node:path"
import * as Program from "./Program.ts"

/**
 * Starts without members. `env` applies only to members. So a test can tell whether a member or the CLI made a
 * decision.
 */
export const startOperated = Effect.fnUntraced(function*(env: Readonly<Record<string, string>> = {}) {
  const folder = yield* Program.folder
  // All clusters use the same keys and subjects, so those of other tests would see this one's limits and commands.
  const servers = {
    postgresUrl: yield* TestCluster.database(inject("postgresUrl")),
    redisUrl: (yield* RedisServer.start({ folder: join(folder, "redis") })).url,
    natsUrl: (yield* NatsServer.start({ folder: join(folder, "nats") })).url
  }
  const cluster = yield* LocalCluster.make({ folder, servers, env })
  const urls = { DATABASE_URL: servers.postgresUrl, REDIS_URL: servers.redisUrl, NATS_URL: servers.natsUrl }
  const rookery = (...args: ReadonlyArray<string>) => Program.run("rookery", args, urls)
  return { cluster, rookery, urls }
})
