/**
 * Tests `npm run cluster`: it starts servers and members, accepts operator commands, and leaves no
 * processes behind.
 */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Schedule } from "effect"
import { readFile } from "node:fs/promises"
import { join } from "node:path"
import * as Steps from "../docs/Steps.ts"
import * as Terminal from "../docs/Terminal.ts"
import * as Program from "./Program.ts"

interface ClusterFile {
  readonly members: ReadonlyArray<
    { readonly kind: string; readonly number: number; readonly pid: number; readonly url: string }
  >
}

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

const readCluster = (dataDir: string) =>
  Effect.promise(async () => JSON.parse(await readFile(join(dataDir, "cluster.json"), "utf8")) as ClusterFile)

const startCluster = Effect.fnUntraced(function*(dataDir: string, runners: number) {
  const cluster = yield* Program.start("cluster", ["--runners", `${runners}`, "--fronts", "1"], { DATA_DIR: dataDir })
  yield* cluster.says(/The cluster runs\./, 90_000)
  return cluster
})

/** Returns a process id and the ids of all its descendants, as the kernel lists them. */
const processTree = (root: number): Effect.Effect<ReadonlyArray<number>> =>
  Effect.promise(async () => {
    const children = await readFile(`/proc/${root}/task/${root}/children`, "utf8").catch(() => "")
    const trees = children.trim().split(" ").filter((pid) => pid !== "").map((pid) =>
      Effect.runPromise(processTree(Number(pid)))
    )
    return [root, ...(await Promise.all(trees)).flat()]
  })

const awaitGone = (pids: ReadonlyArray<number>) =>
  Effect.suspend(() => pids.some(isAlive) ? Effect.fail(`still there: ${pids.filter(isAlive).join(" ")}`) : Effect.void)
    .pipe(
      Effect.retry({ schedule: Schedule.spaced(50), times: 200 })
    )

describe("the local cluster", () => {
  it.live(
    "serves clients, accepts commands from terminal and CLI, and stops everything on Ctrl-C",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const env = { DATA_DIR: dataDir }
        const cli = (...args: ReadonlyArray<string>) => Program.run("rookery", args, env)
        const cluster = yield* Terminal.start(Steps.cluster, env)
        yield* cluster.says(/The cluster runs\./, 90_000)
        const entry = yield* readCluster(dataDir)
        assert.deepStrictEqual(entry.members.map(({ kind, number }) => `${kind} ${number}`).sort(), [
          "front 1",
          "runner 1",
          "runner 2"
        ])

        const [setupLink] = yield* cluster.says(/http:\S+\/setup\?key=[\w-]+/)
        assert.strictEqual((yield* Effect.promise(() => fetch(setupLink))).status, 200)

        const created = yield* cli(
          "accounts",
          "create",
          "eve",
          "--email",
          "eve@example.org",
          "--password",
          "correct-horse"
        )
        assert.strictEqual(created.code, 0, created.output)
        const token = (yield* cli("accounts", "token", "eve")).stdout.trim()
        const front = entry.members.find(({ kind }) => kind === "front")!
        const posted = yield* Effect.promise(() =>
          fetch(`${front.url}/api/v1/statuses`, {
            method: "POST",
            body: new URLSearchParams({ status: "through the cluster" }),
            headers: { authorization: `Bearer ${token}` }
          })
        )
        assert.strictEqual(posted.status, 200)
        assert.match((yield* cli("author", "eve", "--fanout", "pull")).output, /eve is set to pull/)

        cluster.tell("add runner")
        yield* cluster.says(/\nrunner 3 +pid/)
        const stopped = yield* cli("cluster", "stop-runner", "1")
        assert.strictEqual(stopped.code, 0, stopped.output)
        const status = yield* cli("cluster", "status")
        assert.match(status.output, /runner 2[^]*runner 3/)
        assert.notMatch(status.output, /runner 1/)
        assert.strictEqual((yield* cli("cluster", "stop-runner", "7")).code, 1)
        cluster.tell("frobnicate")
        yield* cluster.says(/not understood: frobnicate/)

        const pids = yield* processTree(cluster.pid)
        assert.isAtLeast(pids.length, 7)
        cluster.kill("SIGINT")
        assert.strictEqual((yield* cluster.ended).code, 0)
        yield* awaitGone(pids)
        assert.strictEqual((yield* cli("cluster", "status")).code, 1)
      })),
    180_000
  )

  it.live(
    "restarts crashed servers and members at the same address, but not those that an operator stopped",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const cluster = yield* startCluster(dataDir, 2)
        const before = yield* readCluster(dataDir)
        cluster.tell("kill runner 2")
        yield* cluster.says(/runner 2 has ended/)
        const runner = before.members.find(({ kind, number }) => kind === "runner" && number === 1)!
        const database = join(dataDir, "cluster", "postgres", "data", "postmaster.pid")
        process.kill(runner.pid, "SIGKILL")
        process.kill(Number.parseInt(yield* Effect.promise(() => readFile(database, "utf8"))), "SIGKILL")
        const isBack = Effect.flatMap(readCluster(dataDir), ({ members }) => {
          const again = members.find(({ kind, number }) => kind === "runner" && number === 1)
          const isDone = again !== undefined && again.pid !== runner.pid && members.length === 2
          return isDone ? Effect.succeed({ again, members }) : Effect.fail("not yet")
        })
        const { again, members } = yield* Effect.retry(isBack, { schedule: Schedule.spaced(200), times: 400 })
        assert.deepStrictEqual({ ...again, pid: 0 }, { ...runner, pid: 0 })
        assert.deepStrictEqual(members.map(({ kind, number }) => `${kind} ${number}`).sort(), ["front 1", "runner 1"])
        const create = Program.run("rookery", [
          "accounts",
          "create",
          "eve",
          "--email",
          "eve@example.org",
          "--password",
          "correct-horse"
        ], { DATA_DIR: dataDir })
        assert.strictEqual((yield* create).code, 0, "the database was restarted too")
      })),
    240_000
  )

  it.live(
    "leaves no process behind when it is killed, not even a paused one",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const cluster = yield* startCluster(dataDir, 1)
        const { members } = yield* readCluster(dataDir)
        const pids = yield* processTree(cluster.pid)
        process.kill(members.find(({ kind }) => kind === "runner")!.pid, "SIGSTOP")
        cluster.kill("SIGKILL")
        yield* cluster.ended
        yield* awaitGone(pids)
      })),
    150_000
  )
})
