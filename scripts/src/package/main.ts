/**
 * The program that the `rookery` command starts, as `dist/main.js`. It runs the bundle with the code that V8 compiled
 * in an earlier run.
 *
 * Node's own compile cache is made before a module runs, so it lacks all functions that V8 compiles at their first
 * call. This one is made afterwards.
 */
import "@rookery/cluster/programs/Threads"
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { Script } from "node:vm"
import * as CodeCache from "./CodeCache.ts"

/**
 * The bundler writes the digest of the bundle here. V8 itself would accept the cache of any source of the same length.
 */
declare const BUNDLE_DIGEST: string

/**
 * A server saves its cache after this time. By then it has started, and V8 has not yet dropped the functions that ran
 * only once.
 */
const SAVE_AFTER_MS = 10_000
const PARENT_CHECK_MS = 100

/** Each command has its own cache, since a small one loads faster. */
const cacheFile = (): string | undefined => {
  const { NODE_COMPILE_CACHE: folder, NODE_DISABLE_COMPILE_CACHE: disabled } = process.env
  // The help of a command runs little of its code, and would leave a poor cache for it.
  const command = process.argv.includes("--help") || process.argv.includes("-h")
    ? "--help"
    : process.argv[2] ?? "--help"
  return folder && disabled === undefined && /^[a-z-]{1,30}$/.test(command)
    ? join(folder, `command-${command}`)
    : undefined
}

/**
 * npx runs a command through a shell. Some shells end on SIGTERM without passing it on, so a server would outlive the
 * npx that was told to stop. It notices that by its new parent.
 */
const stopWithNpx = (): void => {
  const { npm_lifecycle_event: event, npm_lifecycle_script: command } = process.env
  if (event !== "npx" || !/^["']?rookery\b/.test(command ?? "")) return
  const parent = process.ppid
  const timer = setInterval(() => {
    if (process.ppid === parent) return
    clearInterval(timer)
    process.kill(process.pid, "SIGTERM")
  }, PARENT_CHECK_MS).unref()
}

stopWithNpx()

const filename = join(import.meta.dirname, "rookery.cjs")
const file = cacheFile()
const cachedData = file === undefined ? undefined : CodeCache.read(file, BUNDLE_DIGEST)
const script = new Script(readFileSync(filename, "utf8"), { filename, cachedData })

if (file !== undefined && (cachedData === undefined || script.cachedDataRejected === true)) {
  const save = (code = 0): void => {
    clearTimeout(timer)
    process.off("exit", save)
    // A failed run has compiled little, and may be a mistyped command.
    if (code === 0) CodeCache.write(file, BUNDLE_DIGEST, script.createCachedData())
  }
  const timer = setTimeout(save, SAVE_AFTER_MS).unref()
  process.once("exit", save)
}

const run: (require: NodeJS.Require, importMeta: ImportMeta) => void = script.runInThisContext()
run(createRequire(filename), import.meta)
