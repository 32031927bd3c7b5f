/** Unpacks the previous version of Rookery from the git history, so that tests can run it beside this one. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { cp, mkdir, readdir, symlink } from "node:fs/promises"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { isAtLeast, releases } from "../releases/Releases.ts"
import { sharedFolder } from "./Templates.ts"

/** The releases whose processes and datacenters may run beside those of this version. */
export const runningBeside = releases.filter(({ version }) => isAtLeast(version, "0.2"))

const root = fileURLToPath(new URL("../..", import.meta.url))
const run = (file: string, ...args: ReadonlyArray<string>) => promisify(execFile)(file, args, { cwd: root })

/** False without git, and in a shallow clone or an unpacked archive. */
export const hasCommit = (wanted: string) =>
  Effect.isSuccess(Effect.tryPromise(() => run("git", "cat-file", "-e", wanted)))

/** Returns a folder with the version of a commit. It uses the libraries of this version, so nothing is downloaded. */
export const checkoutOf = (wanted: string) => sharedFolder(`release-${wanted}`, (folder) =>
  Effect.promise(async () => {
    const archive = join(folder, "source.tar")
    await run("git", "archive", "--output", archive, wanted, "package.json", "cluster", "config", "packages")
    await run("tar", "-xf", archive, "-C", folder)
    await mkdir(join(folder, "node_modules"))
    for (const name of await readdir(join(root, "node_modules"))) {
      const [from, to] = [join(root, "node_modules", name), join(folder, "node_modules", name)]
      // Our own packages are relative links, so their copies lead to the unpacked code.
      await (name === "@rookery" ? cp(from, to, { recursive: true, verbatimSymlinks: true }) : symlink(from, to))
    }
  }))
