/** Unpacks the previous version of Rookery from the git history, so that tests can run it beside this one. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { cp, mkdir, readdir, symlink, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { isAtLeast, type Release, releases } from "../releases/Releases.ts"
import { sharedFolder } from "./Templates.ts"

/** The releases whose processes and datacenters may run beside those of this version. */
export const runningBeside = releases.filter(({ version }) => isAtLeast(version, "0.2"))

const root = fileURLToPath(new URL("../..", import.meta.url))
const run = (file: string, ...args: ReadonlyArray<string>) => promisify(execFile)(file, args, { cwd: root })

/** False without git, and in a shallow clone or an unpacked archive. */
export const hasCommit = (wanted: string) =>
  Effect.isSuccess(Effect.tryPromise(() => run("git", "cat-file", "-e", wanted)))

/** It uses the libraries of this version, so nothing is downloaded. */
const unpack = async (commit: string, folder: string, ...more: ReadonlyArray<string>) => {
  const archive = join(folder, "source.tar")
  await run("git", "archive", "--output", archive, commit, "package.json", "cluster", "config", "packages", ...more)
  await run("tar", "-xf", archive, "-C", folder)
  await mkdir(join(folder, "node_modules"))
  for (const name of await readdir(join(root, "node_modules"))) {
    const [from, to] = [join(root, "node_modules", name), join(folder, "node_modules", name)]
    // Our own packages are relative links, so their copies lead to the unpacked code.
    await (name === "@rookery" ? cp(from, to, { recursive: true, verbatimSymlinks: true }) : symlink(from, to))
  }
}

/** Returns a folder with the sources of a commit. */
export const checkoutOf = (wanted: string) =>
  sharedFolder(`release-${wanted}`, (folder) => Effect.promise(() => unpack(wanted, folder, "scripts")))

/** Bundles a release with its own bundler, and makes its two entry files run the bundle. */
const bundle = async ({ commit, start, version }: Release, folder: string) => {
  await unpack(commit, folder, "scripts", "tsconfig.base.json")
  const script = `import { bundle } from ${JSON.stringify(join(folder, "scripts/src/package/Bundle.ts"))}
    await bundle(${JSON.stringify(folder)}, { version: "${version}", description: "${version}" })`
  await run(process.execPath, "--input-type=module", "--eval", script)
  // Bundles that shared a cache of compiled code would overwrite each other's.
  const entry = `if (process.env.NODE_COMPILE_CACHE) process.env.NODE_COMPILE_CACHE += "/${commit}"
    await import("../../dist/main.js")`
  await writeFile(join(folder, "cluster/src/rookery.ts"), entry)
  await writeFile(join(folder, start), `process.argv.push("start")\n${entry}`)
}

/**
 * Returns a folder from which to start the programs of a release, without the web app. From 0.3 on they are bundled as
 * in the package, since the tests start each a dozen times, and a bundle starts with a third of the CPU time.
 */
export const programsOf = (release: Release) =>
  isAtLeast(release.version, "0.3")
    ? sharedFolder(`programs-${release.commit}`, (folder) => Effect.promise(() => bundle(release, folder)))
    : checkoutOf(release.commit)
