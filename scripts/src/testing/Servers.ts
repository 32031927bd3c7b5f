/** Starts the servers that tests share. */
import * as CondaForge from "@rookery/cluster/servers/CondaForge"
import * as Debian from "@rookery/cluster/servers/Debian"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import type { ServerError } from "@rookery/cluster/servers/ServerProcess"
import { Effect, type Scope } from "effect"
import { join } from "node:path"
import { type Needs, SHARED_SERVERS, type SharedServer } from "./Needs.ts"

/** Environment variable in which vitest gets the addresses of servers that already run, as JSON. */
export const SERVERS_VARIABLE = "ROOKERY_TEST_SERVERS"

export type Addresses = Partial<Record<SharedServer, string>>

interface Server {
  readonly name: string
  readonly program?: Debian.ServerName
  readonly start: (
    folder: string,
    postgresPrograms?: string
  ) => Effect.Effect<{ readonly url: string }, ServerError, Scope.Scope>
}

const POSTGRES_SETTINGS = {
  ...UNSAFE_BUT_FAST,
  // Databases that wait for their next test keep their connections.
  max_connections: "400",
  // New statistics would change the plans in a reused database, at a random moment of some test.
  autovacuum: "off"
}

/**
 * conda-forge's PostgreSQL needs less CPU time than npm's copy, which is compiled for size. Tests that start a server
 * of their own use npm's.
 */
const fasterPostgres = async (): Promise<string | undefined> => {
  if (!CondaForge.isAvailable(CondaForge.POSTGRES)) return undefined
  return CondaForge.ensure(CondaForge.POSTGRES, console.log).catch((cause: unknown) => {
    console.error(`npm's copy of PostgreSQL is used, since conda-forge's could not be fetched: ${String(cause)}`)
    return undefined
  })
}

const SERVERS: Readonly<Record<SharedServer, Server>> = {
  postgresUrl: {
    name: "PostgreSQL",
    start: (folder, preferredPrograms) =>
      EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: POSTGRES_SETTINGS, preferredPrograms })
  },
  redisUrl: {
    name: "Redis",
    program: "redis-server",
    start: (folder) => RedisServer.start({ folder: join(folder, "redis") })
  },
  natsUrl: {
    name: "NATS",
    program: "nats-server",
    start: (folder) => NatsServer.start({ folder: join(folder, "nats") })
  }
}

const sharedOf = ({ servers }: Needs): Array<SharedServer> => SHARED_SERVERS.filter((key) => servers.has(key))

/** Names the servers for people. */
export const describe = (needs: Needs): string => sharedOf(needs).map((key) => SERVERS[key].name).join(", ") || "none"

/** Fetches the programs that are missing, and runs the shared servers in `folder` until the scope closes. */
export const start = (folder: string, needs: Needs): Effect.Effect<Addresses, ServerError, Scope.Scope> =>
  Effect.gen(function*() {
    const shared = sharedOf(needs)
    const programs = new Set([...shared.flatMap((key) => SERVERS[key].program ?? []), ...needs.programs])
    const [postgresPrograms] = yield* Effect.all([
      // Uninterruptible, since the download would outlive a run that fails meanwhile.
      Effect.uninterruptible(
        Effect.promise(async () => needs.servers.has("postgresUrl") ? fasterPostgres() : undefined)
      ),
      Debian.ensureServers([...programs], (line) => console.log(line))
    ], { concurrency: 2 })
    const started = yield* Effect.forEach(shared, (key) => SERVERS[key].start(folder, postgresPrograms), {
      concurrency: "unbounded"
    })
    return Object.fromEntries(shared.map((key, index) => [key, started[index]!.url]))
  })
