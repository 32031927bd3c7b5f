/** The text that `rookery start` prints when it is ready: its address, the set-up link, and commands to copy. */
import type { Configuration } from "@rookery/config/internal/Load"
import { withoutPassword } from "@rookery/config/internal/Setting"
import { settings } from "@rookery/config/internal/Settings"
import { resolve } from "node:path"
import * as CellFolder from "../local/CellFolder.ts"
import * as CommandLine from "./CommandLine.ts"
import * as NodeBuild from "./NodeBuild.ts"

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

type Where = Pick<Configuration, (typeof commandLineSettings)[number]>

type Serving = Partial<Pick<Configuration, "publicUrl" | "webApp">>

/**
 * Returns `NAME=value ` for each setting that differs from its default. Paths are absolute, so the commands work in any
 * folder.
 */
const prefixOf = (where: Where): string => {
  const actual = { ...where, dataDir: resolve(where.dataDir) }
  // With DATABASE_URL, the data folder does not matter.
  const defaultFolder = where.databaseUrl === undefined ? resolve(settings.dataDir.fallback) : actual.dataDir
  // Commands find the settings of a cell in its folder.
  const needed = where.databaseUrl === undefined && CellFolder.isCell(where.dataDir)
    ? commandLineSettings.slice(0, commandLineSettings.indexOf("topology"))
    : commandLineSettings
  return needed.filter((key) => actual[key] !== (key === "dataDir" ? defaultFolder : settings[key].fallback))
    .map((key) => `${settings[key].name}=${quote(withoutPassword(`${actual[key]}`))} `).join("")
}

const hiddenPassword = ({ databaseUrl }: Where): string =>
  databaseUrl === undefined || withoutPassword(databaseUrl) === databaseUrl
    ? ""
    : " (with the password of DATABASE_URL instead of ***)"

export interface Addresses {
  /** For clients. */
  readonly url: string
  /** For operators. */
  readonly opsUrl: string
  /** With `--fronts`. `opsUrl` is then that of the runner. */
  readonly frontOpsUrls?: ReadonlyArray<string>
  /** Undefined if the server has an owner. */
  readonly setupLink?: string | undefined
  /** Describes the build of the embedded PostgreSQL. Undefined with `DATABASE_URL`. */
  readonly postgresBuild?: string | undefined
}

/** The line of a start message that says which builds run. */
export const builds = (postgres: string | undefined): string =>
  `Programs: ${NodeBuild.description}${postgres === undefined ? "" : `, ${postgres}`}`

const waysIn = (url: string, { publicUrl = url, webApp = true }: Serving): string =>
  webApp
    ? `Open the web app at ${publicUrl} in a browser, or log in there with any Mastodon client.`
    : `Log in to ${publicUrl} with any Mastodon client.`

const setup = (link: string | undefined, rookery: string): string =>
  link === undefined ? "" : `
This server has no owner yet. Open this link to become its owner and name it. It works once, within 24 hours:

  ${link}

Or give an existing account that role: ${rookery} accounts role NAME owner
`

/** The text at the start of the one-process program. */
export const welcome = (
  version: string,
  { frontOpsUrls = [], opsUrl, postgresBuild, setupLink, url }: Addresses,
  where: Where & Serving
): string => {
  const prefix = prefixOf(where)
  const at = (path: string) => quote(`${url}${path}`)
  return `
Rookery ${version} is running at ${url}
${waysIn(url, where)}
${setup(setupLink, prefix + CommandLine.rookery)}
For scripts, in another terminal${hiddenPassword(where)}:
  ${prefix}${CommandLine.rookery} accounts create ada --email ada@example.org --password correct-horse
  TOKEN=$(${prefix}${CommandLine.quietRookery} accounts token ada)
  curl ${at("/api/v1/statuses")} -H "Authorization: Bearer $TOKEN" -d status="Hello, Rookery"
  curl ${at("/api/v1/timelines/home")} -H "Authorization: Bearer $TOKEN"

Metrics, for operators: ${opsUrl}/metrics${
  frontOpsUrls.map((one, i) => `\n  of front ${i + 1}: ${one}/metrics`).join("")
}
${builds(postgresBuild)}
Data: ${where.databaseUrl === undefined ? where.dataDir : "the database of DATABASE_URL"}. Ctrl-C stops the server.
`
}
