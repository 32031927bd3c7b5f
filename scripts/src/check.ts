/** `npm run check`: all static checks. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { Effect } from "effect"
import { fileURLToPath } from "node:url"
import { writeClientTypes } from "./package/ClientTypes.ts"
import { runChecks } from "./testing/Checks.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))

const main = Effect.gen(function*() {
  yield* Effect.promise(() => writeClientTypes(root))
  const failed = (yield* runChecks(root)).filter(({ isGood }) => !isGood)
  if (failed.length === 0) return
  for (const { name, output } of failed) console.error(`\n✗ ${name}\n${output}`)
  console.error(`\nFailed: ${failed.map(({ name }) => name).join(", ")}`)
  process.exitCode = 1
})

if (process.argv.length > 2) {
  console.error("npm run check takes no arguments: it checks the whole checkout")
  process.exit(2)
}
NodeRuntime.runMain(main)
