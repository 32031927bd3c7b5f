/** Provides servers for the tests. `npm test` has already started them. If vitest runs directly, this starts them. */
import { ensureServers } from "@rookery/cluster/servers/Debian"
import { start, UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Effect, Exit, Scope } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { TestProject } from "vitest/node"
import { SERVERS_VARIABLE, type TestServers } from "./Provided.ts"

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  provideRandomRun(project)
  const started = process.env[SERVERS_VARIABLE]
  if (started !== undefined) {
    provideAll(project, JSON.parse(started))
    return async () => {}
  }
  const scope = await Effect.runPromise(Scope.make())
  const close = () => Effect.runPromise(Scope.close(scope, Exit.void))
  try {
    provideAll(project, await Effect.runPromise(Scope.provide(startServers, scope)))
    return close
  } catch (cause) {
    await close()
    throw cause
  }
}

const provideAll = (project: TestProject, servers: TestServers): void => {
  project.provide("postgresUrl", servers.postgresUrl)
  project.provide("redisUrl", servers.redisUrl)
  project.provide("natsUrl", servers.natsUrl)
}

const ORACLE_SECONDS = 16
const FUZZ_SECONDS = 20

const provideRandomRun = (project: TestProject): void => {
  const seed = wholeNumber("ROOKERY_SEED") ?? Math.floor(Math.random() * 0x1_0000_0000)
  // Print the seed before the first test, since a test that hangs prints nothing.
  console.log(`random tests run with ROOKERY_SEED=${seed}`)
  project.provide("oracleSeed", seed)
  project.provide("oracleSeconds", wholeNumber("ROOKERY_ORACLE_SECONDS") ?? ORACLE_SECONDS)
  project.provide("fuzzSeconds", wholeNumber("ROOKERY_FUZZ_SECONDS") ?? FUZZ_SECONDS)
}

const wholeNumber = (variable: string): number | undefined => {
  const text = process.env[variable]
  if (text === undefined) return undefined
  if (!/^[0-9]{1,10}$/.test(text)) throw new Error(`${variable} is "${text}"; it must be a whole number below 10^10`)
  return Number(text)
}

const temporaryFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-vitest-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

const startServers = Effect.gen(function*() {
  const folder = yield* temporaryFolder
  yield* ensureServers(
    ["redis-server", "nats-server", "haproxy", "chromium", "prometheus"],
    (line) => console.log(line)
  )
  const { nats, postgres, redis } = yield* start(folder, UNSAFE_BUT_FAST)
  return { postgresUrl: postgres.url, redisUrl: redis.url, natsUrl: nats.url }
})
