/** A private NATS server on loopback. JetStream stores its data in a folder. */
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect, type Scope } from "effect"
import { join } from "node:path"
import { type Program, requireServer } from "./Debian.ts"
import { writeWhole } from "./PostgresFolder.ts"
import { answers, awaitReady, onPort } from "./Readiness.ts"
import { ServerError, type ServerProcess, spawn } from "./ServerProcess.ts"
import { supervise, type Supervision } from "./Supervise.ts"

export interface Options {
  /** Folder of JetStream's data. It is created if it is missing. */
  readonly folder: string
  /** A free port by default. Set it to restart on the same port. */
  readonly port?: number | undefined
  /** The server's binary. By default it is searched on this machine. */
  readonly program?: Program | undefined
  /** From `Password.random`. Without it or a login in `configuration`, every user of the machine can use the server. */
  readonly password?: string
  /** Additional arguments. */
  readonly args?: ReadonlyArray<string>
  /** Text of a configuration file, which must turn JetStream on and store its data in `.`. It may contain passwords. */
  readonly configuration?: string
}

export interface NatsServer {
  /** With the login of `password`. */
  readonly url: string
  readonly port: number
  /** Process id of the first run, like `process`. After a restart the server has another one. */
  readonly pid: number
  readonly process: ServerProcess
}

const READY_LIMIT_MS = 15_000

/** Starts a NATS server until the scope closes. With `supervision` it is restarted after a crash. */
export const start = (
  options: Options,
  supervision?: Supervision
): Effect.Effect<NatsServer, ServerError, Scope.Scope> =>
  supervision === undefined
    ? startOnce(options)
    : supervise(
      "NATS",
      (previous) => startOnce(previous === undefined ? options : { ...options, port: previous.port }),
      supervision
    )

const startOnce = (options: Options) => onPort("NATS", options.port, (port) => startOn(options, port))

const startOn = Effect.fnUntraced(function*(options: Options, port: number) {
  const program = options.program ?? (yield* requireServer("nats-server"))
  yield* Effect.tryPromise({
    try: () => prepare(options),
    catch: (cause) => new ServerError({ server: "NATS", reason: String(cause) })
  })
  const server = yield* spawn({
    name: "NATS",
    file: program.file,
    args: ["--addr", "127.0.0.1", "--port", `${port}`, "--config", CONFIG, ...(options.args ?? [])],
    cwd: options.folder,
    env: program.env,
    stop: [["SIGTERM", 10_000]]
  })
  // The server sends a greeting on connect. The greeting mentions JetStream only once it is ready.
  yield* awaitReady(server, () => answers(port, "", '"jetstream":true'), READY_LIMIT_MS)
  const login = options.password === undefined ? "" : `${USER}:${options.password}@`
  return { url: `nats://${login}127.0.0.1:${port}`, port, pid: server.pid, process: server }
})

/** The password is in a file, since all users can read a command line. */
const CONFIG = "nats.conf"
const USER = "rookery"

const prepare = async (
  { configuration = 'jetstream { store_dir: "." }', folder, password }: Options
): Promise<void> => {
  await makeFolder(folder)
  const login = password === undefined ? "" : `\nauthorization { user: "${USER}", password: "${password}" }\n`
  await writeWhole(join(folder, CONFIG), configuration + login)
}
