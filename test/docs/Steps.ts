/**
 * The commands of the README and of the guides to installing. They take long, so the tests that start these programs
 * anyway run them. `guides.test.ts` fails for a block that is not named here, and knip for an unused step.
 */
import { assert } from "@effect/vitest"
import * as Manual from "./Manual.ts"

export const readme = Manual.open("README.md")
export const install = Manual.open("docs/operations/install.md")
export const singleServer = Manual.open("docs/operations/single-server.md")

const commands = (block: string, count: number): ReadonlyArray<string> => {
  const found = Manual.commandsOf(block)
  assert.lengthOf(found, count, "name each command of this block in test/docs/Steps.ts, and run it in a test")
  return found
}

export const [demo, start, fastTests] = commands(readme.take("Try it"), 3)
export const [pack, installPacked, startPacked] = commands(readme.take("Try it"), 3)
export const cells = readme.inline("npm run cluster")
export const [installTarball, installFromGit, startInstalled] = commands(install.take("The package"), 3)
export const [installPackages, installForServer, installServer] = commands(singleServer.take("Install"), 3)
export const uninstall = install.take("Uninstall")
export const cluster = Manual.open("docs/operations/growing.md").inline("npm run cluster --")

const takeAll = (heading: string, count: number) => Array.from({ length: count }, () => install.take(heading))

/** Blocks that no test can run, with the reason. Tests check what they name, and run the parts that need nothing. */
export const notRun = {
  "is a drawing": [readme.take("How it works", "")],
  "needs root and systemd": [...takeAll("By hand", 5), install.take("Run commands, stop and start")],
  // `test/package/systemd` types commands like these, with its own paths.
  "needs an installed server": [
    "Back up",
    "Back up",
    "Check the server",
    "On the same machine",
    "On a new machine",
    "Upgrade"
  ].map((heading) => singleServer.take(heading)),
  "needs Docker": [...takeAll("With Docker Compose", 2), install.take("Run commands, stop and start")],
  // `test/kubernetes` runs those of their commands that need no running pod.
  "needs Kubernetes": [...takeAll("On Kubernetes", 2), install.take("Run commands, stop and start")],
  "needs root and a domain": [install.take("TLS and proxy"), install.take("With nginx")],
  "needs root, and closes the machine's ports": takeAll("Firewall", 1)
}
