/**
 * Runs a real PostgreSQL as a child process on a private loopback port. If this process is root, the server
 * runs as an unprivileged user. So a laptop, the tests and a datacenter all use the same database engine.
 */
import { loadOne } from "@rookery/config/Load"
import * as Logs from "@rookery/observe/Logs"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect, Schedule, type Scope } from "effect"
import { existsSync } from "node:fs"
import { readFile, realpath } from "node:fs/promises"
import { join } from "node:path"
import { chownAdvice, isDenied, makePrivate } from "./Ownership.ts"
import { binariesIn, findPostgres, isReachable, type PostgresBinaries } from "./PostgresBinaries.ts"
import * as PostgresBuild from "./PostgresBuild.ts"
import {
  folderSeenFrom,
  initialise,
  lockFolder,
  NOBODY,
  readPassword,
  recover,
  requireData,
  serverUid,
  USER
} from "./PostgresFolder.ts"
import { awaitReady, onPort } from "./Readiness.ts"
import { ServerError, type ServerProcess, spawn } from "./ServerProcess.ts"
import { supervise, type Supervision } from "./Supervise.ts"

export interface Options {
  /** Folder for the data and the password. It is created if it is missing. Only one Rookery can use it at a time. */
  readonly folder: string
  /** A free port by default. Set it to restart on the same port. */
  readonly port?: number | undefined
  /** User id of the server if this process is root. Default: 65534 ("nobody"). Existing data keeps its owner. */
  readonly uid?: number | undefined
  /** Overrides the server settings below, such as `{ fsync: "off" }` for tests. */
  readonly settings?: Readonly<Record<string, string>>
  /** Folder with `initdb` and `postgres` of a build. It overrides `POSTGRES_PROGRAMS`, if the server's user can reach it. */
  readonly preferredPrograms?: string | undefined
  /** Called when the server's process exists. It needs a moment until it is ready, which the caller can use. */
  readonly onSpawned?: () => void
}

interface StartOptions extends Options {
  /** Fails if the data folder is missing, instead of creating an empty database. Set for restarts. */
  readonly mustExist?: boolean
}

export interface EmbeddedPostgres {
  /** URL with user and password. The database is `postgres`. */
  readonly url: string
  /**
   * The same over a Unix socket, which costs both sides less CPU than loopback TCP. Only for local processes that may
   * enter the folder. Equals `url` if the folder's path is too long for a socket.
   */
  readonly socketUrl: string
  readonly port: number
  readonly build: PostgresBuild.PostgresBuild
  /** Process id of the first run, like `process`. After a restart the server has another one. */
  readonly pid: number
  readonly process: ServerProcess
}

const NAME = "PostgreSQL"
/**
 * How long PostgreSQL may take to start. After a crash it first replays its WAL, which can take minutes on slow disks
 * and starts again if interrupted. So the limit is high, and a message every ten seconds says that it is still
 * starting.
 */
const READY_LIMIT_MS = 1_800_000
const SLOW_MS = 10_000

/**
 * Maximum bytes in the path of a Unix socket. The kernel allows 108 on Linux and 104 on other systems, including the
 * final zero byte.
 */
const SOCKET_PATH_MAX = 103

/**
 * Planning over many partitions needs tens of megabytes for a moment. glibc would raise both thresholds after the first
 * such plan, and each connection would keep that memory. Ordinary statements stay below both values. Other
 * allocators ignore the variables.
 */
const MALLOC = { MALLOC_MMAP_THRESHOLD_: `${2 ** 21}`, MALLOC_TRIM_THRESHOLD_: `${2 ** 22}` }

const SETTINGS: Readonly<Record<string, string>> = {
  listen_addresses: "127.0.0.1",
  max_connections: "200",
  // A restore locks each old and new index of each month.
  max_locks_per_transaction: "256",
  shared_buffers: "128MB",
  // The server ends the transactions of a paused process, so that it does not hold rows locked for ever.
  idle_in_transaction_session_timeout: "10s",
  jit: "off",
  timezone: "UTC",
  log_timezone: "UTC",
  log_min_messages: "warning"
}

/**
 * Starts PostgreSQL until the scope closes, and creates the data folder if needed. With `supervision` it is restarted
 * after a crash.
 */
export const start = (
  options: Options,
  supervision?: Supervision
): Effect.Effect<EmbeddedPostgres, ServerError, Scope.Scope> =>
  Effect.gen(function*() {
    // The lock also covers the pauses between restarts.
    yield* Effect.acquireRelease(attempt(() => lock(options)), (release) => Effect.promise(release))
    if (supervision === undefined) return yield* startOnce(options)
    return yield* supervise<EmbeddedPostgres>(
      NAME,
      (previous) => startOnce(previous === undefined ? options : { ...options, port: previous.port, mustExist: true }),
      supervision
    )
  })

const lock = (options: Options): Promise<() => Promise<void>> =>
  folderOf(options).then(lockFolder).catch((cause: Error) => {
    throw isDenied(cause) ? new Error(`${cause.message}: ${chownAdvice(options.folder)}`, { cause }) : cause
  })

const startOnce = Effect.fnUntraced(function*(options: StartOptions) {
  const folder = yield* attempt(() => folderOf(options))
  const setting = yield* Effect.mapError(loadOne("postgresPrograms"), toServerError)
  const prepared = yield* attempt(() => prepare(folder, options, setting))
  const server = yield* onPort(NAME, options.port, (port) => startOn(prepared, port))
  // Only now, so that a build which cannot open the data is not remembered.
  yield* attempt(() => PostgresBuild.record(folder, prepared.build))
  return server
})

interface Prepared {
  readonly folder: string
  readonly build: PostgresBuild.PostgresBuild
  readonly binaries: PostgresBinaries
  readonly uid: number | undefined
  readonly password: string
  readonly settings: Readonly<Record<string, string>>
  readonly onSpawned: Options["onSpawned"]
}

const folderOf = async ({ folder }: Options): Promise<string> => {
  await makeFolder(folder)
  return realpath(folder)
}

const prepare = async (folder: string, options: StartOptions, setting: string): Promise<Prepared> => {
  const uid = await serverUid(folder, options.uid ?? NOBODY)
  if (options.mustExist === true) await requireData(folder)
  if (existsSync(join(folder, "data"))) await makePrivate(folder, uid)
  await recover(folder)
  const preferred = options.preferredPrograms
  const chosen = preferred !== undefined && (await isReachable(preferred, uid)) ? preferred : setting
  const build = await PostgresBuild.choose(folder, uid, chosen)
  const binaries = build.programs === PostgresBuild.NPM ? await findPostgres(folder, uid) : binariesIn(build.programs)
  if (!existsSync(join(folder, "data"))) {
    await PostgresBuild.record(folder, build)
    await initialise(folder, binaries, uid)
  }
  const password = await readPassword(folder)
  return {
    folder,
    build,
    binaries,
    uid,
    password,
    settings: { ...SETTINGS, ...options.settings },
    onSpawned: options.onSpawned
  }
}

const startOn = (prepared: Prepared, port: number): Effect.Effect<EmbeddedPostgres, ServerError, Scope.Scope> => {
  const url = `postgres://${USER}:${prepared.password}@127.0.0.1:${port}/postgres`
  const socketUrl = bySocket(url, join(prepared.folder, "data"), port)
  return launch(prepared, port).pipe(
    Effect.retry({ while: hasBackendsLeft, schedule: Schedule.spaced("200 millis"), times: 50 }),
    Effect.mapError(explainOtherVersion),
    Effect.map((server) => ({ url, socketUrl, port, build: prepared.build, pid: server.pid, process: server }))
  )
}

/** In libpq's format: a `host` that starts with a slash is the folder of the socket. */
const bySocket = (url: string, folder: string, port: number): string =>
  Buffer.byteLength(`${folder}/.s.PGSQL.${port}`) > SOCKET_PATH_MAX ? url : `${url}?host=${encodeURIComponent(folder)}`

const launch = Effect.fnUntraced(function*(prepared: Prepared, port: number) {
  const data = join(prepared.folder, "data")
  const settings = Object.entries({
    unix_socket_directories: folderSeenFrom(data),
    ...prepared.settings,
    port: `${port}`
  })
  const server = yield* spawn({
    name: NAME,
    file: prepared.binaries.postgres,
    args: ["-D", folderSeenFrom(data), ...settings.flatMap(([name, value]) => ["-c", `${name}=${value}`])],
    cwd: data,
    env: { LC_ALL: "C", ...MALLOC },
    uid: prepared.uid,
    stop: [["SIGINT", 10_000], ["SIGQUIT", 5000]]
  })
  prepared.onSpawned?.()
  yield* Effect.raceFirst(awaitReady(server, () => isReady(data, server), READY_LIMIT_MS), sayThatItIsSlow)
  return server
})

const sayThatItIsSlow = Effect.forever(Effect.delay(
  Effect.annotateLogs(Effect.logWarning(Logs.names.serverSlow), {
    server: NAME,
    why: "it may be replaying its WAL after a crash"
  }),
  SLOW_MS
))

const explainOtherVersion = (error: ServerError): ServerError => {
  const [, version] = /initialized by PostgreSQL version (\d+)/.exec(error.output ?? "") ?? []
  return version === undefined ? error : new ServerError({
    server: NAME,
    reason:
      `the data folder is from version ${version}. Make a backup with the Rookery that wrote it: see "A new major version of Postgres" in docs/operations/postgres.md`
  })
}

/** The backends of a killed server end by themselves after a moment. */
const hasBackendsLeft = (error: ServerError): boolean => /pre-existing shared memory block/.test(error.output ?? "")

/** PostgreSQL writes its state into line 8 of its lock file. */
const isReady = async (data: string, server: ServerProcess): Promise<boolean> => {
  const lines = (await readFile(join(data, "postmaster.pid"), "utf8").catch(() => "")).split("\n")
  return lines[0] === `${server.pid}` && lines[7]?.trim() === "ready"
}

const attempt = <A>(run: () => Promise<A>): Effect.Effect<A, ServerError> =>
  Effect.tryPromise({ try: run, catch: toServerError })

const toServerError = (cause: unknown): ServerError => new ServerError({ server: NAME, reason: describe(cause) })

const describe = (cause: unknown): string => {
  if (!(cause instanceof Error)) return String(cause)
  const output = "stderr" in cause ? String(cause.stderr).trim() : ""
  return output === "" ? cause.message : `${cause.message}\n${output}`
}
