/** The text that the single process prints when it is ready: its address, the set-up link, and commands to copy. */
import type { Configuration } from "@rookery/config/internal/Load"
import { withoutPassword } from "@rookery/config/internal/Setting"
import { settings } from "@rookery/config/internal/Settings"
import { resolve } from "node:path"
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

type Where = Pick<Configuration, (typeof commandLineSettings)[number]>

type Serving = Partial<Pick<Configuration, "publicUrl" | "webApp">>

/** Quotes a value for the shell if necessary. */
const quote = (value: string): string =>
  /^[\w./:@%+,-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`

/**
 * Returns `NAME=value ` for each setting that differs from its default. Paths are absolute, so the commands work in any
 * folder.
 */
const prefixOf = (where: Where): string => {
  const actual = { ...where, dataDir: resolve(where.dataDir) }
  // With DATABASE_URL, the data folder does not matter.
  const defaultFolder = where.databaseUrl === undefined ? resolve(settings.dataDir.fallback) : actual.dataDir
  return commandLineSettings.filter((key) =>
    actual[key] !== (key === "dataDir" ? defaultFolder : settings[key].fallback)
  )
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
  { opsUrl, postgresBuild, setupLink, url }: Addresses,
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

Metrics, for operators: ${opsUrl}/metrics
${builds(postgresBuild)}
Data: ${where.databaseUrl === undefined ? where.dataDir : "the database of DATABASE_URL"}. Ctrl-C stops the server.
`
}
