/** Gives the previous release and today's code the same requests and settings, and compares what they do with them. */
import { assert, describe, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import type * as Load from "@rookery/config/Load"
import type { Setting } from "@rookery/config/Setting"
import type * as Settings from "@rookery/config/Settings"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { ConfigProvider, Effect, Redacted } from "effect"
import { join } from "node:path"
import { programsOf } from "../../cluster/PreviousVersion.ts"
import * as Program from "../../cluster/Program.ts"
import { publicUrl } from "../Credentials.ts"
import { current, type Load as Version, released } from "../MessageVersions.ts"
import * as QuotesAndLinks from "../QuotesAndLinks.ts"
import * as Receiver from "../Receiver.ts"
import { previous } from "../Releases.ts"
import { surprises } from "./Differences.ts"
import { replay } from "./Replay.ts"
import { scenarios } from "./Requests.ts"

/** Each setting of a release is also tried with those of these texts that it accepted. */
const texts = [
  ...["0", "1", "7", "100", "5000", "0.5", "true", "no", "OFF", "s3", "json", "debug", "10.0.0.0/8", "a", "/srv/a"],
  ...["https://a.example", "http://a.example:9000", "redis://a", "rediss://:p@a:1/2", "nats://u:p@a:1", "tls://a"],
  ...[
    "smtp://a",
    "smtps://u:p@a:465",
    "Ada <ada@a.example>",
    "postgresql://u:p@a:1/b",
    "postgres://a/b?sslmode=require"
  ]
]

const settingsOf = (version: Version) =>
  Object.entries(version<typeof Settings>("@rookery/config/Settings").settings) as Array<[string, Setting<unknown>]>

const plain = (value: unknown) => Redacted.isRedacted(value) ? Redacted.value(value) : value ?? null

/** The values in effect in a version, for each setting of the release: without a text, and with each that it took. */
const effective = async (version: Version, release: Version) => {
  const { load } = version<typeof Load>("@rookery/config/Load")
  const defaults = await Effect.runPromise(
    Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env: {} }))
  )
  const own = settingsOf(version)
  return Object.fromEntries(
    settingsOf(release).flatMap(([, { name, read }]) => {
      const found = own.find(([, one]) => one.name === name)
      if (found === undefined) return []
      const [key, setting] = found
      const accepted = texts.filter((text) => read(text) !== undefined)
      return [[name, plain(defaults[key])], ...accepted.map((text) => [`${name} ${text}`, plain(setting.read(text))])]
    })
  )
}

describe(`release ${previous.version}`, () => {
  const { commit, start } = previous
  const old = released(commit)

  it("and today's code give its settings the same values", async () => {
    const before = await effective(old, old)
    assert.isAbove(Object.keys(before).length, 200)
    assert.deepStrictEqual(surprises("settings", before, await effective(current, old)), [])
  })

  it.live("answers the same requests in the same way after an upgrade", () =>
    Effect.gen(function*() {
      const [port, smtp, checkout] = [yield* findFreePort, yield* smtpSink, yield* programsOf(previous)]
      const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }
      const env = {
        DATA_DIR: yield* Program.folder,
        DATABASE_URL: yield* TestDatabase.make(empty),
        SMTP_URL: smtp.url,
        PORT: String(port),
        OPS_PORT: "0",
        PUBLIC_URL: publicUrl,
        WEB_APP: "false",
        RATE_LIMITS: "off",
        REQUEST_WAIT_MILLIS_MAX: "0",
        ...QuotesAndLinks.env,
        ...Receiver.env
      }
      const [site, receiver] = [yield* QuotesAndLinks.site, yield* Receiver.start]
      const around = {
        url: `http://127.0.0.1:${port}`,
        databaseUrl: env.DATABASE_URL,
        mails: smtp.mails,
        site,
        receiver
      }
      const answersOf = Effect.fnUntraced(function*(word: string, started: ReturnType<typeof Program.start>) {
        const server = yield* started
        yield* server.says(/is running at/, 180_000)
        const answers = yield* Effect.promise(() => replay({ ...around, word }, scenarios))
        server.kill("SIGTERM")
        yield* server.ended
        return answers
      }, Effect.scoped)
      const before = yield* answersOf("runone", Program.startCommand(process.execPath, [join(checkout, start)], env))
      const today = yield* answersOf("runtwo", Program.start("one", [], env))
      assert.deepStrictEqual(surprises("requests", before, today), [])
    }), 400_000)
})
