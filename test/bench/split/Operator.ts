/** Splits a single server as its operator does, with the real command. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as MemberProcess from "@rookery/cluster/local/MemberProcess"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect, Schedule } from "effect"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import { serverSettings } from "../cells/Settings.ts"
import { connect, query } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import type { RunningCell } from "../growth/Layouts.ts"

type Environment = Readonly<Record<string, string>>

const commandMillis = 1_800_000

/** Runs `rookery start` until the scope closes. */
export const start = Effect.fnUntraced(function*(name: string, port: number, env: Environment) {
  const server = yield* MemberProcess.start({
    name,
    program: Program.rookery(),
    args: ["start"],
    env: { ...env, PORT: `${port}`, OPS_PORT: `${yield* findFreePort}` },
    onLine: (line) => void (line.startsWith("{") && console.error(`${name}: ${line}`))
  })
  const url = env["DATABASE_URL"]!
  const database = new URL(url).pathname.slice(1)
  return { database, sql: yield* connect(url), port, frontPorts: [port], processes: [server] } satisfies RunningCell
})

/**
 * `env` has the settings of `whole`, and `copyUrl` is the flag `--database`. Returns both halves, which run. The pool of
 * `whole` must not be used meanwhile.
 */
export const split = Effect.fnUntraced(function*(whole: RunningCell, env: Environment, copyUrl: string) {
  yield* requireServer("nats-server")
  const port = yield* findFreePort
  const args = ["datacenters", "split", "b", "--database", copyUrl, "--port", `${port}`]
  // The command waits until all others have left the database.
  const idle = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'rookery bench'"
  yield* query(env["DATABASE_URL"]!, `${idle} AND datname = current_database() AND pid <> pg_backend_pid()`)
  const command = yield* Program.start("rookery", args, { ...env, PORT: `${whole.port}` })
  yield* command.says(/Stop all processes/, commandMillis)
  yield* say("stopping the server")
  yield* whole.processes[0]!.stop
  const { code, output } = yield* command.ended
  if (code !== 0) return yield* Effect.fail(new Error(output))
  yield* say(output)
  const ofNew = { ...serverSettings, DATA_DIR: join(env["DATA_DIR"]!, "site", "b"), DATABASE_URL: copyUrl }
  return yield* Effect.all([start("a", whole.port, env), start("b", port, ofNew)], { concurrency: 2 })
})

export const awaitSweeps = (halves: ReadonlyArray<RunningCell>) =>
  Effect.forEach(halves, ({ sql }) =>
    Effect.repeat(sql`SELECT FROM split_sweep`, {
      until: (rows) => rows.length === 0,
      schedule: Schedule.spaced(1_000)
    }))
