/**
 * Installs programs from conda-forge into a cache folder, for tests. It needs `micromamba` in PATH, but no root, and
 * writes nowhere else.
 */
import { execFile } from "node:child_process"
import { existsSync } from "node:fs"
import { readdir, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { promisify } from "node:util"
import { findBinary } from "./Binaries.ts"
import { DOWNLOADS } from "./Downloads.ts"
import { MAJOR } from "./PostgresBuild.ts"

export interface Package {
  readonly name: string
  /** The first numbers of the version, such as "18". */
  readonly version: string
}

export const POSTGRES: Package = { name: "postgresql", version: `${MAJOR}` }

const DOWNLOAD_LIMIT_MS = 240_000

const prefixOf = ({ name, version }: Package): string => join(DOWNLOADS, `${name}-${version}`)

/** The programs know their folder, so it cannot be made under another name. This file says that it is complete. */
const markerOf = (wanted: Package): string => join(prefixOf(wanted), "complete")

export const isInstalled = (wanted: Package): boolean => existsSync(markerOf(wanted))

/** Whether the package is installed, or `micromamba` is there to install it. */
export const isAvailable = (wanted: Package): boolean => isInstalled(wanted) || findBinary("micromamba") !== undefined

/** Installs the package if needed, and returns the folder of its programs. `say` receives progress messages. */
export const ensure = async (wanted: Package, say: (line: string) => void): Promise<string> => {
  if (!isInstalled(wanted)) {
    const micromamba = findBinary("micromamba")
    if (micromamba === undefined) throw new Error("micromamba is not in PATH")
    say(`Fetching ${wanted.name} ${wanted.version} from conda-forge (nothing is installed on the system)`)
    await install(micromamba, wanted)
  }
  return join(prefixOf(wanted), "bin")
}

const install = async (micromamba: string, wanted: Package): Promise<void> => {
  const prefix = prefixOf(wanted)
  const downloads = `${prefix}.downloads`
  const source = ["--override-channels", "--channel", "conda-forge", `${wanted.name}=${wanted.version}`]
  const env = {
    ...process.env,
    MAMBA_REGISTER_ENVS: "false",
    XDG_CACHE_HOME: downloads,
    MAMBA_ROOT_PREFIX: downloads,
    CONDA_PKGS_DIRS: join(downloads, "pkgs")
  }
  try {
    await rm(prefix, { recursive: true, force: true })
    await promisify(execFile)(micromamba, ["create", "--yes", "--quiet", "--prefix", prefix, ...source], {
      timeout: DOWNLOAD_LIMIT_MS,
      env
    })
    // micromamba also ends with status 0 when it is interrupted. It records each package once that is in place.
    const records = await readdir(join(prefix, "conda-meta"))
    if (!records.some((name) => name.startsWith(`${wanted.name}-${wanted.version}`))) {
      throw new Error(`micromamba ended before it had installed ${wanted.name}`)
    }
    await writeFile(markerOf(wanted), "")
  } finally {
    await rm(downloads, { recursive: true, force: true })
  }
}
