/** Tests a crash of the embedded Postgres: the program restarts it, or ends and says why. */
import { assert, describe, it } from "@effect/vitest"
import { startTime } from "@rookery/cluster/servers/ProcessIdentity"
import * as Logs from "@rookery/observe/Logs"
import { Effect, Fiber, Schedule } from "effect"
import { readFile, rename, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { setTimeout as delay } from "node:timers/promises"
import { ask, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { smallDisk, zeros } from "./SmallDisk.ts"

const databaseFolder = (dataDir: string): string => join(dataDir, "postgres", "data")

const databasePid = (dataDir: string) =>
  Effect.tryPromise(async () =>
    Number((await readFile(join(databaseFolder(dataDir), "postmaster.pid"), "utf8")).split("\n")[0])
  )

const killDatabase = (dataDir: string) =>
  Effect.map(databasePid(dataDir), (pid) => {
    process.kill(pid, "SIGKILL")
    return pid
  })

const writer = async (url: string, token: string, done: () => boolean) => {
  const acknowledged: Array<string> = []
  for (let i = 0; !done(); i++) {
    const text = `post ${i}`
    const headers = { authorization: `Bearer ${token}` }
    const response = await fetch(`${url}/api/v1/statuses`, {
      method: "POST",
      headers,
      body: new URLSearchParams({ status: text })
    })
    if (response.status === 200) acknowledged.push(((await response.json()) as { readonly id: string }).id)
    else assert.strictEqual(response.status, 503, await response.text())
    await delay(20)
  }
  return acknowledged
}

const isThere = (url: string, token: string, id: string) =>
  Effect.map(ask(`${url}/api/v1/statuses/${id}`, token), ({ status }) => status === 200)

describe("the single process after its database crashed", () => {
  it.live("serves again without a restart, with all acknowledged posts", () =>
    Effect.scoped(Effect.gen(function*() {
      const dataDir = yield* Program.folder
      const { one, url } = yield* startOne(dataDir)
      const token = yield* makeToken({ DATA_DIR: dataDir }, "ada")
      let done = false
      const writing = yield* Effect.forkChild(Effect.promise(() => writer(url, token, () => done)))
      for (const times of [1, 2]) {
        yield* Effect.sleep(500)
        yield* killDatabase(dataDir)
        yield* one.says(new RegExp(`(${Logs.names.serverRestarted}[^]*){${times}}`), 60_000)
        const again = Effect.flatMap(
          ask(`${url}/api/v1/statuses`, token, { status: "again" }),
          ({ status }) => status === 200 ? Effect.void : Effect.fail(status)
        )
        yield* Effect.retry(again, { schedule: Schedule.spaced(100), times: 200 })
      }
      done = true
      const acknowledged = yield* Fiber.join(writing)
      assert.isAbove(acknowledged.length, 0)
      const found = yield* Effect.forEach(acknowledged, (id) => isThere(url, token, id), { concurrency: 8 })
      assert.strictEqual(found.filter((is) => !is).length, 0)
      one.kill("SIGINT")
      assert.strictEqual((yield* one.ended).code, 0)
    })), 120_000)

  it.live(
    "says that its disk is full, and serves all acknowledged posts when there is space again",
    ({ skip }) =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = (yield* smallDisk) ?? skip("only root can mount a small disk")
        const { one, url } = yield* startOne(dataDir, { RATE_LIMITS: "off", CONNECT_PAUSE_MILLIS: "100" })
        const token = yield* makeToken({ DATA_DIR: dataDir }, "ada")
        const post = ask(`${url}/api/v1/statuses`, token, { status: "word ".repeat(90) })
        const acknowledged: Array<string> = []
        const postUntil = (wanted: number) =>
          Effect.repeat(
            Effect.tap(
              post,
              ({ body, status }) =>
                Effect.sync(() =>
                  status === 200 ? acknowledged.push((body as { id: string }).id) : assert.strictEqual(status, 503)
                )
            ),
            {
              until: ({ status }) => status === wanted,
              schedule: Schedule.spaced(5)
            }
          )
        yield* postUntil(200)

        const filler = join(dataDir, "filler")
        assert.include(
          yield* Effect.flip(Effect.tryPromise({ try: () => writeFile(filler, zeros()), catch: String })),
          "ENOSPC"
        )
        yield* postUntil(503)
        yield* one.says(new RegExp(`${Logs.names.requestFailed}.*No space left on device`))
        // Postgres ends by itself when its WAL needs a new segment, but that takes thousands of posts.
        yield* killDatabase(dataDir)
        yield* one.says(
          new RegExp(`${Logs.names.serverEnded}[^]*(${Logs.names.serverEnded}|${Logs.names.serverRestarted})`),
          60_000
        )

        yield* Effect.promise(() => rm(filler))
        yield* postUntil(200)
        assert.notInclude(
          yield* Effect.forEach(acknowledged, (id) => isThere(url, token, id), { concurrency: 4 }),
          false
        )
        one.kill("SIGINT")
        assert.strictEqual((yield* one.ended).code, 0)
      })),
    120_000
  )

  it.live(
    "ends with code 1 and says why, if the database cannot be restarted",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const { one } = yield* startOne(dataDir, { CONNECT_ATTEMPTS_MAX: "3", CONNECT_PAUSE_MILLIS: "100" })
        yield* Effect.promise(() => rename(join(databaseFolder(dataDir), "PG_VERSION"), join(dataDir, "PG_VERSION")))
        yield* killDatabase(dataDir)
        const { code, output } = yield* one.ended
        assert.strictEqual(code, 1)
        assert.match(
          output,
          /\nrookery: PostgreSQL: could not be restarted in 3 attempts; the last error: the database in .* is missing/
        )
      })),
    120_000
  )

  it.live(
    "stops on Ctrl-C while the database restarts, and leaves no database running",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const { one } = yield* startOne(dataDir)
        const killed = yield* killDatabase(dataDir)
        yield* one.says(new RegExp(Logs.names.serverEnded))
        one.kill("SIGINT")
        assert.strictEqual((yield* one.ended).code, 0)
        const left = yield* Effect.orElseSucceed(Effect.timeout(databasePid(dataDir), 1_000), () => killed)
        assert.isUndefined(startTime(left))
      })),
    120_000
  )
})
