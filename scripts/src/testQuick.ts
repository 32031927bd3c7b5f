/** `npm run test:quick [-- vitest arguments]`: the tests that need no server. `--watch` repeats them after changes. */
import { availableParallelism } from "node:os"
import { fileURLToPath } from "node:url"
import { parseCLI, startVitest } from "vitest/node"
import { findTests, makeFinder, needsNothing, TEST_FILES } from "./testing/Needs.ts"
import { runAsBatch } from "./testing/Scheduling.ts"
import { SERVERS_VARIABLE } from "./testing/Servers.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const { filter, options } = parseCLI(["vitest", ...process.argv.slice(2)])
const needsOf = makeFinder(root)
// Leaving out the others, instead of listing these, lets the watch mode find new files.
const exclude = findTests(root).filter((test) => !needsNothing(needsOf([test])))

runAsBatch()
process.env[SERVERS_VARIABLE] = "{}"
const vitest = await startVitest("test", filter, {
  config: false,
  root,
  include: TEST_FILES,
  exclude,
  globalSetup: ["test/setup/globalSetup.ts"],
  setupFiles: ["test/setup/seedProperties.ts"],
  execArgv: ["--import", import.meta.resolve("./cacheResolutions.ts")],
  watch: false,
  // Loading the modules again for each file would take longer than the tests.
  isolate: false,
  // Some files mostly wait.
  maxWorkers: availableParallelism() + 1,
  // With the machine's own value, one file would use up a warning that another expects.
  env: { NODE_EXTRA_CA_CERTS: "" },
  testTimeout: 60_000,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  ...options
})
if (!vitest.shouldKeepServer()) await vitest.exit()
