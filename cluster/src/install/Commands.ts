/** Runs commands of an installed package, as the user and with the settings of the server. */
import * as Machine from "./Machine.ts"

/** The settings of the operator's shell do not reach it. */
export const lineOf = (release: string, ...args: ReadonlyArray<string>): [string, ...Array<string>] => [
  "env",
  "-i",
  `PATH=${Machine.SERVICE_PATH.join(":")}`,
  `${release}/cluster/deploy/systemd/rookery`,
  ...args
]

/** What `rookery database` says. It also works with a schema that is not the package's. */
export const askDatabase = async (machine: Machine.Machine, release: string) => {
  const said = await machine.run(...lineOf(release, "database"))
  return {
    description: said.split("\n")[0]!,
    schema: /^schema: (\w{1,100})$/m.exec(said)?.[1],
    hasAccounts: /^accounts: [1-9]/m.test(said)
  }
}
