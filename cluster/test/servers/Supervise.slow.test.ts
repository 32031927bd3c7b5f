import { assert, describe, it } from "@effect/vitest"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { startTime } from "@rookery/cluster/servers/ProcessIdentity"
import { answers } from "@rookery/cluster/servers/Readiness"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import type { ServerError } from "@rookery/cluster/servers/ServerProcess"
import type { Supervision } from "@rookery/cluster/servers/Supervise"
import { Deferred, Effect, References, Schedule } from "effect"
import { mkdtemp, readdir, rename, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

const temporaryFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-supervise-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }))
)

const patient: Supervision = { attemptsMax: 5, pauseMillis: 20, onGivenUp: (error) => Effect.die(error) }

const eventually = (is: () => Promise<boolean>) =>
  Effect.retry(Effect.flatMap(Effect.promise(is), (yes) => yes ? Effect.void : Effect.fail("not yet")), {
    schedule: Schedule.spaced(20),
    times: 500
  })

const quietly = Effect.provideService(References.MinimumLogLevel, "None")

describe("a supervised server", () => {
  const servers = [
    { name: "Redis", start: RedisServer.start, greeting: "PING\r\n", answer: "+PONG" },
    { name: "NATS", start: NatsServer.start, greeting: "", answer: "INFO" }
  ]
  for (const { answer, greeting, name, start } of servers) {
    it.live(`${name} restarts on the same port each time it is killed, but not after it is stopped`, () =>
      Effect.gen(function*() {
        const folder = yield* temporaryFolder
        const port = yield* Effect.scoped(Effect.gen(function*() {
          const { pid, port } = yield* start({ folder }, patient)
          process.kill(pid, "SIGKILL")
          yield* eventually(async () => startTime(pid) === undefined && await answers(port, greeting, answer))
          return port
        }))
        yield* Effect.sleep(200)
        assert.isFalse(yield* Effect.promise(() => answers(port, greeting, answer)))
      }).pipe(quietly))
  }

  it.live("gives up after the last attempt, and never replaces a missing PostgreSQL database with an empty one", () =>
    Effect.gen(function*() {
      const folder = yield* temporaryFolder
      const lastError = yield* Deferred.make<ServerError>()
      const onGivenUp = (error: ServerError) => Effect.asVoid(Deferred.succeed(lastError, error))
      const { pid } = yield* EmbeddedPostgres.start(
        { folder, settings: UNSAFE_BUT_FAST },
        { attemptsMax: 2, pauseMillis: 20, onGivenUp }
      )
      yield* Effect.promise(() => rename(join(folder, "data"), join(folder, "elsewhere")))
      process.kill(pid, "SIGKILL")
      const { message } = yield* Deferred.await(lastError)
      assert.match(
        message,
        /^PostgreSQL: could not be restarted in 2 attempts; the last error: the database in .* is missing$/
      )
      assert.notInclude(yield* Effect.promise(() => readdir(folder)), "data")
    }).pipe(quietly))
})
