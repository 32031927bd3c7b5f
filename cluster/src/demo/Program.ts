/** Runs a single process with sample data in a temporary folder, which is deleted when it stops. */
import { type Configuration, load } from "@rookery/config/internal/Load"
import { SearchStore } from "@rookery/store/internal/search/SearchStore"
import { TrendStore } from "@rookery/store/internal/trends/TrendStore"
import { Clock, Config, ConfigProvider, Console, Effect, Option, Schedule } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { isFree } from "../local/FreePort.ts"
import * as CommandLine from "../programs/CommandLine.ts"
import type { OnReady, Variant } from "../programs/SingleProcess.ts"
import * as Start from "../programs/Start.ts"
import { version } from "../programs/Version.ts"
import { builds } from "../programs/Welcome.ts"
import * as Logs from "../telemetry/Logs.ts"
import { member, owner } from "./Community.ts"
import { drawAll } from "./Drawings.ts"
import * as Life from "./Life.ts"
import * as Past from "./Past.ts"
import { ageMillis, seed } from "./Seed.ts"
import * as Sites from "./Sites.ts"
import * as Town from "./Town.ts"

const usualPort = 8_090

const temporaryFolder = Effect.acquireRelease(
  Effect.tryPromise({
    try: () => mkdtemp(join(tmpdir(), "rookery-demo-")),
    catch: (cause) => new AdminError({ message: `the demo cannot make its folder in ${tmpdir()}: ${String(cause)}` })
  }),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true, maxRetries: 10 }))
)

/** `PORT` may be meant for a real server that is running. The demo then takes any free port. */
const choosePort = Effect.gen(function*() {
  const wanted = Option.getOrElse(yield* Config.option(Config.String("PORT")), () => `${usualPort}`)
  const { port } = yield* loadFrom({ PORT: wanted })
  return (yield* Effect.promise(() => isFree(port))) ? port : 0
})

const loadFrom = (env: Record<string, string>) =>
  Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))

/**
 * No other setting of the environment applies: it may name the database, the bucket or the mail server of a real
 * server.
 */
const configure = (dataDir: string, port: number) =>
  loadFrom({
    DATA_DIR: dataDir,
    PORT: `${port}`,
    OPS_PORT: "0",
    LOG_LEVEL: "Warn",
    // All sample people share one address. The demo listens only on loopback.
    RATE_LIMITS: "off",
    REQUEST_WAIT_MILLIS_MAX: "0",
    TRENDS_MILLIS: "15000",
    TRENDS_ACCOUNTS_MIN: "2"
  })

const message = (url: string, passwords: Town.Passwords, postgresBuild: string | undefined): string => `
Rookery ${version} demo is running at ${url}
Open ${url}/log-in in a browser and choose an account, or use any Mastodon client.

The owner:
  Username: ${owner}
  Password: ${passwords.owner}

A member:
  Username: ${member}
  Password: ${passwords.member}

All people and posts are sample data.
${builds(postgresBuild)}
Ctrl-C stops the demo and deletes its data. To run your own server: ${CommandLine.start}
`

const failed = (cause: unknown): AdminError =>
  new AdminError({ message: `the sample data could not be created: ${String(cause)}` })

/** Does now what background jobs would do within seconds, so that the first page is complete. */
const catchUp = Effect.fnUntraced(function*({ trendsAccountsMin, trendsHalfLifeMillis }: Configuration) {
  yield* Past.backdate
  yield* (yield* SearchStore).index
  const rules = { halfLifeMillis: trendsHalfLifeMillis, accountsMin: trendsAccountsMin, everyMillis: 0 }
  const { refresh } = yield* TrendStore
  // It gives way to the job, if that is computing.
  yield* Effect.repeat(Effect.flatMap(Clock.currentTimeMillis, (now) => refresh(now, rules)), {
    until: (isDone) => isDone,
    schedule: Schedule.spaced(50),
    times: 100
  })
})

export const program = Effect.scoped(Effect.gen(function*() {
  const port = yield* choosePort
  yield* Console.log("Starting a server with sample data …")
  // Before the server loads: from then on, this process refuses to read SVG.
  const drawings = yield* Effect.tryPromise({ try: drawAll, catch: failed })
  const configuration = yield* configure(yield* temporaryFolder, port)
  const scope = yield* Effect.scope
  const past = Past.make()
  const passwords = { owner: Town.newPassword(), member: Town.newPassword() }
  const variant: Variant = {
    ids: past.ids,
    front: {
      outgoing: { standIn: Sites.make(drawings) },
      demoLogins: {
        member: { username: member, password: passwords.member },
        owner: { username: owner, password: passwords.owner }
      }
    }
  }
  const fill: OnReady = Effect.fnUntraced(function*({ postgresBuild, setupLink, url }) {
    const now = yield* Clock.currentTimeMillis
    past.goTo(now - ageMillis)
    const town = yield* Effect.tryPromise({
      try: () => Town.found(url, setupLink!, passwords, drawings),
      catch: failed
    })
    yield* Effect.tryPromise({ try: () => seed(town, past, now, drawings), catch: failed })
    yield* Effect.mapError(catchUp(configuration), failed)
    yield* Console.log(message(url, passwords, postgresBuild))
    yield* Effect.forkIn(Life.run(town), scope)
  })
  yield* Effect.provide(Start.run(configuration, fill, variant), Logs.layer(configuration))
}))
