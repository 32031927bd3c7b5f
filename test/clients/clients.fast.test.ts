/** Tests published client libraries with a cluster of two fronts and two runners. */
import { describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { Effect, References } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as Fixture from "../faults/Fixture.ts"
import type { Driver, Server } from "./Driver.ts"
import { journey } from "./Journey.ts"
import * as Masto from "./Masto.ts"
import * as Megalodon from "./Megalodon.ts"

const pictures = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-clients-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

/** The first front tells clients to stream from the second one, because PUBLIC_URL is its address. */
const withServer = <A, E>(use: (server: Server) => Effect.Effect<A, E>) =>
  Effect.gen(function*() {
    const port = yield* findFreePort
    const fixture = yield* Fixture.make({
      PASSWORD_GRANT: "true",
      PUBLIC_URL: `http://127.0.0.1:${port}`,
      MEDIA_FOLDER: yield* pictures,
      LOG_LEVEL: "Warn"
    })
    const [rest, streaming] = yield* Effect.all(
      [fixture.startFront(), fixture.startFront({ port }), fixture.startRunner(), fixture.startRunner()],
      { concurrency: 4 }
    )
    return yield* use({ rest: rest.url, streaming: `ws://127.0.0.1:${port}`, metrics: [rest.opsUrl, streaming.opsUrl] })
      .pipe(
        Effect.onError(() => Effect.sync(() => console.log(fixture.recentLogs())))
      )
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error"))

const drivers: Readonly<Record<string, Driver>> = { masto: Masto.driver, megalodon: Megalodon.driver }

describe("client libraries with a cluster", () => {
  it.live(
    "complete a journey from sign-up to streaming, with requests to one front and streams from the other",
    () =>
      withServer((server) =>
        Effect.forEach(Object.entries(drivers), ([name, driver]) => journey(driver, server, name), { discard: true })
      ),
    300_000
  )
})
