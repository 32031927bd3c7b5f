/** The versions in /opt/rookery. A package is copied there, since the service can reach no home folder. */
import { hash } from "node:crypto"
import { existsSync } from "node:fs"
import {
  chmod,
  cp,
  lstat,
  mkdir,
  readdir,
  readFile,
  readlink,
  realpath,
  rename,
  rm,
  stat,
  symlink,
  writeFile
} from "node:fs/promises"
import { createRequire } from "node:module"
import { dirname, join, relative, resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as Machine from "./Machine.ts"

const FOLDER = "/opt/rookery"
export const CURRENT = `${FOLDER}/current`
const COMMAND = "/usr/local/bin/rookery"
/** Only folders with this file are ever deleted. */
const MARK = "copied-by-install"
/** Besides the new one. With two, the last one that worked outlives an upgrade that failed. */
const EARLIER_KEPT = 2

export interface Package {
  /** Where npm has installed it. */
  readonly folder: string
  readonly version: string
  /** As `--version` prints it. */
  readonly description: string
}

const isWithin = (folder: string, path: string): boolean => path.startsWith(`${folder}/`)

/** Returns the folders of the package and of all that it needs, by name. Those within another come with it. */
const withDependencies = async (folder: string): Promise<ReadonlyMap<string, string>> => {
  const copied = new Map([["rookery", folder]])
  const reached = new Set([folder])
  for (const one of reached) {
    const manifest = join(one, "package.json")
    const { dependencies, optionalDependencies } = JSON.parse(await readFile(manifest, "utf8"))
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const place = createRequire(manifest).resolve.paths(`${name}/`)?.map((modules) => join(modules, name))
        .find((candidate) => existsSync(candidate))
      // It is for another platform.
      if (place === undefined) continue
      const found = await realpath(place)
      reached.add(found)
      if (![...copied.values()].some((outer) => isWithin(outer, found))) copied.set(name, found)
    }
  }
  return copied
}

/** The folder gets its name last, so that an interrupted copy is never used. */
const copy = async (source: string, target: string): Promise<void> => {
  const draft = join(dirname(target), ".draft")
  await rm(draft, { recursive: true, force: true })
  try {
    for (const [name, folder] of await withDependencies(source)) {
      await cp(folder, join(draft, "node_modules", name), { recursive: true, verbatimSymlinks: true })
    }
    // Whatever npm's umask was, the service must read the files, and only root may change them.
    for (const entry of await readdir(draft, { recursive: true, withFileTypes: true })) {
      const path = join(entry.parentPath, entry.name)
      if (!entry.isSymbolicLink()) await chmod(path, (await stat(path)).mode & 0o100 ? 0o755 : 0o644)
    }
    await writeFile(join(draft, MARK), "")
    await rename(draft, target)
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}

const link = async (path: string, target: string): Promise<void> => {
  await mkdir(dirname(path), { recursive: true })
  await rm(`${path}.new`, { force: true })
  await symlink(target, `${path}.new`)
  await rename(`${path}.new`, path)
}

/** The package that `current` leads to. */
const findInstalled = async (machine: Machine.Machine): Promise<string | undefined> => {
  const entry = await Machine.unlessMissing(lstat(Machine.locate(machine, CURRENT)))
  if (entry === undefined) return undefined
  if (!entry.isSymbolicLink()) throw new AdminError({ message: `${CURRENT} is not a link: move it away` })
  const installed = resolve(FOLDER, await readlink(Machine.locate(machine, CURRENT)))
  return existsSync(Machine.locate(machine, installed)) ? installed : undefined
}

export interface Release {
  readonly folder: string
  /** As `--version` prints it. Empty if it does not run. */
  readonly description: string
  /** Such as `0130_personal_invitations`. Empty if it does not run. */
  readonly schema: string
}

const releaseOf = (folder: string, description: string): Release => ({
  folder,
  description,
  schema: /schema (\d{4}\w{0,100})/.exec(description)?.[1] ?? ""
})

/** An installation that does not run must not stand in the way of its repair. */
const ask = async (machine: Machine.Machine, folder: string): Promise<Release> => {
  const said = await machine.run(Machine.locate(machine, `${folder}/cluster/deploy/rookery`), "--version")
    .catch(() => "")
  return releaseOf(folder, said.trim())
}

export const switchTo = (machine: Machine.Machine, folder: string): Promise<void> =>
  link(Machine.locate(machine, CURRENT), relative(FOLDER, folder))

const planCommand = async (machine: Machine.Machine): Promise<ReadonlyArray<Machine.Step>> => {
  const [path, target] = [Machine.locate(machine, COMMAND), `${CURRENT}/cluster/deploy/systemd/rookery`]
  const entry = await Machine.unlessMissing(lstat(path))
  if (entry === undefined) return [{ text: `link ${COMMAND} to ${target}`, apply: () => link(path, target) }]
  if (entry.isSymbolicLink() && (await readlink(path)) === target) return []
  return [{ text: `keep ${COMMAND}, which is another program. For this server, use ${target}` }]
}

const planCleanUp = async (machine: Machine.Machine, used: ReadonlyArray<string>) => {
  const copies: Array<{ readonly folder: string; readonly at: number }> = []
  for (const name of await Machine.unlessMissing(readdir(Machine.locate(machine, FOLDER))) ?? []) {
    const folder = `${FOLDER}/${name}`
    const mark = Machine.locate(machine, `${folder}/${MARK}`)
    if (existsSync(mark) && !used.some((one) => isWithin(folder, one))) {
      copies.push({ folder, at: (await stat(mark)).mtimeMs })
    }
  }
  return copies.sort((one, other) => other.at - one.at).slice(EARLIER_KEPT - 1).map(({ folder }): Machine.Step => ({
    text: `delete the old version ${folder}`,
    apply: () => rm(Machine.locate(machine, folder), { recursive: true })
  }))
}

/**
 * `beforeFailure` is the package from before an upgrade that has not started. `previous` is that one, or else the one
 * that this run replaces. `cleanUp` is for the time when the new one runs.
 */
export const plan = async (machine: Machine.Machine, source: Package, beforeFailure: string | undefined) => {
  // That file has the digest of the bundle, so two builds of one commit differ too.
  const build = hash("sha256", source.description + await readFile(join(source.folder, "dist/main.js"), "utf8"))
  const folder = `${FOLDER}/${source.version}-${build.slice(0, 8)}`
  const isInPlace = isWithin(Machine.locate(machine, FOLDER), source.folder)
  const wanted = isInPlace ? join("/", relative(machine.root, source.folder)) : `${folder}/node_modules/rookery`
  const installed = await findInstalled(machine)
  const replaced = installed === undefined || installed === wanted ? undefined : await ask(machine, installed)
  const isKept = beforeFailure !== undefined && beforeFailure !== wanted &&
    existsSync(Machine.locate(machine, beforeFailure))
  const previous = isKept ? await ask(machine, beforeFailure) : replaced

  const copying: ReadonlyArray<Machine.Step> = existsSync(Machine.locate(machine, wanted)) ? [] : [{
    text: `copy Rookery ${source.description} to ${folder}`,
    apply: () => copy(source.folder, Machine.locate(machine, folder))
  }]
  const switching: ReadonlyArray<Machine.Step> = installed === wanted ? [] : [{
    text: `link ${CURRENT} to ${wanted}`,
    apply: () => switchTo(machine, wanted)
  }]
  return {
    installed,
    replaced,
    previous,
    wanted: releaseOf(wanted, source.description),
    copying,
    switching: [...switching, ...await planCommand(machine)],
    cleanUp: previous === undefined ? [] : await planCleanUp(machine, [wanted, previous.folder])
  }
}
