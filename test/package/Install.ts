/** Makes the npm package and installs it, for benches. Tests type the commands of the manual instead. */
import { execFile } from "node:child_process"
import { mkdir } from "node:fs/promises"
import { delimiter, join } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import { promisify } from "node:util"

export const checkout = fileURLToPath(new URL("../..", import.meta.url))

/** The PATH of a terminal. npm scripts put the checkout's Node 24 before the machine's own. */
export const plainPath = (process.env["PATH"] ?? "").split(delimiter).filter((one) => !one.includes("node_modules"))
  .join(delimiter)

const INSTALL_LIMIT_MS = 600_000

const run = async (cwd: string, command: string, ...args: ReadonlyArray<string>): Promise<string> => {
  const env = { ...process.env, PATH: plainPath }
  return (await promisify(execFile)(command, args, { cwd, env, timeout: INSTALL_LIMIT_MS, maxBuffer: 2 ** 24 })).stdout
}

/** Packs this checkout into `folder`, and returns the path of the tarball. */
export const pack = async (folder: string): Promise<string> =>
  join(folder, (await run(checkout, "npm", "pack", "--pack-destination", folder)).trim())

/** Commits this checkout's files, as they are now, to a new repository in `folder`. Returns its URL. */
export const makeRepository = async (folder: string): Promise<string> => {
  await mkdir(folder)
  const git = (cwd: string, ...args: ReadonlyArray<string>) =>
    run(cwd, "git", `--git-dir=${join(folder, ".git")}`, ...args)
  await run(folder, "git", "init", "--quiet")
  await git(checkout, "--work-tree=.", "add", "--all")
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
  await git(folder, ...author, "commit", "--quiet", "--no-verify", "--message", "The files of the checkout")
  return `git+${pathToFileURL(folder).href}`
}

/** Installs a tarball into the new folder `folder`. */
export const install = async (source: string, folder: string, ...options: ReadonlyArray<string>): Promise<void> => {
  await mkdir(folder)
  await run(
    folder,
    "npm",
    "install",
    "--prefix",
    folder,
    "--prefer-offline",
    "--no-audit",
    "--no-fund",
    ...options,
    source
  )
}
