/**
 * Gives an unpacked release the Effect of its own lock file. Effect places the shards, locks them and encodes the
 * messages between processes, so two versions of it meet in an upgrade.
 */
import { execFile } from "node:child_process"
import { hash } from "node:crypto"
import { existsSync } from "node:fs"
import { mkdir, mkdtemp, readdir, readFile, rename, rm, unlink } from "node:fs/promises"
import { join } from "node:path"
import { promisify } from "node:util"

const PACKAGES = ["effect", "@effect/platform-node", "@effect/platform-node-shared", "@effect/sql-pg"]

const root = join(import.meta.dirname, "../..")
const cache = join(root, "node_modules/.cache/released-effect")
const run = (file: string, ...args: ReadonlyArray<string>) => promisify(execFile)(file, args, { cwd: root })

interface Locked {
  readonly name: string
  readonly version: string
  readonly integrity: string
}

const lockedIn = async (folder: string): Promise<ReadonlyArray<Locked>> => {
  const { packages } = JSON.parse(await readFile(join(folder, "package-lock.json"), "utf8"))
  return PACKAGES.map((name) => ({ ...packages[`node_modules/${name}`], name }))
}

/** Fetches a package once for each checkout. */
const tarballOf = async ({ integrity, name, version }: Locked): Promise<string> => {
  const tarball = join(cache, `${name.replace("/", "-")}-${version}.tgz`)
  if (existsSync(tarball)) return tarball
  await mkdir(cache, { recursive: true })
  const draft = await mkdtemp(join(cache, "draft-"))
  try {
    await run("npm", "pack", `${name}@${version}`, "--prefer-offline", "--ignore-scripts", "--pack-destination", draft)
    const fetched = join(draft, (await readdir(draft))[0]!)
    if (`sha512-${hash("sha512", await readFile(fetched), "base64")}` !== integrity) {
      throw new Error(`${name}@${version} does not have the checksum of the release's lock file`)
    }
    await rename(fetched, tarball)
    return tarball
  } finally {
    await rm(draft, { recursive: true })
  }
}

/** Replaces the links to today's Effect in `folder`, unless that is the same. */
export const install = async (folder: string): Promise<void> => {
  const [released, today] = [await lockedIn(folder), await lockedIn(root)]
  if (released.every(({ version }, n) => version === today[n]!.version)) return
  for (const link of ["effect", "@effect"]) await unlink(join(folder, "node_modules", link))
  for (const locked of released) {
    const target = join(folder, "node_modules", locked.name)
    await mkdir(target, { recursive: true })
    const options = ["--strip-components=1", "--exclude=*.ts", "--exclude=*.map"]
    await run("tar", "-xzf", await tarballOf(locked), "-C", target, ...options)
  }
}
