/** The text that `rookery start` prints when it is ready: its address, the set-up link, and commands to copy. */
import type { Configuration } from "@rookery/config/Load"
import { withoutPassword } from "@rookery/config/Setting"
import { prefixOf, type Where } from "../admin/CommandPrefix.ts"
import * as CommandLine from "./CommandLine.ts"
import * as NodeBuild from "./NodeBuild.ts"

const { quote } = CommandLine

type Serving = Partial<Pick<Configuration, "backendOnly" | "publicUrl" | "webApp">>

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

const forPeople = (url: string, where: Where & Serving): string => {
  const prefix = prefixOf(where)
  const at = (path: string) => quote(`${url}${path}`)
  return `${waysIn(url, where)}

For scripts, in another terminal${hiddenPassword(where)}:
  ${prefix}${CommandLine.rookery} accounts create ada --email ada@example.org --password correct-horse
  TOKEN=$(${prefix}${CommandLine.quietRookery} accounts token ada)
  curl ${at("/api/v1/statuses")} -H "Authorization: Bearer $TOKEN" -d status="Hello, Rookery"
  curl ${at("/api/v1/timelines/home")} -H "Authorization: Bearer $TOKEN"`
}

const forApps = (url: string, where: Where): string => {
  const prefix = prefixOf(where)
  return `It is only a back end: reading needs a token, and only the staff can log in.

To add an app and its first user, in another terminal${hiddenPassword(where)}:
  ${prefix}${CommandLine.rookery} apps add Recipes
  KEY=$(${prefix}${CommandLine.quietRookery} apps keys create Recipes | tail -n 1)
  curl ${quote(`${url}/api/x/app/accounts`)} -H "Authorization: Bearer $KEY" -d external_id=42 -d username=grace`
}

/** The text at the start of the one-process program. */
export const welcome = (
  version: string,
  { frontOpsUrls = [], opsUrl, postgresBuild, setupLink, url }: Addresses,
  where: Where & Serving
): string => {
  const prefix = prefixOf(where)
  return `${setup(setupLink, prefix + CommandLine.rookery)}
Rookery ${version} is running at ${url}
${where.backendOnly === true ? forApps(url, where) : forPeople(url, where)}

Metrics, for operators: ${opsUrl}/metrics${
  frontOpsUrls.map((one, i) => `\n  of front ${i + 1}: ${one}/metrics`).join("")
}
${builds(postgresBuild)}
Data: ${where.databaseUrl === undefined ? where.dataDir : "the database of DATABASE_URL"}. Ctrl-C stops the server.
`
}
