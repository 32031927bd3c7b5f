/** Names of the first release still work, each with one warning. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Derive from "@rookery/cluster/programs/Derive"
import { load } from "@rookery/config/Load"
import { oldNames } from "@rookery/observe/OldNames"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { ConfigProvider, Effect } from "effect"
import { readFileSync } from "node:fs"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"

const loadFrom = (env: Record<string, string>) =>
  Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))

const warningsIn = ({ output }: Program.Ended) => output.split("\n").filter((line) => line.includes("deprecated"))

describe("an old name", () => {
  it.effect.each(Object.entries(oldNames.settings))(
    "such as %s sets the same, unless the new one is set too",
    ([old, name]) =>
      Effect.gen(function*() {
        const expected = yield* loadFrom({ [name]: "123" })
        assert.notDeepEqual(expected, yield* loadFrom({}))
        assert.deepStrictEqual(yield* loadFrom({ [old]: "123" }), expected)
        assert.deepStrictEqual(yield* loadFrom({ [old]: "124", [name]: "123" }), expected)
        assert.include((yield* Effect.flip(loadFrom({ [old]: "many" }))).message, `${old} is "many"`)
      })
  )

  it.effect("does not put the metrics on the port of a server that has a public address or a proxy", () =>
    Effect.gen(function*() {
      for (const env of [{ PUBLIC_URL: "https://example.org" }, { TRUSTED_PROXIES: "127.0.0.1" }]) {
        assert.isFalse(Derive.front(yield* loadFrom(env), "front").servesLocalMetrics)
      }
    }))

  it.live(
    "of a command, a route or a metric works in the real programs, which warn once",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const env = {
          DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
          PAST_DAYS: "0",
          WEB_APP: "false"
        }
        const { one, url } = yield* startOne(yield* Program.folder, env)
        const metrics = (headers = {}) => Effect.promise(async () => {
          const response = await fetch(`${url}/metrics`, { headers })
          return { status: response.status, text: await response.text() }
        })
        yield* metrics()
        const { text } = yield* metrics()
        for (const old of Object.keys(oldNames.metrics)) assert.include(text, `# TYPE ${old} `)
        assert.match(text, /^rookery_ring_loads_total 0$/m)
        for (const header of ["x-forwarded-for", "forwarded", "x-real-ip"]) {
          assert.strictEqual((yield* metrics({ [header]: "192.0.2.1" })).status, 404)
        }

        const past = yield* Program.run("rookery", ["past", "status"], env)
        assert.match(past.stdout, /^no month is compressed yet\nARCHIVE_AFTER_DAYS is 0: nothing more is compressed\n$/)
        const setting = "rookery: PAST_DAYS is deprecated: use ARCHIVE_AFTER_DAYS"
        assert.sameMembers(warningsIn(past), [setting, "rookery: rookery past is deprecated: use rookery archive"])
        one.kill("SIGTERM")
        const route = "rookery: GET /metrics on PORT is deprecated: use GET /metrics on OPS_PORT"
        assert.sameMembers(warningsIn(yield* one.ended), [setting, route])
      })),
    180_000
  )

  it("is in the upgrade notes, beside its new name", () => {
    const lines = readFileSync(new URL("../../docs/development/compatibility.md", import.meta.url), "utf8").replaceAll(
      "`",
      ""
    )
      .split("\n")
    for (const [old, name] of Object.values(oldNames).flatMap((names) => Object.entries(names))) {
      assert.include(lines, `| ${old} | ${name} |`)
    }
  })
})
