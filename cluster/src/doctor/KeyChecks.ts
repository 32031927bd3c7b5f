/** Checks the key that encrypts secrets. */
import type { Configuration } from "@rookery/config/Load"
import { Effect } from "effect"
import * as Keys from "../secrets/Keys.ts"
import * as Report from "../secrets/Report.ts"
import type { Group } from "./Check.ts"
import * as PostgresChecks from "./PostgresChecks.ts"

/** Without `postgresUrl`, the embedded database is stopped. */
export const make = (configuration: Configuration, postgresUrl: string | undefined): Group => {
  const keyring = Keys.keyringOf(configuration)
  return [{
    name: "Encryption of secrets",
    ...postgresUrl === undefined
      ? { run: Effect.succeed(Report.ofSettings(keyring)) }
      : { run: PostgresChecks.on(postgresUrl, Report.ofDatabase(keyring)), needs: ["Postgres schema"] },
    advise: () => 'run "npm run rookery -- secrets status"'
  }]
}
