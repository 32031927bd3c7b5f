/** Unpacks a release of Rookery from the git history, so that tests can run it. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { existsSync } from "node:fs"
import { cp, glob, mkdir, readdir, realpath, symlink, writeFile } from "node:fs/promises"
import { basename, dirname, join, relative } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import * as ReleasedEffect from "../releases/ReleasedEffect.ts"
import { isAtLeast, type Release } from "../releases/Releases.ts"
import { sharedFolder } from "./Templates.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const run = (file: string, ...args: ReadonlyArray<string>) => promisify(execFile)(file, args, { cwd: root })

/** False without git, and in a shallow clone or an unpacked archive. */
export const hasCommit = (wanted: string) =>
  Effect.isSuccess(Effect.tryPromise(() => run("git", "cat-file", "-e", wanted)))

/** It uses the libraries of this version, so nothing is downloaded. */
export const unpack = async (commit: string, folder: string, ...more: ReadonlyArray<string>) => {
  const archive = join(folder, "source.tar")
  await run("git", "archive", "--output", archive, commit, "package.json", "cluster", "config", "packages", ...more)
  await run("tar", "-xf", archive, "-C", folder)
  await mkdir(join(folder, "node_modules"))
  for (const name of await readdir(join(root, "node_modules"))) {
    const [from, to] = [join(root, "node_modules", name), join(folder, "node_modules", name)]
    // Our own packages are relative links, so their copies lead to the unpacked code.
    await (name === "@rookery" ? cp(from, to, { recursive: true, verbatimSymlinks: true }) : symlink(from, to))
  }
  // A package has its own copy of a library if another version has taken the place at the top.
  for await (const manifest of glob("{*,packages/*}/package.json", { cwd: folder })) {
    const libraries = join(dirname(manifest), "node_modules")
    if (existsSync(join(root, libraries))) await symlink(join(root, libraries), join(folder, libraries))
  }
}

/** Returns a folder with the sources of a commit. */
export const checkoutOf = (wanted: string) =>
  sharedFolder(`release-${wanted}`, (folder) => Effect.promise(() => unpack(wanted, folder, "scripts")))

/** Programs have processes of their own, so unlike modules they need not share today's Effect. */
const unpackPrograms = async (commit: string, folder: string, ...more: ReadonlyArray<string>) => {
  await unpack(commit, folder, "package-lock.json", "tsconfig.base.json", ...more)
  await ReleasedEffect.install(folder)
}

/** Bundles a release with its own bundler, and makes its two entry files run the bundle. */
const bundle = async ({ commit, start, version }: Release, folder: string) => {
  await unpackPrograms(commit, folder, "scripts")
  const script = `import { bundle } from ${JSON.stringify(join(folder, "scripts/src/package/Bundle.ts"))}
    await bundle(${JSON.stringify(folder)}, { version: "${version}", description: "${version}" })`
  await run(process.execPath, "--input-type=module", "--eval", script)
  // Bundles that shared a cache of compiled code would overwrite each other's.
  const entry = `if (process.env.NODE_COMPILE_CACHE) process.env.NODE_COMPILE_CACHE += "/${commit}"
    await import("../../dist/main.js")`
  await writeFile(join(folder, "cluster/src/rookery.ts"), entry)
  await writeFile(join(folder, start), `process.argv.push("start")\n${entry}`)
}

/** Bundles each entry file of a release without a bundler. Its modules still find files from their own places. */
const bundleEntries = async ({ commit, start }: Release, folder: string) => {
  await unpackPrograms(commit, folder)
  const { build } = await import("rolldown")
  const entries = await realpath(join(folder, "cluster/src"))
  const keepPlaces = (code: string, id: string) =>
    code.replaceAll("import.meta.url", `new URL(${JSON.stringify(relative(entries, id))}, import.meta.url).href`)
      .replaceAll(
        "import.meta.dirname",
        `(import.meta.dirname + ${JSON.stringify(`/${relative(entries, dirname(id))}`)})`
      )
  for (const name of ["rookery", basename(start, ".ts")]) {
    await build({
      input: join(entries, `${name}.ts`),
      platform: "node",
      external: ["sharp", "bufferutil", "utf-8-validate", /^@rookery\/web\//],
      plugins: [{ name: "places", transform: { filter: { id: /\.ts$/, code: "import.meta." }, handler: keepPlaces } }],
      output: { file: join(entries, `${name}.js`), codeSplitting: false, strictExecutionOrder: true, comments: false }
    })
    await writeFile(join(entries, `${name}.ts`), `import "./${name}.js"`)
  }
}

/**
 * Returns a folder from which to start the programs of a release, without the web app. They are bundled, since the tests
 * start each a dozen times, and a bundle starts with a third of the CPU time.
 */
export const programsOf = (release: Release) =>
  sharedFolder(
    `programs-${release.commit}`,
    (folder) => Effect.promise(() => (isAtLeast(release.version, "0.3") ? bundle : bundleEntries)(release, folder))
  )
