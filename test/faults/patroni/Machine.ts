/** One database machine: a member of etcd, Patroni, and the PostgreSQL that Patroni starts. */
import { isPostgresOf, startTime } from "@rookery/cluster/servers/ProcessIdentity"
import { type ServerProcess, spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect, Scope } from "effect"
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { parseEnv } from "node:util"
import { until } from "../../postgres/PostgresGroup.ts"
import { addresses, type Example, type Name } from "./Example.ts"
import { type Programs, uid } from "./Programs.ts"

export type Machine = Effect.Success<ReturnType<typeof make>>

/** Returns `fallback` if the process or its file has gone meanwhile. */
const unlessGone = <A>(fallback: A, action: () => A): A => {
  try {
    return action()
  } catch (cause) {
    if (cause instanceof Error && "code" in cause && (cause.code === "ENOENT" || cause.code === "ESRCH")) {
      return fallback
    }
    throw cause
  }
}

const signal = (pids: ReadonlyArray<number>, name: NodeJS.Signals): void => {
  for (const pid of pids) unlessGone(false, () => process.kill(pid, name))
}

const childrenOf = (parents: ReadonlyArray<number>): ReadonlyArray<number> =>
  readdirSync("/proc").map(Number).filter(Number.isInteger).filter((pid) => {
    const status = unlessGone("", () => readFileSync(`/proc/${pid}/status`, "utf8"))
    return parents.includes(Number(/^PPid:\s(\d+)/m.exec(status)?.[1]))
  })

/** Stops processes and their descendants, parents first so that none can start another. Returns them all. */
const freezeAll = (pids: ReadonlyArray<number>): ReadonlyArray<number> => {
  if (pids.length === 0) return []
  signal(pids, "SIGSTOP")
  return [...pids, ...freezeAll(childrenOf(pids))]
}

const ended = (pids: ReadonlyArray<number>) =>
  until(Effect.sync(() => pids.every((pid) => startTime(pid) === undefined)))

/** Starts the machine. All its processes end with the scope. */
export const make = Effect.fnUntraced(function*(name: Name, example: Example, programs: Programs) {
  const folder = join(example.folder, name)
  const data = join(folder, "postgres")
  mkdirSync(folder)
  if (uid !== undefined) chownSync(folder, uid, uid)
  const configFile = join(folder, "patroni.yml")
  writeFileSync(configFile, example.fill("patroni.yml", name))

  /** Patroni detaches PostgreSQL, so it is no descendant of ours. */
  const postmaster = (): ReadonlyArray<number> => {
    const pid = Number.parseInt(unlessGone("", () => readFileSync(join(data, "postmaster.pid"), "utf8")))
    return pid > 1 && isPostgresOf(pid, data) ? [pid] : []
  }
  let servers: ReadonlyArray<ServerProcess> = []
  let frozen: ReadonlyArray<number> = []
  const thaw = Effect.sync(() => {
    signal(frozen, "SIGCONT")
    frozen = []
  })
  // Runs after Patroni has ended. SIGQUIT lets PostgreSQL free its shared memory.
  yield* Effect.addFinalizer(() =>
    Effect.suspend(() => {
      const pids = postmaster()
      signal(pids, "SIGQUIT")
      return Effect.andThen(thaw, ended(pids))
    })
  )

  const scope = yield* Effect.scope
  // If this process is killed, Patroni gets the SIGTERM and stops PostgreSQL. Otherwise we do not wait for that.
  const common = { cwd: folder, uid, stop: [["SIGTERM", 0]] } as const
  const boot = Effect.all([
    spawn({
      ...common,
      name: `etcd of ${name}`,
      file: programs.etcd.file,
      args: [],
      env: parseEnv(example.fill("etcd.conf", name)) as Record<string, string>
    }),
    spawn({
      ...common,
      name: `Patroni of ${name}`,
      file: programs.patroni.file,
      args: ["patroni.yml"],
      env: { ...programs.patroni.env, HOME: folder, PATRONI_LOG_DIR: folder }
    })
  ]).pipe(Scope.provide(scope), Effect.map((started) => void (servers = started)))
  yield* boot

  const freeze = Effect.sync(() => void (frozen = freezeAll([...postmaster(), ...servers.map(({ pid }) => pid)])))
  const log = join(folder, "patroni.log")
  return {
    name,
    address: addresses[name],
    configFile,
    data,
    /** Its ports stay open, but nothing answers. */
    freeze,
    /** Ends all its processes at the same moment. Its ports then refuse connections. */
    kill: Effect.flatMap(freeze, () => {
      const pids = frozen
      frozen = []
      signal(pids, "SIGKILL")
      return ended(pids)
    }),
    /** Starts it again after `kill`. */
    boot,
    /** Patroni's log, and the last output of etcd and PostgreSQL. */
    logs: (): string =>
      [
        `--- ${name}\n${existsSync(log) ? readFileSync(log, "utf8") : ""}`,
        ...servers.map((server) => `--- ${server.name}\n${server.output()}`)
      ].join("\n")
  }
})
