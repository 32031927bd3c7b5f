/** Folders that take seconds to make, and that a run of `npm test` therefore makes only once. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { RUN_VARIABLE } from "@rookery/scripts/testing/Leftovers"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { Effect, Redacted, type Scope } from "effect"
import { execFile } from "node:child_process"
import { existsSync } from "node:fs"
import { mkdir, rename } from "node:fs/promises"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { promisify } from "node:util"
import * as Program from "./Program.ts"

/** `npm test` gives each run its own folder for temporary files, and removes it. */
const isInRun = process.env[RUN_VARIABLE] !== undefined

/** Returns a folder that `fill` has filled, in this test file or in an earlier one. Do not change it. */
export const sharedFolder = <E>(
  name: string,
  fill: (folder: string) => Effect.Effect<unknown, E>
): Effect.Effect<string, E, Scope.Scope> =>
  Effect.gen(function*() {
    const shared = join(tmpdir(), name)
    if (isInRun && existsSync(shared)) return shared
    const draft = yield* Effect.tap(Program.folder, fill)
    if (!isInRun) return draft
    yield* Effect.promise(() =>
      rename(draft, shared).catch((cause) => {
        // Otherwise another worker was faster.
        if (!existsSync(shared)) throw cause
      })
    )
    return shared
  })

const migrated = sharedFolder("migrated-postgres", (folder) =>
  Effect.scoped(Effect.gen(function*() {
    const { url } = yield* EmbeddedPostgres.start({ folder, settings: UNSAFE_BUT_FAST })
    yield* Effect.provide(migrate, Client.operatorLayer({ url: Redacted.make(url), applicationName: "template" }))
  })))

/**
 * Puts a migrated database where an embedded PostgreSQL will start, unless one is there. That takes a tenth of the time
 * of creating it. Benchmarks and soaks create their own.
 */
export const preparePostgres = (folder: string): Effect.Effect<void> =>
  Effect.scoped(Effect.gen(function*() {
    if (!isInRun || existsSync(folder)) return
    const template = yield* Effect.orDie(migrated)
    yield* Effect.promise(async () => {
      await mkdir(dirname(folder), { recursive: true })
      // Node's own copy would not keep the owner.
      await promisify(execFile)("cp", ["-Rp", template, folder])
    })
  }))
