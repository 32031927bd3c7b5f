/** `@rookery/client/testing`: a throwaway server for an app's tests. It needs Node, and Rookery's own package. */
/// <reference types="node" />
import { execFile, spawn } from "node:child_process"
import { mkdtemp } from "node:fs/promises"
import { createRequire } from "node:module"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { promisify } from "node:util"
import { type Client, createClient } from "./Main.ts"
import { type AppClient, createAppClient, signToken, type TokenOptions } from "./Server.ts"

export interface TestServerOptions {
  /** The file of the command `rookery`. Default: that of the package `rookery`, as found from the current folder. */
  program?: string
  /** Rookery's settings, such as `{ RATE_LIMITS: "post=5/60" }`. The server takes none from the environment. */
  settings?: Readonly<Record<string, string>>
  /** The time limit of the start, and of each command. Default: 2 minutes. */
  timeoutMillis?: number
}

export interface TestServer {
  readonly url: string
  /** The keys of the server's one app, whose name is `Test`. They have the scopes `read` and `write`. */
  readonly serverKey: string
  readonly signingKey: TokenOptions["signingKey"]
  readonly app: AppClient
  /** Returns a client with signed tokens, as a browser has one. Its first request creates the user's account. */
  readonly clientFor: (user: string | number, names?: Pick<TokenOptions, "username" | "displayName">) => Client
  /** Runs `rookery` with these arguments for this server, and returns its output. */
  readonly run: (...args: ReadonlyArray<string>) => Promise<string>
  /** Stops the server, and deletes its data. */
  readonly stop: () => Promise<void>
}

/** Only these variables reach the server. With a developer's `DATABASE_URL`, tests would write to a real database. */
const inherited = ["PATH", "HOME", "TMPDIR", "LANG", "XDG_CACHE_HOME", "ROOKERY_NODE", "POSTGRES_PROGRAMS"]

const defaults = {
  PORT: "0",
  OPS_PORT: "0",
  BACKEND_ONLY: "true",
  BACKUP_LOCAL: "false",
  LINK_PREVIEWS: "false",
  RATE_LIMITS: "off",
  // A busy CI machine would look like an overloaded server.
  REQUEST_WAIT_MILLIS_MAX: "0",
  WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1"
}

/** Runs the server until its own input closes. That also happens if the test's process is killed. */
const supervisor = `
const [folder, ...args] = process.argv.slice(1)
const server = require("node:child_process").spawn(process.execPath, args, { stdio: ["ignore", 1, 2] })
let isStopping = false
const stop = () => isStopping ||= server.kill()
process.stdin.on("close", stop).resume()
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, stop)
server.on("exit", () => {
  require("node:fs").rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
  process.exit()
})`

/** Characters of the server's output that an error shows. */
const outputMax = 8_000

const findProgram = (): string => {
  try {
    return createRequire(resolve("package.json")).resolve("rookery/scripts/rookery.mjs")
  } catch (cause) {
    throw new Error(`Install Rookery's package in ${process.cwd()}, or set the option "program"`, { cause })
  }
}

/** Starts a server with an empty database on a free port, and adds an app with its keys. */
export const startTestServer = async (options: TestServerOptions = {}): Promise<TestServer> => {
  const { program = findProgram(), settings = {}, timeoutMillis = 120_000 } = options
  for (const name of ["DATA_DIR", "DATABASE_URL"]) {
    if (name in settings) throw new TypeError(`A test server has a database of its own, so it takes no ${name}`)
  }
  const folder = await mkdtemp(join(tmpdir(), "rookery-test-"))
  const own = Object.fromEntries(inherited.map((name) => [name, process.env[name]]))
  const env = { ...own, ...defaults, ...settings, DATA_DIR: folder }
  const child = spawn(process.execPath, ["--eval", supervisor, folder, resolve(program), "start"], { env })
  const ended = new Promise<void>((done) => child.once("exit", () => done()).once("error", () => done()))

  const stop = (): Promise<void> => {
    child.stdin.destroy()
    return ended
  }

  const run: TestServer["run"] = async (...args) =>
    (await promisify(execFile)(process.execPath, [resolve(program), ...args], { env, timeout: timeoutMillis })).stdout

  let timer: ReturnType<typeof setTimeout> | undefined
  const started = new Promise<string>((succeed, fail) => {
    let output = ""
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        const url = / is running at (\S+)\n/.exec(output + text)?.[1]
        output = (output + text).slice(-outputMax)
        if (url !== undefined) succeed(url)
      })
    }
    const failWith = (reason: unknown): void => fail(new Error(`Rookery did not start: ${String(reason)}\n${output}`))
    timer = setTimeout(failWith, timeoutMillis, `${timeoutMillis} ms have passed`)
    child.once("error", failWith).once("close", () => failWith("it has ended"))
  })

  try {
    const url = await started.finally(() => clearTimeout(timer))
    await run("apps", "add", "Test")
    const createKey = async (kind: string): Promise<TestServer["signingKey"]> =>
      JSON.parse(await run("apps", "keys", "create", "Test", "--kind", kind, "--json"))
    const [{ secret: serverKey }, signingKey] = await Promise.all([createKey("server"), createKey("signing")])
    const audience = settings["PUBLIC_URL"] ?? url
    const clientFor: TestServer["clientFor"] = (user, names) =>
      createClient({ url, token: () => signToken({ ...names, url: audience, signingKey, user }) })
    return { url, serverKey, signingKey, app: createAppClient({ url, serverKey }), clientFor, run, stop }
  } catch (error) {
    await stop()
    throw error
  }
}
