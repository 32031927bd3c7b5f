/** Builds the web app when its sources have changed since the last build. */
import { spawn } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync } from "node:fs"
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises"
import { join, relative } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { brotliCompress, gzip } from "node:zlib"

const root = join(import.meta.dirname, "..")
const builds = join(root, "dist")

/** Everything that a build depends on. */
const sources = ["src", "public", "package.json", "vite.config.ts", "../../package-lock.json", "../domain/src"]

const filesOf = async (path: string): Promise<Array<string>> => {
  const entries = await readdir(path, { withFileTypes: true, recursive: true }).catch(() => undefined)
  if (entries === undefined) return existsSync(path) ? [path] : []
  return entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name)).sort()
}

/** Returns a name for the current sources. */
const digestOf = async (): Promise<string> => {
  const hash = createHash("sha256")
  for (const file of (await Promise.all(sources.map((source) => filesOf(join(root, source))))).flat()) {
    hash.update(relative(root, file)).update("\0").update(await readFile(file))
  }
  return hash.digest("hex").slice(0, 16)
}

/** The build failed. `output` is what Vite printed. */
export class BuildError extends Error {
  constructor(output: string) {
    super(`the web app could not be built:\n${output.trim()}`)
  }
}

const runVite = (args: ReadonlyArray<string>): Promise<void> =>
  new Promise((resolve, reject) => {
    const vite = fileURLToPath(new URL("../../bin/vite.js", import.meta.resolve("vite")))
    const child = spawn(process.execPath, [vite, "build", "--bypass-lock", "--logLevel", "warn", ...args], {
      cwd: root,
      stdio: ["ignore", "pipe", "pipe"]
    })
    const output: Array<Buffer> = []
    child.stdout.on("data", (bytes: Buffer) => output.push(bytes))
    child.stderr.on("data", (bytes: Buffer) => output.push(bytes))
    child.once("error", reject)
    child.once(
      "close",
      (code) => code === 0 ? resolve() : reject(new BuildError(Buffer.concat(output).toString("utf8")))
    )
  })

const compressible = /\.(?:js|css|svg|json|webmanifest|txt)$/

/** Writes compressed copies of texts beside them, so that the server never compresses them. */
const compressFiles = async (folder: string): Promise<void> => {
  const texts = (await filesOf(folder)).filter((file) => compressible.test(file))
  await Promise.all(texts.map(async (file) => {
    const bytes = await readFile(file)
    await writeFile(`${file}.br`, await promisify(brotliCompress)(bytes))
    await writeFile(`${file}.gz`, await promisify(gzip)(bytes, { level: 9 }))
  }))
}

const removeOthers = async (digest: string): Promise<void> => {
  // Running servers have their build in memory. Another process may still be making the same build, in a folder of its
  // own.
  for (const name of await readdir(builds)) {
    if (!name.startsWith(digest)) await rm(join(builds, name), { recursive: true, force: true })
  }
}

/**
 * Returns the folder of the current build: `client/` has the files for browsers, `server/` the renderer. If there is
 * none, calls `onStart` and builds it, which takes some seconds. Several processes may call this at the same time.
 * Throws `BuildError`.
 */
export const ensureBuilt = async (onStart: () => void): Promise<string> => {
  const digest = await digestOf()
  const folder = join(builds, digest)
  if (existsSync(folder)) return folder
  onStart()
  const unfinished = `${folder}.${process.pid}`
  await mkdir(unfinished, { recursive: true })
  try {
    await Promise.all([
      runVite(["--outDir", join(unfinished, "client")]),
      runVite(["--ssr", "--outDir", join(unfinished, "server")])
    ])
    await compressFiles(join(unfinished, "client"))
    await rename(unfinished, folder).catch((error: NodeJS.ErrnoException) => {
      // Another process was faster.
      if (error.code !== "ENOTEMPTY" && error.code !== "EEXIST") throw error
    })
  } finally {
    await rm(unfinished, { recursive: true, force: true })
  }
  await removeOthers(digest)
  return folder
}
