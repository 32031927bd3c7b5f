/** Describes the data of a server, so that an operator can tell which database a command has found. */
import { load } from "@rookery/config/Load"
import { withoutPassword } from "@rookery/config/Setting"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as Contents from "@rookery/store/backup/Contents"
import { Effect } from "effect"
import { resolve } from "node:path"
import { counted } from "../../admin/Figures.ts"
import { quote, rookery } from "../../programs/CommandLine.ts"

/** The data folder, or DATABASE_URL without the password. */
export const location = Effect.map(
  load,
  ({ dataDir, databaseUrl }) => databaseUrl === undefined ? resolve(dataDir) : withoutPassword(databaseUrl)
)

/** The prefix of printed commands for this database. DATABASE_URL may have a password, and so is not printed. */
export const command = Effect.map(
  load,
  ({ dataDir, databaseUrl }) =>
    databaseUrl === undefined
      ? { rookery: `DATA_DIR=${quote(resolve(dataDir))} ${rookery}`, condition: "" }
      : { rookery, condition: ", with the same DATABASE_URL" }
)

const nameOf = ({ title }: Contents.Summary): string =>
  title === undefined ? "a server without a name" : `the server ${TerminalText.quoted(title)}`

export const contentsOf = (summary: Contents.Summary): string =>
  `${nameOf(summary)} with ${counted(summary.accounts, "account")}${
    summary.newestAt === undefined ? "" : ` and data up to ${new Date(summary.newestAt).toISOString()}`
  }`

/** Such as `/var/lib/rookery has the server "Club" with 3 accounts, …`. */
export const describe = Effect.zipWith(
  location,
  Contents.summary,
  (where, summary) => `${where} has ${summary === undefined ? "no tables of Rookery" : contentsOf(summary)}`
)
