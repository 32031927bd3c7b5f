/** Tests the error line of programs that cannot start: what failed, why, and what to do. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { writeFile } from "node:fs/promises"
import { createServer } from "node:net"
import { join } from "node:path"
import * as program from "./Program.ts"

/** A port that is in use. */
const takenPort = Effect.acquireRelease(
  Effect.callback<ReturnType<typeof createServer>>((resume) => {
    const server = createServer()
    server.listen(0, "127.0.0.1", () => resume(Effect.succeed(server)))
  }),
  (server) => Effect.sync(() => server.close())
).pipe(Effect.map((server) => {
  const address = server.address()
  return address !== null && typeof address === "object" ? address.port : 0
}))

interface Failing {
  readonly what: string
  readonly args: ReadonlyArray<string>
  readonly env: Readonly<Record<string, string>>
  readonly says: RegExp
}

const fails = ({ args, env, says, what }: Failing) =>
  Effect.map(
    program.run(args.length === 0 ? "one" : "rookery", args, {
      CONNECT_ATTEMPTS_MAX: "1",
      OPS_PORT: "0",
      PORT: "0",
      ...env
    }),
    ({ code, output }) => {
      assert.strictEqual(code, 1, `${what}: ${output}`)
      const said = output.split("\n").find((line) => line.startsWith("rookery: "))
      assert.match(said ?? output, says, what)
      assert.notInclude(output, "    at ", what)
    }
  )

const failAll = (all: ReadonlyArray<Failing>) => Effect.forEach(all, fails, { concurrency: 2, discard: true })

describe("a program that cannot start", () => {
  it.live("names the port in use, and the setting to change", () =>
    Effect.scoped(Effect.gen(function*() {
      const servers = {
        DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
        REDIS_URL: inject("redisUrl"),
        NATS_URL: inject("natsUrl"),
        MEDIA_FOLDER: yield* program.folder
      }
      const port = `${yield* takenPort}`
      const taken = (setting: string) =>
        new RegExp(`127\\.0\\.0\\.1:${port} is taken by another program .*${setting}=\\d+$`)
      yield* failAll([
        {
          what: "a front's port for members",
          args: ["front"],
          env: { ...servers, RUNNER_PORT: port },
          says: taken("RUNNER_PORT")
        },
        {
          what: "a front's port for clients",
          args: ["front"],
          env: { ...servers, RUNNER_PORT: "4432", PORT: port },
          says: taken("PORT")
        },
        {
          what: "a runner's port for operators",
          args: ["runner"],
          env: { ...servers, RUNNER_PORT: "4433", OPS_PORT: port },
          says: taken("OPS_PORT")
        }
      ])
    })), 240_000)

  it.live(
    "names the unusable server, the reason, and the setting to correct",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const postgres = yield* TestCluster.database(inject("postgresUrl"))
        const other = (change: (url: URL) => void) => {
          const url = new URL(postgres)
          change(url)
          return url.href
        }
        const member = {
          DATABASE_URL: postgres,
          REDIS_URL: inject("redisUrl"),
          NATS_URL: inject("natsUrl"),
          RUNNER_PORT: "4434"
        }
        yield* failAll([
          {
            what: "password",
            args: ["migrate"],
            env: { DATABASE_URL: other((url) => void (url.password = "wrong")) },
            says: /password authentication failed .*; correct the user or the password in DATABASE_URL$/
          },
          {
            what: "database",
            args: ["migrate"],
            env: { DATABASE_URL: other((url) => void (url.pathname = "/none")) },
            says: /"none" does not exist; create the database, or name another in DATABASE_URL$/
          },
          {
            what: "Redis",
            args: ["front"],
            env: { ...member, REDIS_URL: "redis://127.0.0.1:1" },
            says: /^rookery: Redis at 127\.0\.0\.1:1 .*; start Redis, or correct REDIS_URL$/
          },
          {
            what: "NATS",
            args: ["front"],
            env: { ...member, NATS_URL: "nats://127.0.0.1:1", RUNNER_PORT: "4435" },
            says: /^rookery: NATS at 127\.0\.0\.1:1 .*; start NATS, or correct NATS_URL$/
          }
        ])
      })),
    240_000
  )

  it.live("names the unusable file or folder", () =>
    Effect.scoped(Effect.gen(function*() {
      const topology = join(yield* program.folder, "topology.json")
      yield* Effect.promise(() => writeFile(topology, '{ "datacenters": [ }'))
      yield* failAll([
        {
          what: "data folder",
          args: [],
          env: { DATA_DIR: "/proc/rookery" },
          says: /^rookery: DATA_DIR: .*\/proc\/rookery.*: name a folder that this user may write to$/
        },
        {
          what: "no program",
          args: ["front"],
          env: {},
          says: /a front needs DATABASE_URL, REDIS_URL, NATS_URL to be set/
        }
      ])
      const broken = yield* program.run("one", [], { TOPOLOGY: topology })
      assert.strictEqual(broken.code, 1)
      assert.match(
        broken.output,
        /rookery: wrong configuration:\n  TOPOLOGY is ".*topology\.json"; allowed is .* \(.*JSON.*\)/
      )
    })), 120_000)
})
