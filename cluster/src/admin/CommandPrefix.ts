/** What people must type before a command, so that it finds the data of this server. */
import type { Configuration } from "@rookery/config/Load"
import { withoutPassword } from "@rookery/config/Setting"
import { settings } from "@rookery/config/Settings"
import { resolve } from "node:path"
import * as CellFolder from "../local/CellFolder.ts"
import * as CommandLine from "../programs/CommandLine.ts"

/** Settings that the CLI needs with the same values as the server, to find its database and to create ids. */
const commandLineSettings = [
  "databaseUrl",
  "dataDir",
  "shardsPerGroup",
  "topology",
  "datacenter",
  "linkCredentials"
] as const

const { quote } = CommandLine

export type Where = Pick<Configuration, (typeof commandLineSettings)[number]>

/**
 * Returns `NAME=value ` for each setting that differs from its default, except `omitted`. Paths are absolute, so the
 * commands work in any folder.
 */
export const prefixOf = (where: Where, omitted?: keyof Where): string => {
  const actual = { ...where, dataDir: resolve(where.dataDir) }
  // With DATABASE_URL, the data folder does not matter.
  const defaultFolder = where.databaseUrl === undefined ? resolve(settings.dataDir.fallback) : actual.dataDir
  // Commands find the settings of a cell in its folder.
  const needed = where.databaseUrl === undefined && CellFolder.isCell(where.dataDir)
    ? commandLineSettings.slice(0, commandLineSettings.indexOf("topology"))
    : commandLineSettings
  return needed.filter((key) => key !== omitted)
    .filter((key) => actual[key] !== (key === "dataDir" ? defaultFolder : settings[key].fallback))
    .map((key) => `${settings[key].name}=${quote(withoutPassword(`${actual[key]}`))} `).join("")
}

/**
 * Completes each “rookery …” in `advice`, so that it works when it is pasted into the same terminal. A `DATABASE_URL`
 * with a password is not repeated: it is a secret, and a masked copy would override the exported one.
 */
export const inAdvice = (advice: string, where: Where): string => {
  const isSecret = where.databaseUrl !== undefined && withoutPassword(where.databaseUrl) !== where.databaseUrl
  const parts = advice.split("“rookery ")
  const prefix = prefixOf(where, isSecret ? "databaseUrl" : undefined)
  const completed = parts.join(`“${prefix}${CommandLine.rookery} `)
  return isSecret && parts.length > 1 ? `${completed} Use the same DATABASE_URL as for this command.` : completed
}

/**
 * Returns all that comes before a subcommand in a new terminal on this machine, for the web app. It never has
 * `DATABASE_URL`, which is the operator's secret.
 */
export const inNewTerminal = (where: Where, isEmbedded: boolean, rookery = CommandLine.rookery): string => {
  const prefix = isEmbedded ? prefixOf({ ...where, databaseUrl: undefined }) : ""
  const needsFolder = rookery !== "rookery" || (isEmbedded && !prefix.startsWith("DATA_DIR="))
  return `${needsFolder ? `cd ${quote(process.cwd())} && ` : ""}${prefix}${rookery}`
}
