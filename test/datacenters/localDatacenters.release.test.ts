/** Tests the README's `npm run cluster`: three cells that look like one server, and whose links an operator can cut. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Schedule } from "effect"
import { readFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"
import * as Steps from "../docs/Steps.ts"
import * as Terminal from "../docs/Terminal.ts"
import { startTestBrowser } from "../web/Browser.ts"
import { meetAcrossCells } from "./AcrossCells.ts"

interface ClusterFile {
  readonly siteUrl: string
  readonly datacenters: ReadonlyArray<
    { readonly name: string; readonly frontsUrl: string; readonly envFile: string; readonly servers?: object }
  >
  readonly members: ReadonlyArray<
    { readonly datacenter: string; readonly kind: string; readonly url: string; readonly opsUrl: string }
  >
}

const startLimitMillis = 220_000

const readCluster = (dataDir: string) =>
  Effect.promise(async () => JSON.parse(await readFile(join(dataDir, "cluster.json"), "utf8")) as ClusterFile)

const readEnv = (file: string) =>
  Effect.promise(async () =>
    Object.fromEntries(
      (await readFile(file, "utf8")).trim().split("\n").map((line) => {
        const at = line.indexOf("=")
        return [line.slice(0, at), line.slice(at + 1)]
      })
    ) as Record<string, string>
  )

const get = (url: string) => Effect.promise(() => fetch(url, { signal: AbortSignal.timeout(20_000) }))

/** Waits until a process reports that its link to `datacenter` is up (1) or down (0). */
const linkIs = (url: string, datacenter: string, up: 0 | 1) =>
  Effect.flatMap(get(`${url}/metrics`), (response) => Effect.promise(() => response.text())).pipe(
    Effect.filterOrFail((text) => text.includes(`rookery_link_up{datacenter="${datacenter}"} ${up}`)),
    Effect.retry({ schedule: Schedule.spaced("250 millis"), times: 240 })
  )

const tokenOf = (env: Readonly<Record<string, string>>, dataDir: string, name: string) =>
  Effect.map(Program.run("rookery", ["accounts", "token", name], { DATA_DIR: dataDir, ...env }), ({ output }) => {
    const token = /^0\.[\w-]{43}$/m.exec(output)?.[0]
    return token ?? assert.fail(`no token of datacenter 0 in: ${output}`)
  })

describe("the local cells", () => {
  it.live(
    "serve a browser at one address, survive cut links and restarts, and create different ids",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const cli = (env: Readonly<Record<string, string>>, ...args: ReadonlyArray<string>) =>
          Effect.tap(
            Program.run("rookery", args, { DATA_DIR: dataDir, ...env }),
            ({ code, output }) => Effect.sync(() => assert.strictEqual(code, 0, output))
          )
        const names = ["east", "west", "south"]
        for (const name of names) yield* preparePostgres(join(dataDir, "cells", name, "postgres"))
        const cluster = yield* Terminal.start(`${Steps.cells} -- --latency-ms 20`, { DATA_DIR: dataDir })
        yield* cluster.says(/The cells run\./, startLimitMillis)
        const { datacenters, members, siteUrl } = yield* readCluster(dataDir)
        assert.deepStrictEqual(datacenters.map(({ name }) => name), names)
        assert.strictEqual(members.length, 6)
        for (const { datacenter, opsUrl } of members) {
          for (const other of names.filter((name) => name !== datacenter)) yield* linkIs(opsUrl, other, 1)
        }
        yield* Effect.scoped(
          Effect.flatMap(
            startTestBrowser,
            (browser) => Effect.promise(() => meetAcrossCells({ browser, url: siteUrl }))
          )
        )

        const [east, west] = [datacenters[0]!, datacenters[1]!]
        yield* cli({}, "cluster", "cut", "east", "west", "--one-way")
        const eastFront = members.find(({ datacenter, kind }) => datacenter === "east" && kind === "front")!
        yield* linkIs(eastFront.opsUrl, "west", 0)
        assert.strictEqual((yield* get(`${eastFront.url}/ready`)).status, 200)
        yield* cli({}, "cluster", "heal", "east", "west")
        yield* linkIs(eastFront.opsUrl, "west", 1)

        assert.match(
          (yield* Program.run("rookery", ["accounts", "list"], { DATA_DIR: dataDir })).output,
          /several datacenters run here/
        )
        for (const { envFile, frontsUrl, name } of [east, west]) {
          yield* cli(
            yield* readEnv(envFile),
            "accounts",
            "create",
            name,
            "--email",
            `${name}@example.org`,
            "--password",
            "correct-horse"
          )
          const account = yield* Effect.promise(async () =>
            (await fetch(`${frontsUrl}/api/v1/accounts/lookup?acct=${name}`)).json()
          )
          const machine = Snowflake.machineOf(BigInt((account as { readonly id: string }).id))
          assert.strictEqual(names[Math.floor(machine / 128)], name)
        }

        const eastEnv = yield* readEnv(east.envFile)
        const asEast = { headers: { authorization: `Bearer ${yield* tokenOf(eastEnv, dataDir, "east")}` } }
        const whoAmI = Effect.promise(() => fetch(`${west.frontsUrl}/api/v1/accounts/verify_credentials`, asEast))
        const me = yield* Effect.flatMap(whoAmI, (response) => Effect.promise(() => response.json()))
        assert.strictEqual(
          (me as { readonly username: string }).username,
          "east",
          "the west's front forwards requests of the east's users"
        )
        const again = ["accounts", "create", "West", "--email", "other@example.org", "--password", "correct-horse"]
        const refused = yield* Program.run("rookery", again, { DATA_DIR: dataDir, ...eastEnv })
        assert.match(refused.output, /the name is taken/, "only one datacenter decides about a name")

        const cells = yield* cli(eastEnv, "datacenters", "close")
        assert.match(cells.output, /east +closed +\d accounts\nwest +open +\d accounts\nsouth +open/)

        // The command waits at most 2 s for metrics, so a busy machine may need a second attempt.
        const status = Effect.map(cli(eastEnv, "datacenters", "status"), ({ output }) => output)
        const isComplete = (text: string) =>
          /this is east\nwest +connected, \d+ messages? to read\n[^]*0 messages refused\nto be sent: \d+ changes?,/
            .test(
              text
            )
        const shown = yield* Effect.repeat(status, { until: isComplete, times: 5 })
        assert.isTrue(isComplete(shown), shown)
        assert.match((yield* cli({}, "cluster", "stop-datacenter", "west")).output, /west stopped/)
        yield* linkIs(eastFront.opsUrl, "west", 0)
        assert.isUndefined((yield* readCluster(dataDir)).datacenters[1]!.servers)
        yield* cli({}, "cluster", "start-datacenter", "west")
        yield* linkIs(eastFront.opsUrl, "west", 1)
        assert.strictEqual((yield* get(`${west.frontsUrl}/api/v1/accounts/lookup?acct=west`)).status, 200)
        yield* cli({}, "cluster", "add-runner", "--datacenter", "west")
        assert.match((yield* cli({}, "cluster", "status")).output, /west[^]*runner 2/)

        cluster.kill("SIGINT")
        assert.strictEqual((yield* cluster.ended).code, 0)
      })),
    400_000
  )
})
