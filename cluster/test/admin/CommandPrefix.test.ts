import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import { Effect } from "effect"
import { inAdvice, inNewTerminal } from "../../src/admin/CommandPrefix.ts"
import { withEnvironment } from "../../src/local/CellFolder.ts"
import { quote, rookery } from "../../src/programs/CommandLine.ts"

const cd = `cd ${quote(process.cwd())} && `
const DATABASE_URL = "postgres://rookery:secret@db/rookery"

it.each([
  ["rookery", { DATA_DIR: "/srv/my data" }, true, "DATA_DIR='/srv/my data' rookery"],
  ["rookery", {}, true, `${cd}rookery`],
  ["rookery", { DATABASE_URL }, false, "rookery"],
  ["npx rookery", { DATABASE_URL }, false, `${cd}npx rookery`],
  // A front of `--fronts` gets the embedded database as a URL.
  ["npx rookery", { DATABASE_URL, DATA_DIR: "/srv/data" }, true, `${cd}DATA_DIR=/srv/data npx rookery`]
])("%s with %o finds its server from a new terminal", async (command, env, isEmbedded, expected) => {
  const configuration = await Effect.runPromise(withEnvironment(env)(load))
  assert.strictEqual(inNewTerminal(configuration, isEmbedded, command), expected)
})

it.each([
  [{ DATA_DIR: "/srv/data" }, `Run “DATA_DIR=/srv/data ${rookery} doctor”.`],
  [
    { DATABASE_URL: "postgres://db/rookery" },
    `Run “DATABASE_URL=${quote("postgres://db/rookery")} ${rookery} doctor”.`
  ],
  [{ DATABASE_URL }, `Run “${rookery} doctor”. Use the same DATABASE_URL as for this command.`],
  [
    { DATABASE_URL, SHARDS_PER_GROUP: "31" },
    `Run “SHARDS_PER_GROUP=31 ${rookery} doctor”. Use the same DATABASE_URL as for this command.`
  ]
])("the doctor's advice with %o works in the same terminal", async (env, expected) => {
  const configuration = await Effect.runPromise(withEnvironment(env)(load))
  assert.strictEqual(inAdvice("Run “rookery doctor”.", configuration), expected)
  assert.strictEqual(inAdvice("Free some space.", configuration), "Free some space.")
})
