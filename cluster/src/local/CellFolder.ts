/**
 * The data folder of a cell has the file `cell.env`, with the settings that make it one. `datacenters grow` writes it,
 * and all programs and commands read it. So `DATA_DIR` alone says which cell is meant.
 */
import { loadOne } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import { settings as allSettings } from "@rookery/config/Settings"
import { ConfigProvider, Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import { join, resolve } from "node:path"
import { parseEnv } from "node:util"
import { AdminError } from "../admin/AdminError.ts"

export type Environment = Readonly<Record<string, string | undefined>>

export const fileIn = (dataDir: string): string => join(dataDir, "cell.env")

export const isCell = (dataDir: string): boolean => existsSync(fileIn(dataDir))

/** In the file they are relative to its folder, so that the folder can be moved. */
const paths = new Set(["TOPOLOGY", "LINK_CREDENTIALS", "LINK_NATS_CONFIG", "MEDIA_FOLDER", "ENCRYPTION_KEY_FILE"])

/** An empty variable counts as not set, as everywhere. */
const withValues = (env: Environment) =>
  Object.entries(env).flatMap(([name, value]) => value ? [[name, value] as const] : [])

const readText = (dataDir: string): Effect.Effect<string, AdminError> =>
  Effect.tryPromise({
    try: async () => isCell(dataDir) ? await readFile(fileIn(dataDir), "utf8") : "",
    catch: (cause) => new AdminError({ message: `${fileIn(dataDir)}: ${Paths.failureOf(fileIn(dataDir), cause)}` })
  })

/** Returns the settings of the file, with absolute paths. There are none if the folder is no cell. */
export const read = (dataDir: string): Effect.Effect<Environment, AdminError> =>
  Effect.map(readText(dataDir), (text) =>
    Object.fromEntries(
      withValues(parseEnv(text)).map((
        [name, value]
      ) => [name, paths.has(name) ? resolve(dataDir, Paths.expand(value)) : value])
    ))

/** Writes a value so that the file gives it back. The format has three kinds of quotes, and no escapes. */
export const quoted = (value: string): string => {
  const quote = /^[\w./:,+=-]*$/.test(value) ? "" : ["'", "`"].find((one) => !value.includes(one)) ?? '"'
  return quote + value + quote
}

const proxiesIn = (...all: ReadonlyArray<Environment>): ReadonlyArray<string> => [
  ...new Set(all.flatMap((one) => one["TRUSTED_PROXIES"] ? one["TRUSTED_PROXIES"].split(",") : []))
]

const heading = "# The settings of this cell. You may add others. Those of the environment win.\n"

/** Returns the text of the file with these settings, or undefined if it has them. Other lines and proxies stay. */
export const changed = Effect.fnUntraced(function*(dataDir: string, settings: Environment) {
  const before = yield* readText(dataDir)
  const known = parseEnv(before)
  const TRUSTED_PROXIES = proxiesIn(known, settings).join()
  const changes = withValues({ ...settings, TRUSTED_PROXIES }).filter(([name, value]) => known[name] !== value)
  if (changes.length === 0) return undefined
  const kept = (before || heading).trimEnd().split("\n")
    .filter((line) => !changes.some(([name]) => line.startsWith(`${name}=`)))
  return `${[...kept, ...changes.map(([name, value]) => `${name}=${value}`)].join("\n")}\n`
})

/**
 * The environment wins. Proxies add up, since the file names the other cells, and the environment the operator's own.
 * So the file does not replace the default, unless it says "none".
 */
export const merge = (file: Environment, env: Environment): Environment => {
  const keepsDefault = !env["TRUSTED_PROXIES"] && !proxiesIn(file).includes("none")
  const own = keepsDefault ? { TRUSTED_PROXIES: allSettings.trustedProxies.fallback.join() } : env
  return { ...file, ...Object.fromEntries(withValues(env)), TRUSTED_PROXIES: proxiesIn(own, file).join() }
}

/** The environment may mean another server than this folder's, although it runs in the same working folder. */
const meansAnother = (file: Environment, env: Environment, dataDir: string): boolean =>
  env["TOPOLOGY"]
    ? resolve(Paths.expand(env["TOPOLOGY"])) !== file["TOPOLOGY"]
    : !!env["DATABASE_URL"] && !env["DATA_DIR"] && existsSync(join(dataDir, "postgres"))

export const withEnvironment = (env: Environment) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provideService(effect, ConfigProvider.ConfigProvider, ConfigProvider.fromEnvRecord(env))

/** Runs a program with the settings of this process and of its data folder. */
export const provide = Effect.fnUntraced(function*<A, E, R>(program: Effect.Effect<A, E, R>) {
  // The program reports a wrong DATA_DIR, together with the other wrong settings.
  const dataDir = yield* Effect.orElseSucceed(loadOne("dataDir"), () => undefined)
  if (dataDir === undefined || !isCell(dataDir)) return yield* program
  const file = yield* read(dataDir)
  return yield* meansAnother(file, process.env, dataDir) ? program : withEnvironment(merge(file, process.env))(program)
})
