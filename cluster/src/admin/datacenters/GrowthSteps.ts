/** Says what to start and restart after `datacenters grow`. */
import { settings } from "@rookery/config/Settings"
import { Effect } from "effect"
import { join } from "node:path"
import * as SiteCells from "../../local/SiteCells.ts"
import * as CommandLine from "../../programs/CommandLine.ts"
import * as CellAddresses from "./CellAddresses.ts"
import type { Cell, Grown } from "./Grow.ts"

/**
 * The command works in the environment of this one. That would win over the cell's file, so the command empties what
 * belongs to another cell, or is no longer true.
 */
export const startCommand = ({ dataDir, entry, settings: inFile }: Cell, own: string): string => {
  const emptied = SiteCells.ownSettings.map((key) => settings[key].name).filter((name) => {
    const value = process.env[name]
    return name !== "DATA_DIR" && !!value && (entry.name !== own || (inFile[name] ?? value) !== value)
  })
  return `     ${emptied.map((name) => `${name}= `).join("")}DATA_DIR=${
    CommandLine.quote(dataDir!)
  } ${CommandLine.start}`
}

/** For a cell that `rookery start` runs with all its servers. */
const stepsHere = (cell: Cell, own: string, isRunning: boolean): ReadonlyArray<string> => {
  const { name } = cell.entry
  if (isRunning && !cell.needsRestart) return []
  const what = isRunning || name === own
    ? `Stop ${name} if it runs, and start it with the same other settings and flags as before`
    : `Start ${name}, with the same other settings as this server`
  return [`${what}:\n${startCommand(cell, own)}`]
}

export const busLogin = 'For a cluster, NATS_URL needs the login of the user "bus" in that nats.conf.'

const stepsOfNew = ({ entry: { fronts, name }, folder }: Cell): ReadonlyArray<string> => [
  `Copy ${folder} to the machines of ${name}, and start its NATS server with the nats.conf in it. ${busLogin}`,
  `Start ${name} with that folder as DATA_DIR, its own DATABASE_URL, and the same other settings as this server: ` +
  `"rookery start", or "rookery migrate", runners and fronts. The other cells must reach it at ${fronts!.join(", ")}.`
]

const stepsOfFirst = ({ dataDir, entry: { fronts, name }, folder }: Cell): ReadonlyArray<string> => [
  `Start or restart the NATS server of ${name} with ${join(folder, "nats.conf")}. ${busLogin}`,
  `Restart all processes of ${name} with DATA_DIR=${CommandLine.quote(dataDir!)}. Other machines need cell.env, ` +
  `site/topology.json and site/${name} from that folder. The other cells must reach it at ${fronts!.join(", ")}.`
]

const stepsOfKnown = ({ entry: { name }, folder, needsRestart }: Cell): ReadonlyArray<string> => [
  `Give the NATS servers of ${name} nats-accounts.conf and nats-remotes.conf from ${folder}, and restart them one by one.`,
  `Give the processes of ${name} ${join(folder, "..", "topology.json")} and ${join(folder, "links.json")}. ` +
  (needsRestart ? "Then restart them." : "They read them while they run.")
]

export const notesOn = (cells: ReadonlyArray<Cell>): ReadonlyArray<string> => [
  ...cells.some(({ dataDir, entry }) => dataDir === undefined || CellAddresses.hasNamedFronts(entry))
    ? ["TRUSTED_PROXIES of each cell must cover the IP addresses of the fronts of all others."]
    : [],
  ...cells.filter(({ settings }) => settings["HOST"] !== undefined).map(({ entry: { fronts, name, nats } }) =>
    `${name} listens on all addresses: let only the other cells reach ${fronts![0]} and ${nats!.leafUrl}.`
  )
]

export const notesOnBackups = ({ backupTo, cells, own }: Grown, added: string): ReadonlyArray<string> => [
  `"${CommandLine.rookery} backup" has only the cell ${own}, and still exits with 0. If a timer runs it, change that ` +
  `to "${CommandLine.rookery} site backup", or set BACKUP_TO.`,
  backupTo !== undefined && cells.some(({ entry, settings }) => entry.name === added && "BACKUP_TO" in settings)
    ? `${added} makes its own nightly backups in ${backupTo}: its cell.env has the BACKUP settings of this command.`
    : `Each cell makes only its own nightly backups: give ${added} BACKUP_TO and the other BACKUP settings too.`
]

export const describe = Effect.fnUntraced(function*(grown: Grown, added: string) {
  const { cells, hasChanged, own, wasAlone } = grown
  const steps: Array<string> = []
  const untouched: Array<string> = []
  for (const cell of cells) {
    const { name } = cell.entry
    if (cell.runsNats) {
      const here = stepsHere(cell, own, yield* CellAddresses.isRunning(cell.entry))
      steps.push(...here)
      if (here.length === 0) untouched.push(name)
    } else if (name === added) steps.push(...stepsOfNew(cell))
    else steps.push(...wasAlone && name === own ? stepsOfFirst(cell) : stepsOfKnown(cell))
  }
  steps.push(
    `Wait until "${CommandLine.rookery} datacenters cells" shows ${added} as open. It then gets new accounts. Invited people join their inviter's cell until you close that cell.`
  )
  return [
    hasChanged
      ? `${wasAlone ? `This server is now the cell ${own}, and ` : ""}${added} is added. Next:`
      : `${added} is a cell already, and nothing was changed. Unless you have done so:`,
    ...steps.map((step, i) => `${i + 1}. ${step}`),
    ...untouched.length > 0 ? [`No restart is needed for ${untouched.join(", ")}.`] : [],
    ...notesOn(cells),
    ...notesOnBackups(grown, added)
  ].join("\n")
})
