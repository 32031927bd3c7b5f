/** What `rookery datacenters split` tells the operator. */
import type { Plan } from "@rookery/datacenters/split/data/Plan"
import { join } from "node:path"
import * as CommandLine from "../../../programs/CommandLine.ts"
import { count, counted } from "../../Figures.ts"
import type { Grown, Layout } from "../Grow.ts"
import * as GrowthSteps from "../GrowthSteps.ts"
import type { Copy } from "./Copy.ts"

export const ofPlan = ({ inseparable, leaves, stays }: Plan, from: string, to: string): string => {
  const accounts = stays.accounts + leaves.accounts
  return [
    `${from} keeps ${counted(stays.accounts, "account")} with ${counted(stays.posts, "post")}`,
    `${to} gets ${counted(leaves.accounts, "account")} with ${counted(leaves.posts, "post")}`,
    ...inseparable === 0 ? [] : [
      `${count(inseparable)} of ${
        counted(accounts, "account")
      } cannot be separated from each other, since they were made or used under 0.11 or earlier`
    ],
    ...inseparable * 2 > accounts
      ? [`warning: these are most of the accounts, so a split takes little off ${from}`]
      : []
  ].join("\n")
}

/** For the NATS servers that the operator runs. */
export const ofLinkFiles = ({ added, all, folder, known, local }: Layout): ReadonlyArray<string> =>
  all.filter(({ name }) => !local.includes(name)).map(({ name }) =>
    name === added || known.length === 0
      ? `The NATS server of ${name} needs the nats*.conf from ${join(folder, name)}. ${GrowthSteps.busLogin}`
      : `The NATS servers of ${name} need nats-accounts.conf and nats-remotes.conf from ${
        join(folder, name)
      }, and a restart, ` +
        "one by one. Its processes need the links.json from there."
  )

export const ofTopology = ({ cells, own }: Grown, to: string, folder: string): ReadonlyArray<string> =>
  cells.filter(({ entry, runsNats }) => entry.name !== own && entry.name !== to && !runsNats).map((
    { entry: { name } }
  ) => `Give the processes of ${name} ${join(folder, "topology.json")} now. They read it while they run.`)

const afterCopy: Readonly<Record<Copy["kind"], ReadonlyArray<string>>> = {
  folder: [],
  database: [],
  standby: ["Drop the standby's replication slot, if it had one, and its copies of other databases."]
}

export const ofEnd = (grown: Grown, to: string, copy: Copy): string => {
  const { cells, own } = grown
  const isHalf = (name: string) => name === own || name === to
  const starts = cells.filter(({ entry, needsRestart }) => isHalf(entry.name) || needsRestart).map((cell) => {
    const { name } = cell.entry
    const start = `${isHalf(name) ? "Start" : "Restart"} ${name}`
    if (cell.runsNats) {
      return `${start}, with the same other settings as ${name === to ? own : "before"}:\n${
        GrowthSteps.startCommand(cell, own)
      }`
    }
    if (name === to) {
      return `Copy ${cell.folder} to the machines of ${to}. Start ${to} with that folder as DATA_DIR, its own Redis and NATS, and the same other settings as ${own}.`
    }
    return `${start} with the new topology.json${
      cell.dataDir === undefined ? "" : `, and the cell.env in ${cell.dataDir}`
    }.`
  })
  const steps = [
    ...starts,
    `Make a backup of each half. Earlier backups of ${own} fit neither.`,
    ...afterCopy[copy.kind]
  ]
  return [
    `${own} is split into ${own} and ${to}. Next:`,
    ...steps.map((step, i) => `${i + 1}. ${step}`),
    `Each half now deletes the other's data in the background. "${CommandLine.rookery} datacenters status" shows how far it is.`,
    "Both halves use the same media store, for good.",
    ...GrowthSteps.notesOn(cells),
    ...GrowthSteps.notesOnBackups(grown, to)
  ].join("\n")
}
