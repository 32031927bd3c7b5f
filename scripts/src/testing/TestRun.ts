/** What surrounds a run of tests: its folder, its servers and the bundle, and the search for leftover processes. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import type { ServerError } from "@rookery/cluster/servers/ServerProcess"
import { Effect, type Scope } from "effect"
import { chmod, mkdir, mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { report } from "./Checks.ts"
import { killLeftovers, RUN_VARIABLE } from "./Leftovers.ts"
import { makeFinder, type Needs } from "./Needs.ts"
import { buildPrograms } from "./Programs.ts"
import { runAsBatch } from "./Scheduling.ts"
import * as Servers from "./Servers.ts"

/** Processes that were stopped may need this long to end after the last test. */
const LEFTOVER_GRACE_MS = 2000

/** Other users may enter the folder but not list it, since PostgreSQL's user has a folder inside. */
const makeFolder = async (): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), "rookery-test-"))
  await chmod(folder, 0o711)
  await mkdir(join(folder, "tmp"))
  process.env[RUN_VARIABLE] = basename(folder)
  return folder
}

const removeFolder = async (folder: string): Promise<void> => {
  await killLeftovers(basename(folder), 0)
  await rm(folder, { recursive: true, force: true, maxRetries: 5 })
}

const startServers = Effect.fnUntraced(function*(folder: string, needs: Needs) {
  const started = performance.now()
  const addresses = yield* Servers.start(folder, needs)
  report(`servers: ${Servers.describe(needs)}`, true, started)
  return addresses
})

/** Provides what `tests` need until the scope closes, and returns the environment for vitest. */
export const prepare = Effect.fnUntraced(function*(
  root: string,
  folder: string,
  tests: ReadonlyArray<string>
): Effect.fn.Return<Record<string, string>, ServerError, Scope.Scope> {
  const needsOf = makeFinder(root)
  const starts = (test: string): boolean => needsOf([test]).startsRookery
  // For a single file, the bundle costs more time than it saves.
  const bundle = tests.find(starts) !== tests.findLast(starts)
    ? Effect.promise(async () => ({ ROOKERY_PROGRAM: await buildPrograms(root, join(folder, "package")) }))
    : Effect.succeed({})
  // Uninterruptible, since a build that went on after a failure would write into the removed folder.
  const [addresses, program] = yield* Effect.all(
    [startServers(folder, needsOf(tests)), Effect.uninterruptible(bundle)],
    { concurrency: 2 }
  )
  return { ...program, [Servers.SERVERS_VARIABLE]: JSON.stringify(addresses), TMPDIR: join(folder, "tmp") }
})

/** A long run would fill the checkout's cache of compiled code with files from temporary folders. */
export const ownCompileCache = (folder: string): Record<string, string> => ({
  NODE_COMPILE_CACHE: join(folder, "compiled")
})

/** Kills and names the processes that outlived their tests and the servers. True if there were none. */
export const checkLeftovers = Effect.fnUntraced(function*(folder: string): Effect.fn.Return<boolean> {
  const left = yield* Effect.promise(() => killLeftovers(basename(folder), LEFTOVER_GRACE_MS))
  for (const { command, pid } of left) console.log(`Failed: a process was left behind: ${pid} ${command}`)
  return left.length === 0
})

/** Runs `program` with a folder for all its files. It returns whether the run passed. */
export const runMain = (program: (folder: string) => Effect.Effect<boolean, ServerError>): void => {
  // A closed terminal stops the run like Ctrl-C.
  process.on("SIGHUP", () => process.kill(process.pid, "SIGINT"))
  runAsBatch()
  Effect.acquireUseRelease(Effect.promise(makeFolder), program, (made) => Effect.promise(() => removeFolder(made)))
    .pipe(
      Effect.catchTag("ServerError", ({ message }) =>
        Effect.sync(() => {
          console.error(`\nFailed: servers\n${message}`)
          return false
        })),
      Effect.map((isGood) => process.exitCode = isGood ? 0 : 1),
      NodeRuntime.runMain
    )
}
