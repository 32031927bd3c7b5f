/**
 * Finds the binaries of Redis, NATS, proxies, browsers, Prometheus and ffmpeg on this machine, or else downloads
 * Debian's packages and unpacks them into a cache folder.
 *
 * Apt uses its own lists and archives in that folder, and `dpkg -x` unpacks them. This needs no root, changes nothing
 * in the system, and starts no services.
 */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { existsSync } from "node:fs"
import { mkdir, readdir, rename, rm } from "node:fs/promises"
import { join } from "node:path"
import { promisify } from "node:util"
import { findBinary } from "./Binaries.ts"
import { DOWNLOADS } from "./Downloads.ts"
import { ServerError } from "./ServerProcess.ts"

/**
 * Tests use HAProxy as the load balancer in front of fronts, nginx as a cache, PgBouncer as a pooler, Chromium and
 * Firefox for the web app, Prometheus for the `promtool` beside it, ffmpeg with its `ffprobe` for video, faketime for
 * a wrong clock, and Caddy and systemd for `rookery install`.
 */
export const serverNames = [
  "redis-server",
  "nats-server",
  // Decrypts backups.
  "age",
  "haproxy",
  "chromium",
  "prometheus",
  "pgbouncer",
  "ffmpeg",
  "nginx",
  "firefox-esr",
  "faketime",
  "caddy",
  "systemd-analyze"
] as const
export type ServerName = typeof serverNames[number]

/** A binary and the environment variables that it needs. */
export interface Program {
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

const run = promisify(execFile)
const DOWNLOAD_LIMIT_MS = 300_000
const CACHE = join(DOWNLOADS, "debian")
/** In folders of their own, the other programs neither load their libraries nor are fetched again with them. */
const cacheOf = (name: ServerName): string =>
  ["age", "faketime", "ffmpeg", "firefox-esr", "nginx", "caddy", "systemd-analyze"].includes(name)
    ? `${CACHE}-${name}`
    : CACHE
/** Chromium's file in `usr/bin` is a script that works only where the package is installed. */
const binaryFolders = (name: ServerName): ReadonlyArray<string> =>
  ["usr/lib/chromium", "usr/bin", "usr/sbin"].map((folder) => join(cacheOf(name), folder))

/** On macOS, browsers are not in PATH. */
const MAC_BROWSERS: Partial<Record<ServerName, ReadonlyArray<string>>> = {
  chromium: ["Chromium", "Google Chrome"].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
  "firefox-esr": ["/Applications/Firefox.app/Contents/MacOS/firefox"]
}

/** Chromium without its windows needs a third less CPU time. */
const programOf = (name: ServerName): string => name === "chromium" ? "chromium-headless-shell" : name

const packageOf = (name: ServerName): string => name === "systemd-analyze" ? "systemd" : programOf(name)

const findProgram = (name: ServerName): string | undefined =>
  findBinary(programOf(name), binaryFolders(name)) ?? findBinary(name, binaryFolders(name)) ??
    MAC_BROWSERS[name]?.find(existsSync)

/** Finds a server's binary without installing anything. */
const locateServer = async (name: ServerName): Promise<Program | undefined> => {
  const file = findProgram(name)
  if (file === undefined) return undefined
  return file.startsWith(CACHE)
    ? { file, env: { LD_LIBRARY_PATH: (await libraryFolders(cacheOf(name))).join(":") } }
    : { file, env: {} }
}

/**
 * Packages put some libraries into folders of their own, such as `x86_64-linux-gnu/pulseaudio`. Installed programs know
 * these by absolute paths.
 */
export const libraryFolders = async (root: string): Promise<ReadonlyArray<string>> => {
  const files = await Promise.all(
    ["usr/lib", "lib"].map((base) =>
      readdir(join(root, base), { recursive: true, withFileTypes: true }).catch(() => [])
    )
  )
  const folders = new Set(
    files.flat().filter(({ name }) => /^lib.*\.so(\.|$)/.test(name)).map(({ parentPath }) => parentPath)
  )
  // The common folders come first.
  return [...folders].sort((one, other) => one.length - other.length)
}

/** Returns a server's binary. If it is missing, the error says what to install. */
export const requireServer = (name: ServerName): Effect.Effect<Program, ServerError> =>
  Effect.promise(() => locateServer(name)).pipe(
    Effect.flatMap((program) =>
      program === undefined ? Effect.fail(missing([name], "not on this machine")) : Effect.succeed(program)
    )
  )

const absentOf = (names: ReadonlyArray<ServerName>): Effect.Effect<ReadonlyArray<ServerName>> =>
  Effect.sync(() => names.filter((name) => findProgram(name) === undefined))

/** Fails unless all are on this machine. The error names those that are missing, and says how to install them. */
export const requireServers = (names: ReadonlyArray<ServerName>): Effect.Effect<void, ServerError> =>
  Effect.flatMap(
    absentOf(names),
    (absent) => absent.length === 0 ? Effect.void : Effect.fail(missing(absent, "not on this machine"))
  )

/**
 * Makes sure that all the named servers are available, and downloads the missing ones from Debian. `say` receives
 * progress messages.
 */
export const ensureServers = Effect.fnUntraced(function*(
  names: ReadonlyArray<ServerName>,
  say: (line: string) => void
) {
  const absent = yield* absentOf(names)
  if (absent.length === 0) return
  if (findBinary("apt-get") === undefined || findBinary("dpkg") === undefined) {
    return yield* Effect.fail(missing(absent, "not on this machine, and there is no apt to download them"))
  }
  say(`Fetching ${absent.join(" and ")} from Debian (nothing is installed on the system)`)
  yield* Effect.tryPromise({
    try: async () => {
      for (const cache of new Set(absent.map(cacheOf))) {
        // The cache folder is replaced, so what it has is fetched again.
        const wanted = [...absent, ...serverNames.filter(isCached)].filter((name) => cacheOf(name) === cache)
        await fetchPackages(wanted.map(packageOf), cache)
      }
    },
    catch: (cause) =>
      missing(absent, `not on this machine, and Debian's packages could not be fetched: ${describe(cause)}`)
  })
  yield* Effect.forEach(absent, requireServer, { discard: true })
})

const isCached = (name: ServerName): boolean => findProgram(name)?.startsWith(CACHE) === true

/** Homebrew's names, where they differ from Debian's. */
const FORMULAS: Partial<Record<ServerName, string>> = { "redis-server": "redis", faketime: "libfaketime" }

/** Says how to install programs on a system. */
export const installAdvice = (names: ReadonlyArray<ServerName>, platform: NodeJS.Platform): string => {
  if (platform !== "darwin") {
    return `sudo apt-get install ${names.join(" ")} (on other systems: put these programs into PATH)`
  }
  const formulas = names.filter((name) => name !== "chromium" && name !== "firefox-esr").map((name) =>
    FORMULAS[name] ?? name
  )
  return [
    ...(formulas.length > 0 ? [`brew install ${formulas.join(" ")}`] : []),
    ...(names.includes("chromium") ? ["brew install --cask google-chrome"] : []),
    ...(names.includes("firefox-esr") ? ["brew install --cask firefox"] : [])
  ].join(" && ")
}

const missing = (names: ReadonlyArray<ServerName>, reason: string): ServerError =>
  new ServerError({
    server: names.join(", "),
    reason: `${reason}. Install with: ${installAdvice(names, process.platform)}, then run this again`
  })

/** Replaces the folder `root` with these packages and those of their dependencies that the system lacks. */
export const fetchPackages = async (names: ReadonlyArray<string>, root: string): Promise<void> => {
  const work = `${root}.new-${process.pid}`
  try {
    const archives = join(work, "cache", "archives")
    await Promise.all(
      [join(work, "lists", "partial"), join(archives, "partial")].map((folder) => mkdir(folder, { recursive: true }))
    )
    const apt = (...args: Array<string>) => run("apt-get", [...aptOptions(work), ...args], aptEnvironment())
    await apt("update")
    await apt("install", "--download-only", "--yes", "--no-install-recommends", ...names)
    await unpack(archives, join(work, "root"))
    await rm(root, { recursive: true, force: true })
    await rename(join(work, "root"), root)
  } finally {
    await rm(work, { recursive: true, force: true })
  }
}

const aptOptions = (work: string): Array<string> =>
  [
    `Dir::State::lists=${join(work, "lists")}`,
    `Dir::Cache=${join(work, "cache")}`,
    "Debug::NoLocking=1",
    "Acquire::Retries=2",
    // Apt's own download user may not be able to enter this checkout.
    ...(process.getuid?.() === 0 ? ["APT::Sandbox::User=root"] : [])
  ].flatMap((option) => ["-o", option])

const aptEnvironment = () => ({
  timeout: DOWNLOAD_LIMIT_MS,
  maxBuffer: 16 << 20,
  env: { ...process.env, DEBIAN_FRONTEND: "noninteractive", LC_ALL: "C" }
})

const unpack = async (archives: string, target: string): Promise<void> => {
  await mkdir(target, { recursive: true })
  for (const name of await readdir(archives)) {
    if (name.endsWith(".deb")) await run("dpkg", ["-x", join(archives, name), target])
  }
}

/** Returns the last lines of a failed command's output, or its message. */
const describe = (cause: unknown): string => {
  const said = cause instanceof Error && "stderr" in cause ? String(cause.stderr).trim() : ""
  return said === "" ? String(cause) : said.split("\n").slice(-3).join("; ")
}
