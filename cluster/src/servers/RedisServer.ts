/** A private Redis server on loopback. Rookery can rebuild everything in it, so it writes nothing to disk. */
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect, type Scope } from "effect"
import { join } from "node:path"
import { type Program, requireServer } from "./Debian.ts"
import { writeWhole } from "./PostgresFolder.ts"
import { answers, awaitReady, onPort } from "./Readiness.ts"
import { ServerError, type ServerProcess, spawn } from "./ServerProcess.ts"
import { supervise, type Supervision } from "./Supervise.ts"

export interface Options {
  /** Working folder of the server. It is created if it is missing. */
  readonly folder: string
  /** A free port by default. Set it to restart on the same port. */
  readonly port?: number | undefined
  /** The server's binary. By default it is searched on this machine. */
  readonly program?: Program | undefined
  /** From `Password.random`. Without it, every user of the machine can use the server. */
  readonly password?: string
  /** Additional arguments, such as `--maxmemory`. */
  readonly args?: ReadonlyArray<string>
}

export interface RedisServer {
  /** With the password. */
  readonly url: string
  readonly port: number
  /** Process id of the first run, like `process`. After a restart the server has another one. */
  readonly pid: number
  readonly process: ServerProcess
}

const READY_LIMIT_MS = 15_000
/** The password is in a file, since all users can read a command line. */
const CONFIG = "redis.conf"

/** Starts a Redis server until the scope closes. With `supervision` it is restarted after a crash. */
export const start = (
  options: Options,
  supervision?: Supervision
): Effect.Effect<RedisServer, ServerError, Scope.Scope> =>
  supervision === undefined
    ? startOnce(options)
    : supervise(
      "Redis",
      (previous) => startOnce(previous === undefined ? options : { ...options, port: previous.port }),
      supervision
    )

const startOnce = (options: Options) => onPort("Redis", options.port, (port) => startOn(options, port))

const startOn = Effect.fnUntraced(function*(options: Options, port: number) {
  const program = options.program ?? (yield* requireServer("redis-server"))
  yield* Effect.tryPromise({
    try: () => prepare(options),
    catch: (cause) => new ServerError({ server: "Redis", reason: String(cause) })
  })
  const server = yield* spawn({
    name: "Redis",
    file: program.file,
    args: [
      CONFIG,
      "--port",
      `${port}`,
      "--bind",
      "127.0.0.1",
      "--dir",
      ".",
      "--save",
      "",
      "--appendonly",
      "no",
      ...(options.args ?? [])
    ],
    cwd: options.folder,
    env: program.env,
    stop: [["SIGTERM", 5000]]
  })
  const [login, answer] = options.password === undefined ? ["", "+PONG"] : [`:${options.password}@`, "-NOAUTH"]
  yield* awaitReady(server, () => answers(port, "PING\r\n", answer), READY_LIMIT_MS)
  return { url: `redis://${login}127.0.0.1:${port}`, port, pid: server.pid, process: server }
})

const prepare = async ({ folder, password }: Options): Promise<void> => {
  await makeFolder(folder)
  await writeWhole(join(folder, CONFIG), password === undefined ? "" : `requirepass ${password}\n`)
}
