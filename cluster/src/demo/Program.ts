/** Runs a single process with sample data in a temporary folder, which is deleted when it stops. */
import type { Configuration } from "@rookery/config/Load"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Clock, Console, Effect, Schedule } from "effect"
import * as CommandLine from "../programs/CommandLine.ts"
import type { OnReady, Variant } from "../programs/SingleProcess.ts"
import * as Start from "../programs/Start.ts"
import { version } from "../programs/Version.ts"
import { builds } from "../programs/Welcome.ts"
import * as Logs from "../telemetry/Logs.ts"
import { drawAll } from "./Drawings.ts"
import * as Life from "./Life.ts"
import * as Past from "./Past.ts"
import { ageMillis, seed } from "./Seed.ts"
import { choosePort, describeLogins, failed, loadFrom, loginsOf, settings, temporaryFolder } from "./Setup.ts"
import * as Sites from "./Sites.ts"
import * as Town from "./Town.ts"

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
    ...settings
  })

const tour = `${CommandLine.rookery} demo --cells 3`

const message = (url: string, passwords: Town.Passwords, postgresBuild: string | undefined): string => `
Rookery ${version} demo is running at ${url}
Open ${url}/log-in in a browser and choose an account, or use any Mastodon client.

${describeLogins(passwords)}

All people and posts are sample data.
As the owner, watch the actors at ${url}/admin/cluster
To watch shards move between processes: ${tour}
${builds(postgresBuild)}
Ctrl-C stops the demo and deletes its data. To run your own server: ${CommandLine.start}
`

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
      demoLogins: loginsOf(passwords),
      demoTour: tour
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
