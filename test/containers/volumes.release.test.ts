/** The embedded database on volumes as container platforms provide them. It needs root. */
import { assert, describe, it } from "@effect/vitest"
import { fetchPackages, libraryFolders } from "@rookery/cluster/servers/Debian"
import { DOWNLOADS } from "@rookery/cluster/servers/Downloads"
import { findPostgres } from "@rookery/cluster/servers/PostgresBinaries"
import { NOBODY } from "@rookery/cluster/servers/PostgresFolder"
import { Effect } from "effect"
import { execSync } from "node:child_process"
import { cpSync, existsSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as Container from "./Container.ts"

const outcomeOf = (container) => Effect.map(container.says(/start \d+\.|refused: .*/, 120_000), ([line]) => line)

const stop = (container) => Effect.andThen(Effect.sync(() => container.tell("stop")), container.ended)

const startAndStop = Effect.fnUntraced(function*(volume, options?) {
  const container = yield* Container.start(volume, options)
  const outcome = yield* outcomeOf(container)
  yield* outcome.startsWith("start") ? stop(container) : container.ended
  return outcome
}, Effect.scoped)

/** The environment in which any user finds the library that the image installs. */
const withNssWrapper = Effect.gen(function*() {
  const containerfile = readFileSync(join(import.meta.dirname, "../../cluster/deploy/Containerfile"), "utf8")
  assert.include(containerfile, " libnss-wrapper ")
  const cache = join(DOWNLOADS, "nss-wrapper")
  if (!existsSync(cache)) yield* Effect.promise(() => fetchPackages(["libnss-wrapper"], cache))
  const copy = yield* Container.volume
  cpSync(cache, copy, { recursive: true, verbatimSymlinks: true })
  return { LD_LIBRARY_PATH: (yield* Effect.promise(() => libraryFolders(copy))).join(":") }
})

const refusal = /^refused: .*another Rookery.*stop it first/

describe.skipIf(!Container.isPossible)("a volume", { timeout: 400_000 }, () => {
  it.live("serves one of two containers that start at once, no later one, and the next one after a kill", () =>
    Effect.gen(function*() {
      const volume = yield* Container.volume
      const both = [yield* Container.start(volume), yield* Container.start(volume)]
      const outcomes = yield* Effect.forEach(both, outcomeOf)
      const winner = outcomes.indexOf("start 1.")
      assert.match(outcomes[1 - winner], refusal, outcomes.join("\n"))
      assert.match(yield* startAndStop(volume), refusal)
      both[winner].kill("SIGKILL")
      yield* both[winner].ended
      assert.strictEqual(yield* startAndStop(volume), "start 2.")
    }))

  it.live("is left to a Postgres without a lock, as that of 0.7 or of a killed Node", () =>
    Effect.gen(function*() {
      const volume = yield* Container.volume
      assert.strictEqual(yield* startAndStop(volume, { env: { POSTGRES_PROGRAMS: "npm" } }), "start 1.")
      const data = join(volume, "postgres", "data")
      const { postgres } = yield* Effect.promise(() => findPostgres(join(volume, "postgres"), NOBODY))
      const args = ["-D", data, "-k", data, "-h", "", "-p", "5433"]
      const other = yield* Program.startCommand(postgres, args, { LC_ALL: "C" }, { cwd: data, uid: NOBODY })
      yield* other.says(/ready to accept/)
      assert.match(yield* startAndStop(volume), refusal)
      assert.strictEqual(Number.parseInt(readFileSync(join(data, "postmaster.pid"), "utf8")), other.pid)
      other.kill("SIGINT")
      yield* other.ended
      assert.strictEqual(yield* startAndStop(volume), "start 2.")
    }))

  it.live("of root works for a user without a name, after the command that the refusal prints", () =>
    Effect.gen(function*() {
      const volume = yield* Container.volume
      const user = [1026, 100]
      const command = `chown -R 1026:100 ${volume}`
      assert.include(yield* startAndStop(volume, { user }), command)
      execSync(command)
      assert.strictEqual(yield* startAndStop(volume, { user, env: yield* withNssWrapper }), "start 1.")
    }))

  it.live("gets a new copy of the programs if a group could write to the old one", () =>
    Effect.gen(function*() {
      const volume = yield* Container.volume
      const options = { user: [NOBODY, 100], env: { POSTGRES_PROGRAMS: "npm" }, withoutLinks: true }
      execSync(`chown ${NOBODY} .`, { cwd: volume })
      assert.strictEqual(yield* startAndStop(volume, options), "start 1.")
      execSync("chmod -R g+w postgres/postgres-*", { cwd: volume })
      assert.strictEqual(yield* startAndStop(volume, options), "start 2.")
    }))

  it.live("works after fsGroup has opened it to a group, and names the command for another user", () =>
    Effect.gen(function*() {
      const volume = yield* Container.volume
      const user = [NOBODY, 100]
      const applyFsGroup = () =>
        execSync("chgrp -hR 100 . && chmod -R g+rwX . && find . -type d -exec chmod g+s {} +", { cwd: volume })
      applyFsGroup()
      assert.strictEqual(yield* startAndStop(volume, { user }), "start 1.")
      applyFsGroup()
      assert.include(yield* startAndStop(volume, { user: [1026, 100] }), `chown -R 1026:100 ${volume}`)
      assert.strictEqual(yield* startAndStop(volume, { user }), "start 2.")
      assert.strictEqual(statSync(join(volume, "postgres", "password")).mode & 0o777, 0o600)
    }))
})
