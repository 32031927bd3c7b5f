/** What a server with default settings leaves open to the other users and the proxies of its machine. */
import { assert, it } from "@effect/vitest"
import { embeddedFolder } from "@rookery/cluster/admin/Database"
import { answers } from "@rookery/cluster/servers/Readiness"
import { Effect } from "effect"
import { chmodSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { parseEnv } from "node:util"
import * as Program from "./Program.ts"
import { preparePostgres } from "./Templates.ts"

const modeOf = (path: string) => (statSync(path).mode & 0o7777).toString(8)
const ofProcess = (pid, file: string) => readFileSync(`/proc/${pid}/${file}`, "utf8").replaceAll("\0", "\n")

it.live(
  "a server closes its folder, its Redis and its NATS, and believes a proxy on loopback",
  () =>
    Effect.gen(function*() {
      const outside = yield* Program.folder
      const DATA_DIR = join(outside, "data")
      yield* preparePostgres(embeddedFolder(DATA_DIR))
      for (const folder of [outside, DATA_DIR]) chmodSync(folder, 0o755)
      const env = { DATA_DIR, PORT: "0", WEB_APP: "false", REQUEST_WAIT_MILLIS_MAX: "0" }
      const server = yield* Program.start("rookery", ["start", "--fronts", "1"], env)
      const [, url] = yield* server.says(/is running at (http:\S+)/, 180_000)

      const { pid } = JSON.parse(readFileSync(join(DATA_DIR, "one.json"), "utf8"))
      const children = ofProcess(pid, `task/${pid}/children`).trim().split(" ")
      const { NATS_URL, REDIS_URL } = children.map((child) => parseEnv(ofProcess(child, "environ")))
        .find((one) => one.RUNNER_PORT !== undefined)
      const [nats, redis] = [new URL(NATS_URL), new URL(REDIS_URL)]
      const commandLines = children.map((child) => ofProcess(child, "cmdline")).join()
      const remainingFor = (client: string) =>
        Effect.promise(async () => {
          const response = await fetch(`${url}/api/v1/custom_emojis`, { headers: { "x-forwarded-for": client } })
          await response.text()
          return Number(response.headers.get("x-ratelimit-remaining"))
        })
      const remaining = yield* Effect.forEach(["192.0.2.1", "192.0.2.1", "192.0.2.2"], remainingFor)
      assert.deepStrictEqual(
        {
          modes: [outside, DATA_DIR].map(modeOf),
          redis: yield* Effect.promise(() => answers(Number(redis.port), "PING\r\n", "-NOAUTH")),
          nats: yield* Effect.promise(() => answers(Number(nats.port), "", '"auth_required":true')),
          shown: [nats, redis].filter(({ password }) => commandLines.includes(password)).length,
          used: remaining.map((count) => remaining[0] - count)
        },
        { modes: ["755", "750"], redis: true, nats: true, shown: 0, used: [0, 1, 0] }
      )
      assert.deepStrictEqual(["redis/redis.conf", "nats/nats.conf"].map((file) => modeOf(join(DATA_DIR, file))), [
        "600",
        "600"
      ])
    }),
  240_000
)
