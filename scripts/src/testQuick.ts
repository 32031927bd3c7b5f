/** `npm run test:quick [-- vitest arguments]`: the tests that need no server. `--watch` repeats them after changes. */
import { fileURLToPath } from "node:url"
import { parseCLI, startVitest } from "vitest/node"
import { findTests, makeFinder, needsNothing } from "./testing/Needs.ts"
import { SERVERS_VARIABLE } from "./testing/Servers.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const { filter, options } = parseCLI(["vitest", ...process.argv.slice(2)])
const needsOf = makeFinder(root)
// Leaving out the others, instead of listing these, lets the watch mode find new files.
const exclude = findTests(root).filter((test) => !needsNothing(needsOf([test])))

process.env[SERVERS_VARIABLE] = "{}"
const vitest = await startVitest("test", filter, { watch: false, isolate: false, ...options, root, exclude })
if (!vitest.shouldKeepServer()) await vitest.exit()
