/** Measures the time from a command to its result: the package and a checkout in turns, each with and without npm. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { Effect } from "effect"
import { execFile, spawn } from "node:child_process"
import { once } from "node:events"
import { chmod } from "node:fs/promises"
import { join, resolve } from "node:path"
import { setTimeout as delay } from "node:timers/promises"
import { promisify } from "node:util"
import { checkout as ownCheckout, install, pack, plainPath } from "../../package/Install.ts"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import { type Sample, startReport } from "./Report.ts"

type Command = readonly [string, ...ReadonlyArray<string>]

/** One way to run Rookery, with data of its own. */
interface Way {
  readonly name: string
  readonly start: Command
  readonly rookery: Command
  readonly options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv }
}

const ROUNDS = 9
const POLL_MS = 10
const LIMIT_MS = 180_000
/** Commands that only read. They run beside the server. */
const READS = ["--version", "config", "status", "accounts list"]

const run = async ({ options, rookery: [file, ...first] }: Way, args: string): Promise<string> =>
  (await promisify(execFile)(file, [...first, ...args.split(" ")], { ...options, timeout: LIMIT_MS })).stdout

const timed = async (action: () => Promise<unknown>): Promise<number> => {
  const started = performance.now()
  await action()
  return performance.now() - started
}

/**
 * Starts a server, asks for home until it answers, runs `meanwhile`, and stops the server. Returns the milliseconds
 * until the answer.
 */
const serve = async (
  way: Way,
  token: string,
  signal: AbortSignal,
  meanwhile: (url: string) => Promise<void>
): Promise<number> => {
  const url = `http://127.0.0.1:${way.options.env["PORT"]}`
  const [file, ...args] = way.start
  const started = performance.now()
  const child = spawn(file, args, { ...way.options, stdio: ["ignore", "pipe", "inherit"] })
  child.stdout.resume()
  const closed = once(child, "close")
  try {
    const home = () =>
      fetch(`${url}/api/v1/timelines/home`, { headers: { authorization: `Bearer ${token}` } }).catch(() => undefined)
    for (let answer = await home(); answer?.status !== 200; answer = await home()) {
      if (child.exitCode !== null || performance.now() - started > LIMIT_MS) {
        throw new Error(`${way.name} did not serve a home timeline`)
      }
      await delay(POLL_MS, undefined, { signal })
    }
    const millis = performance.now() - started
    await meanwhile(url)
    return millis
  } finally {
    child.kill("SIGTERM")
    await closed
  }
}

/** Makes the database, a person with a post, and the caches of compiled code. Returns the person's token. */
const prepare = async (way: Way, signal: AbortSignal): Promise<string> => {
  await run(way, "accounts create ada --email ada@example.org --password correct-horse")
  const token = (await run(way, "accounts token ada")).trim()
  await serve(way, token, signal, async (url) => {
    const post = {
      method: "POST",
      headers: { authorization: `Bearer ${token}` },
      body: new URLSearchParams({ status: "Hello" })
    }
    if (!(await fetch(`${url}/api/v1/statuses`, post)).ok) throw new Error(`${way.name} refused a post`)
    for (const read of READS) await run(way, read)
  })
  return token
}

const round = async (way: Way, token: string, signal: AbortSignal): Promise<Array<Sample>> => {
  const reads: Array<Sample> = []
  const millis = await serve(way, token, signal, async () => {
    for (const what of READS) reads.push({ way: way.name, what, millis: await timed(() => run(way, what)) })
  })
  return [{ way: way.name, what: "first home timeline", millis }, ...reads]
}

const waysOf = (checkout: string, installed: string, folder: string, port: number): ReadonlyArray<Way> => {
  const bin = join(installed, "node_modules/.bin/rookery")
  // The image and the systemd units use this script, which needs no Node of the machine.
  const script = join(installed, "node_modules/rookery/cluster/deploy/rookery")
  const bootstrap = ["node", "scripts/bootstrap.mjs"] as const
  const ways = [
    {
      name: "checkout, npm",
      cwd: checkout,
      start: ["npm", "start"],
      rookery: ["npm", "run", "--silent", "rookery", "--"]
    },
    {
      name: "package, npx",
      cwd: installed,
      start: ["npx", "--no", "--", "rookery", "start"],
      rookery: ["npx", "--no", "--", "rookery"]
    },
    { name: "checkout, directly", cwd: checkout, start: [...bootstrap, "start"], rookery: [...bootstrap, "rookery"] },
    { name: "package, directly", cwd: installed, start: [bin, "start"], rookery: [bin] },
    { name: "package, script", cwd: installed, start: [script, "start"], rookery: [script] }
  ] as const
  return ways.map(({ cwd, ...way }, at) => {
    const own = {
      PATH: plainPath,
      PORT: `${port}`,
      // Node 20 reads these certificates at every start, which takes longer than the start itself. Few machines set it.
      NODE_EXTRA_CA_CERTS: undefined,
      DATA_DIR: join(folder, `data-${at}`),
      NODE_COMPILE_CACHE: join(folder, `cache-${at}`)
    }
    return {
      ...way,
      options: {
        cwd,
        env: { ...process.env, DATABASE_URL: undefined, REDIS_URL: undefined, NATS_URL: undefined, ...own }
      }
    }
  })
}

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const folder = yield* temporaryFolder
  // PostgreSQL's user must reach its programs.
  yield* Effect.promise(() => chmod(folder, 0o755))
  const given = options.more.get("installed")
  const installed = resolve(given ?? join(folder, "installed"))
  if (given === undefined) {
    yield* Effect.andThen(
      say("packing and installing"),
      Effect.promise(async () => install(await pack(folder), installed))
    )
  }
  const ways = waysOf(otherCheckout(options) ?? ownCheckout, installed, folder, yield* findFreePort)
  yield* say("preparing")
  const tokens = yield* Effect.forEach(ways, (way) => Effect.promise((signal) => prepare(way, signal)))
  const samples: Array<Sample> = []
  for (let done = 0; done < Math.max(1, whole(options, "rounds", ROUNDS)); done++) {
    yield* say(`round ${done + 1}`)
    for (const [at, way] of ways.entries()) {
      samples.push(...yield* Effect.promise((signal) => round(way, tokens[at]!, signal)))
    }
  }
  return startReport(samples)
})

export const start: Bench = {
  name: "start",
  about: "time from the command to the first home timeline, and of commands that read: the package against a checkout",
  options: {
    checkout: "folder of another checkout to compare with (this one)",
    installed: "folder in which the package is installed (a new installation of this checkout's package)",
    rounds: `runs of each command (${ROUNDS})`
  },
  run: (options) => Effect.scoped(measure(options))
}
