/** Follows every page of docs/api on one server. A block of code that no step runs fails the test. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { findBinary } from "@rookery/cluster/servers/Binaries"
import { Cause, Effect } from "effect"
import { readdirSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { call } from "../datacenters/People.ts"
import * as Manual from "../docs/Manual.ts"
import * as Steps from "../docs/Steps.ts"
import * as Terminal from "../docs/Terminal.ts"
import * as Receiver from "../releases/Receiver.ts"
import * as OpenApi from "./OpenApi.ts"
import * as Pages from "./Pages.ts"
import * as Webhooks from "./Webhooks.ts"

/** npm's copy of PostgreSQL has no client. */
const psql = findBinary("psql")

const withPsql = (what: string, step) =>
  psql === undefined ? Effect.sync(() => console.log(`SKIPPED: ${what}, since psql is missing`)) : step

/** In the order of reading. A page without steps must have no blocks. */
const steps = {
  "README.md": Pages.firstRequests,
  "apps.md": Pages.apps,
  "custom-fields.md": Pages.customFields,
  "app-groups.md": Pages.groups,
  "feeds.md": Pages.feeds,
  "import.md": (page, reader) =>
    Effect.andThen(
      Pages.importing(page, reader),
      withPsql("the import of a table", Pages.importingCsv(page.take("CSV"), reader))
    ),
  "webhooks.md": Webhooks.receive,
  "openapi.md": OpenApi.build,
  "mastodon-api.md": Effect.fnUntraced(function*(page, { url }) {
    const { api_versions, version } = (yield* call(`${url}/api/v2/instance`)).json
    const reported = `reports \`${version.split(" ")[0]}\` and \`api_versions.mastodon\` ${api_versions.mastodon}.`
    assert.include(Manual.read("docs/api/mastodon-api.md"), reported)
    assert.deepStrictEqual((yield* call(url + page.inline("oembed"))).json, JSON.parse(page.inline('{"error"')))
  })
}

/** They install from the package, so test/package follows them. */
const installing = ["client.md", "example.md", "live-lists.md", "testing.md"]

const makeReader = Effect.gen(function*() {
  const [DATA_DIR, folder, receiverPort] = [yield* Program.folder, yield* Program.folder, yield* findFreePort]
  const { url } = yield* startOne(DATA_DIR, Receiver.env)
  const { postgresUrl } = JSON.parse(Manual.read(join(DATA_DIR, "one.json")))
  symlinkSync(join(Manual.checkout, "node_modules"), join(folder, "node_modules"))
  const terminal = yield* Terminal.open({ DATA_DIR })
  yield* terminal.type(`
    rookery() { '${process.execPath}' '${Program.rookery()}' "$@"; }
    curl() { command curl --silent --show-error --fail-with-body "$@"; }
    psql() { '${psql}' --no-psqlrc --set ON_ERROR_STOP=1 '${postgresUrl}' "$@"; }
    cd '${folder}'`)
  return { url, folder, terminal, receiverPort }
})

/** The server's own database and user are called `rookery` too. */
const makeDatabase = (terminal: Terminal.Terminal) => {
  const block = Steps.notRun["needs root and systemd"].find((one) => one.includes("psql <<END"))
  const command = block.slice(block.indexOf("psql <<END"), block.indexOf("\nEND") + 4)
  return terminal.run(`PG=secret; ${command.replaceAll("rookery", "installed")}`)
}

it.live("the pages of the API work as they are written", () =>
  Effect.gen(function*() {
    const reader = yield* makeReader
    const addresses = {
      "http://127.0.0.1:8080": reader.url,
      "ws://127.0.0.1:8080": reader.url.replace("http", "ws"),
      "https://bot.example.org": `http://127.0.0.1:${reader.receiverPort}`,
      "listen(4000": `listen(${reader.receiverPort}`
    }
    const follow = Effect.fnUntraced(function*(name: string) {
      const page = Manual.open(`docs/api/${name}`, addresses)
      if (name in steps) yield* steps[name](page, reader)
      page.assertAllTaken()
    }, Effect.scoped)

    const failures = []
    for (const name of new Set([...Object.keys(steps), ...readdirSync(join(Manual.checkout, "docs/api"))])) {
      if (installing.includes(name)) continue
      yield* Effect.catchCause(
        follow(name),
        (cause) => Effect.succeed(failures.push(`${name}: ${Cause.pretty(cause)}`))
      )
    }
    assert.strictEqual(failures.length, 0, failures.join("\n\n"))
    yield* withPsql("the SQL of the guide to installing", makeDatabase(reader.terminal))
  }), 900_000)
