/** The files for systemd and Caddy. One that a person has changed stays, and gets the new text beside it. */
import { hash } from "node:crypto"
import { lstat, readFile } from "node:fs/promises"
import { join } from "node:path"
import { hostOfFront } from "../programs/ServerDefaults.ts"
import * as Folders from "./Folders.ts"
import type { Ledger } from "./Ledger.ts"
import * as Machine from "./Machine.ts"
import { CURRENT } from "./Releases.ts"
import { BACKUPS, type Settings } from "./SettingsFile.ts"

export const UNIT = "rookery-single.service"
export const UNITS = "/etc/systemd/system"
export const CADDYFILE = "/etc/caddy/Caddyfile"
const OPTIONS = `${UNITS}/${UNIT}.d/install.conf`
const SHIPPED_UNITS = [UNIT, `${UNIT}.d/start.conf`, "rookery-.service.d/common.conf"]

export interface Choices {
  readonly domain: string
  /** 0 for one process. */
  readonly fronts: number
  readonly settings: Settings
}

/** The drop-in that an earlier run has written. */
export const readOptions = async (machine: Machine.Machine): Promise<string> =>
  await Machine.read(machine, OPTIONS) ?? ""

export const frontsIn = (options: string): number =>
  Number(/^ExecStart=.{1,200} --fronts[ =](\d{1,2})/m.exec(options)?.[1] ?? 0)

const optionsOf = ({ fronts, settings }: Choices): string =>
  [
    '# Written by "rookery install". For your own changes, use "systemctl edit rookery-single".',
    ...Folders.unitLines(settings),
    "[Service]",
    ...fronts === 0 ? [] : ["ExecStart=", `ExecStart=${CURRENT}/cluster/deploy/rookery start --fronts ${fronts}`],
    ...Folders.serviceLines(settings),
    ""
  ].join("\n")

/** Replaces each `{$NAME:default}` in a Caddyfile. */
const withVariable = (text: string, name: string, value: string): string =>
  text.split(`{$${name}:`).map((part, i) => i === 0 ? part : value + part.slice(part.indexOf("}") + 1)).join("")

/** The files that the guide makes from the package in `folder`, by their paths. An earlier package may lack some. */
const fromPackage = async (folder: string, { domain, fronts, settings }: Choices): Promise<Map<string, string>> => {
  const files = new Map<string, string>()
  const add = async (path: string, source: string, fill = (text: string) => text) => {
    const text = await Machine.unlessMissing(readFile(join(folder, "cluster/deploy", source), "utf8"))
    if (text !== undefined) files.set(path, fill(text))
  }
  for (const name of SHIPPED_UNITS) await add(`${UNITS}/${name}`, `systemd/units/${name}`)
  const hosts = fronts > 1 ? Array.from({ length: fronts }, (_, i) => hostOfFront(i + 1)) : ["127.0.0.1"]
  const addresses = hosts.map((host) => `${host}:${Number(settings["PORT"]) || 8080}`).join(" ")
  await add(
    CADDYFILE,
    "Caddyfile",
    (text) => withVariable(withVariable(text, "DOMAIN", domain), "FRONTS", addresses)
  )
  return files
}

/** Whether dpkg has installed this very text, as it does with Caddy's example. */
const isFromDebian = async (machine: Machine.Machine, path: string, text: string): Promise<boolean> =>
  (await Machine.read(machine, "/var/lib/dpkg/status") ?? "").includes(`\n ${path} ${hash("md5", text)}`)

/**
 * `installed` is the package that runs now, whose files a person may have copied by the guide. Returns the hashes for the
 * ledger, and the paths whose new text waits beside them.
 */
export const plan = async (
  machine: Machine.Machine,
  ledger: Ledger,
  packages: { readonly source: string; readonly installed: string | undefined },
  choices: Choices
) => {
  const wanted = new Map([
    ["/etc/sysusers.d/rookery.conf", 'u rookery - "Rookery" /var/lib/rookery /usr/sbin/nologin\n'],
    // With the colons, a folder that exists keeps its owner and mode.
    ["/etc/tmpfiles.d/rookery.conf", `d ${BACKUPS} :0700 :rookery :rookery\n`],
    [OPTIONS, optionsOf(choices)],
    ...await fromPackage(packages.source, choices)
  ])
  // The guide gives Caddy one address, however many fronts there are.
  const byGuide = packages.installed === undefined
    ? undefined
    : await fromPackage(Machine.locate(machine, packages.installed), { ...choices, fronts: 0 })
  const hashes = { ...ledger.files }
  const steps: Array<Machine.Step> = []
  const toMerge: Array<string> = []
  for (const [path, text] of wanted) {
    const entry = await Machine.unlessMissing(lstat(Machine.locate(machine, path)))
    // A link is a person's work, such as a masked unit.
    const found = entry?.isFile() === true ? await Machine.read(machine, path) : undefined
    const isUntouched = found !== undefined &&
      (hash("sha256", found) === ledger.files[path] || found === byGuide?.get(path) ||
        await isFromDebian(machine, path, found))
    if (found === text || entry === undefined || isUntouched) {
      if (found !== text) steps.push({ text: `write ${path}`, apply: () => Machine.write(machine, path, text) })
    } else if (hash("sha256", text) === ledger.files[path]) {
      if (text === await Machine.read(machine, `${path}.new`)) toMerge.push(path)
      steps.push({ text: `keep ${path}, which was changed` })
    } else {
      toMerge.push(path)
      steps.push({
        text: `keep ${path}, which was changed, and write ${path}.new`,
        apply: () => Machine.write(machine, `${path}.new`, text)
      })
    }
    hashes[path] = hash("sha256", text)
  }
  return { hashes, steps, toMerge }
}
