/** Starts the one-process program on a data folder, so that it runs its own Postgres with the product's settings. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { readPassword, USER } from "@rookery/cluster/servers/PostgresFolder"
import { Effect } from "effect"
import { readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { operationsAt } from "../clients/Phases.ts"
import { query } from "../clients/Query.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as ChildServer from "../harness/ChildServer.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Probing from "../memory/Probing.ts"
import { launch } from "../neighbours/Server.ts"
import { homeQueries, type HomeQuery } from "./bare/HomeQueries.ts"
import { indexes } from "./bare/Routes.ts"
import * as Statements from "./Statements.ts"

/** Reads a file of a process. Empty if the process has ended. */
const readProc = (pid: number | string, name: string): string => {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "utf8")
  } catch {
    return ""
  }
}

/** Proportional set size, in which processes divide the pages that they share. */
const megabytesOf = (pid: number | string): number => {
  const line = readProc(pid, "smaps_rollup").split("\n").find((one) => one.startsWith("Pss:"))
  return Number.parseInt(line?.slice(4) ?? "0") * 1_024 / 1e6
}

const withChildren = (pid: number): ReadonlyArray<number> => [
  pid,
  ...readProc(pid, `task/${pid}/children`).split(" ").filter((one) => one !== "").map(Number)
]

const usageOf = (pid: number, postgresPid: number) => ({
  postgresPids: () => withChildren(postgresPid),
  cpu: processCpu([{ name: "server", pid, isWithoutChildren: true }, { name: "postgres", pid: postgresPid }]),
  megabytes: () => {
    const postgres = withChildren(postgresPid).reduce((sum, one) => sum + megabytesOf(one), 0)
    return { server: megabytesOf(pid), postgres }
  }
})

export interface Statement {
  readonly calls: number
  readonly millis: number
  readonly blocks: number
  readonly blocksRead: number
  readonly query: string
}

const slowestStatements = `
  SELECT calls::float8, total_exec_time + total_plan_time AS millis, (shared_blks_hit + shared_blks_read)::float8 AS blocks,
    shared_blks_read::float8 AS "blocksRead", query FROM pg_stat_statements ORDER BY 2 DESC LIMIT 60`

export const usualSettings = {
  RATE_LIMITS: "off",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  // Otherwise the server would make up for the last night at once.
  GRAPH_RUN_AT: "off",
  // A real server has archived its old months long ago, and does not begin with all of them at once.
  ARCHIVE_AFTER_DAYS: "0",
  // A checkout would build it during the start. A release has it built.
  WEB_APP: "false"
}

/** For measuring costs: trends run only at the start, and no load is shed. */
export const steadySettings = { TRENDS_MILLIS: "600000", REQUEST_WAIT_MILLIS_MAX: "0" }

export const start = Effect.fnUntraced(function*(
  folder: string,
  checkout: string | undefined,
  options: BenchOptions,
  settings: Readonly<Record<string, string>> = {},
  countsStatements = options.isProfiled
) {
  const [port, opsPort, probeFolder] = [yield* findFreePort, yield* findFreePort, yield* temporaryFolder]
  const data = join(folder, "postgres/data")
  rmSync(join(folder, "snapshots.bin"), { force: true })
  Statements.configure(folder, countsStatements)
  const begun = performance.now()
  const { pid } = yield* launch({ dataDir: folder, port }, options, {
    OPS_PORT: `${opsPort}`,
    ...usualSettings,
    ...settings,
    ...options.isProfiled ? Probing.environment(probeFolder, settings["NODE_OPTIONS"]) : {}
  }, checkout)
  const home = Effect.promise(async () => {
    const headers = { authorization: `Bearer ${tokenOf(0)}` }
    const answer = await fetch(`http://127.0.0.1:${port}/api/v1/timelines/home`, { headers })
    await answer.arrayBuffer()
    return answer.ok
  })
  yield* Metrics.until("the first home timeline", 120, 50, home)
  const startSeconds = (performance.now() - begun) / 1_000

  const [postgresPid, , , postgresPort] = readFileSync(join(data, "postmaster.pid"), "utf8").split("\n")
  const password = yield* Effect.promise(() => readPassword(join(folder, "postgres")))
  const postgresUrl = `postgres://${USER}:${password}@127.0.0.1:${postgresPort}/postgres`
  const statisticsUrl = yield* Statements.install(postgresUrl)
  const statistics = <A extends object>(text: string) => query<A>(statisticsUrl, text)

  /** Writes the statements since the last call, those that took longest first. */
  const writeStatements = Effect.fnUntraced(function*(name: string) {
    const statements = yield* statistics<Statement>(slowestStatements)
    writeFileSync(join(options.out, `${name}-${pid}.statements.json`), JSON.stringify(statements, undefined, 2))
    yield* statistics("SELECT 1 FROM pg_stat_statements_reset()")
  })
  return {
    port,
    operations: operationsAt(opsPort),
    metrics: Metrics.read(`http://127.0.0.1:${opsPort}`),
    startSeconds,
    postgresUrl,
    /** The database that has `pg_stat_statements`. */
    statisticsUrl,
    ...usageOf(pid, Number(postgresPid)),
    /** With `--profile`, writes a CPU profile and the statements. */
    profiled: <A, E, R>(name: string, effect: Effect.Effect<A, E, R>): Effect.Effect<A, unknown, R> =>
      options.isProfiled
        ? Effect.tap(Probing.profiled([pid], probeFolder, name, options.out, effect), writeStatements(name))
        : effect
  }
})

export type Server = Effect.Success<ReturnType<typeof start>>

/** Starts the bare server instead, with the same settings of Postgres. Its indexes last until the scope closes. */
export const startBare = Effect.fnUntraced(
  function*(
    folder: string,
    home: HomeQuery = homeQueries.lookups,
    countsStatements: boolean = false,
    env: Readonly<Record<string, string>> = {}
  ) {
    const data = join(folder, "postgres/data")
    Statements.configure(folder, countsStatements)
    const { socketUrl } = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres") })
    for (const [name, definition] of Object.entries({ ...indexes, ...home.indexes })) {
      yield* Effect.acquireRelease(
        query(socketUrl, `CREATE INDEX IF NOT EXISTS ${name} ON ${definition}`),
        () => Effect.orDie(query(socketUrl, `DROP INDEX ${name}`))
      )
    }
    yield* query(socketUrl, "CHECKPOINT")
    const begun = performance.now()
    const { pid, port } = yield* ChildServer.start(
      "the bare server",
      { url: socketUrl, homeQuery: home.text },
      env,
      join(import.meta.dirname, "bare/main.ts")
    )
    const server: Server = {
      port,
      operations: Effect.succeed(new Map()),
      metrics: Effect.succeed(new Map()),
      startSeconds: (performance.now() - begun) / 1_000,
      postgresUrl: socketUrl,
      statisticsUrl: yield* Statements.install(socketUrl),
      ...usageOf(pid, Number.parseInt(readFileSync(join(data, "postmaster.pid"), "utf8"))),
      profiled: (_, effect) => effect
    }
    return server
  }
)
