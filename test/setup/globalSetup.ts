/** Provides servers for the tests. `npm test` has already started them. If vitest runs directly, this starts them. */
import { findTests, makeFinder, SHARED_SERVERS } from "@rookery/scripts/testing/Needs"
import * as Seeds from "@rookery/scripts/testing/Seeds"
import * as Servers from "@rookery/scripts/testing/Servers"
import * as OutsideData from "@rookery/testkit/OutsideData"
import { Effect, Exit, Scope } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { TestProject } from "vitest/node"
import type { TestServers } from "./Provided.ts"

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  provideRandomRun(project)
  // Workers, and all programs that they start, inherit it. So no link in a test's post is ever requested.
  process.env["LINK_PREVIEWS"] = "false"
  // The servers of tests keep nothing.
  process.env["BACKUP_LOCAL"] = "false"
  // Most tests sign up on a server without an owner.
  process.env["REGISTRATIONS_OPEN"] = "true"
  // Otherwise the servers that tests start would depend on what the machine has installed.
  process.env["POSTGRES_PROGRAMS"] ??= "npm"
  for (const path of OutsideData.missing()) console.log(`SKIPPED: all checks that read ${path}, which is missing`)
  const started = process.env[Servers.SERVERS_VARIABLE]
  if (started !== undefined) {
    provideAll(project, JSON.parse(started))
    return async () => {}
  }
  const scope = await Effect.runPromise(Scope.make())
  const close = () => Effect.runPromise(Scope.close(scope, Exit.void))
  try {
    provideAll(project, await Effect.runPromise(Scope.provide(startServers(project), scope)))
    return close
  } catch (cause) {
    await close()
    throw cause
  }
}

const provideAll = (project: TestProject, addresses: Partial<TestServers>): void => {
  for (const key of SHARED_SERVERS) if (addresses[key] !== undefined) project.provide(key, addresses[key])
}

const provideRandomRun = (project: TestProject): void => {
  const seed = Seeds.current()
  // Print the seed before the first test, since a test that hangs prints nothing.
  console.log(`random tests run with ROOKERY_SEED=${seed}`)
  project.provide("oracleSeed", seed)
  project.provide("oracleSeconds", wholeNumber("ROOKERY_ORACLE_SECONDS") ?? 0)
  project.provide("fuzzSeconds", wholeNumber("ROOKERY_FUZZ_SECONDS") ?? 0)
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

/** In the watch mode, any test may run later. */
const startServers = ({ vitest }: TestProject) => {
  const { root, watch } = vitest.config
  const needs = makeFinder(root)(findTests(root, watch ? [] : vitest.state.getPaths()))
  return Effect.flatMap(temporaryFolder, (folder) => Servers.start(folder, needs))
}
