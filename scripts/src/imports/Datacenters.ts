/**
 * Keeps the code for several datacenters in one place. The rest of the project works the same with one or with many: it
 * calls ports, and never asks how many there are.
 */
import type { SourceFacts } from "./SourceFile.ts"

/** Files and folders that may import the package `datacenters`, or ask how many datacenters there are. */
const MAY_KNOW = [
  "packages/datacenters/",
  // Reads and checks the topology.
  "config/",
  // Decides which ports programs and commands get.
  "cluster/src/dependencies/OtherDatacenters.ts",
  "cluster/src/dependencies/TopologyWatch.ts",
  "cluster/src/admin/datacenters/OtherDatacenters.ts",
  "cluster/src/admin/graph/ImportReserved.ts",
  // Commands that exist only with several datacenters.
  "cluster/src/admin/datacenters/AddDatacenters.ts",
  "cluster/src/admin/datacenters/BackupOwner.ts",
  "cluster/src/admin/datacenters/CellAddresses.ts",
  "cluster/src/admin/datacenters/Cells.ts",
  "cluster/src/admin/datacenters/FirstCell.ts",
  "cluster/src/admin/datacenters/Grow.ts",
  "cluster/src/admin/datacenters/MoveAccount.ts",
  "cluster/src/admin/datacenters/Rejoin.ts",
  "cluster/src/admin/datacenters/RejoinReport.ts",
  "cluster/src/admin/datacenters/LinkStatus.ts",
  "cluster/src/admin/datacenters/split/",
  "cluster/src/admin/TopologyReport.ts",
  "cluster/src/backup/site/",
  "cluster/src/commands/Datacenters.ts",
  "cluster/src/doctor/LinkChecks.ts",
  "cluster/src/doctor/MachineChecks.ts",
  // Asks each datacenter, and names those that do not answer.
  "cluster/src/admin/datacenters/ErasureReport.ts",
  // Runs several datacenters on one machine.
  "cluster/src/local/",
  "cluster/src/demo/cells/",
  "cluster/src/admin/Database.ts",
  "scripts/src/"
]

/** Names in code that lists datacenters, or asks how many there are. */
const TELLING_NAMES: ReadonlySet<string> = new Set(["datacenters", "Datacenters", "isSingle", "topology", "Topology"])

/** Returns the problems of a source file that is no test, as `path:line: problem`. */
export const datacenterProblems = (path: string, { imports, usesOf }: SourceFacts): Array<string> => {
  if (MAY_KNOW.some((allowed) => path.startsWith(allowed))) return []
  const wrongImports = imports.filter(({ text }) => text.startsWith("@rookery/datacenters/"))
  return [...wrongImports, ...usesOf(TELLING_NAMES)].map(({ line, text }) =>
    `${path}:${line}: only a few files know of other datacenters; use a port (${text})`
  )
}
