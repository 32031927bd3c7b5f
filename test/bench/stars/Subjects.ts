/** The servers that `stars` compares. They run side by side, each with its own Postgres on a fresh copy of the data. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { int4s } from "@rookery/store/db/Statement"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { join } from "node:path"
import { connect } from "../clients/Query.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import type { HomeQuery } from "../million/bare/HomeQueries.ts"
import { copyFolder } from "../million/Data.ts"
import * as Server from "../million/Server.ts"
import * as Statements from "../million/Statements.ts"
import type { Fandom, Population } from "./Population.ts"

export interface Setup {
  readonly options: BenchOptions
  readonly population: Population
  /** The data in the schema of this checkout. It is only copied. */
  readonly folder: string
  readonly other: { readonly checkout: string; readonly folder: string } | undefined
}

export interface Variant {
  readonly name: string
  /** By default that of the few stars. */
  readonly fandom?: Fandom
  /** Of its stars. By default they are pulled. */
  readonly mode?: "push" | "pull"
  readonly settings?: Readonly<Record<string, string>>
  /** Runs that checkout instead of this one. */
  readonly other?: Setup["other"]
}

export const withIndex: Variant = { name: "this checkout" }
export const withoutIndex: Variant = { name: "without recent ids", settings: { RECENT_IDS_MEGABYTES_MAX: "0" } }

/** One check of a home timeline costs as much as dozens of reads, and would fall into some blocks and not others. */
const steadySettings = { ...Server.steadySettings, HOME_CHECK_MILLIS: "86400000" }

const setModes = Effect.fnUntraced(function*(folder: string, { stars }: Fandom, mode: "push" | "pull") {
  const sql = yield* connect((yield* EmbeddedPostgres.start({ folder: join(folder, "postgres") })).socketUrl)
  // Without the override, a star's next post would find too few followers for pull.
  yield* sql`
    UPDATE authors SET mode = ${FanoutMode.modes.indexOf(mode)}::int, heading = ${Number(mode === "pull")}::int,
      override = ${FanoutMode.overrides.indexOf(mode)}::int
    WHERE no IN (SELECT unnest(${int4s(stars)}) + 1)`
  // A full one, so that the table has the same size however many rows have changed.
  yield* sql.unsafe("VACUUM (FULL) authors")
  yield* sql.unsafe("VACUUM (ANALYZE) authors")
}, Effect.scoped)

const start = Effect.fnUntraced(function*<E, R>(
  setup: Setup,
  { fandom = setup.population.few, mode = "pull", name, other }: Variant,
  serve: (folder: string) => Effect.Effect<Pick<Server.Server, "cpu" | "port" | "statisticsUrl">, E, R>
) {
  yield* BenchCluster.say(`starting: ${name}`)
  const folder = join(yield* temporaryFolder, "data")
  yield* copyFolder((other ?? setup).folder, folder)
  yield* setModes(folder, fandom, mode)
  const { cpu, port, statisticsUrl } = yield* serve(folder)
  const unseen = [...fandom.readers]
  return {
    name,
    cpu,
    port,
    stars: fandom.stars,
    count: yield* Statements.counter(statisticsUrl),
    /** Each subject draws the same numbers. */
    random: Seeded.make(setup.options.seed),
    /** Returns this share of all readers, of those who have not come yet. */
    newReaders: (share: number): ReadonlyArray<number> => {
      const count = Math.floor(share * fandom.readers.length)
      if (count > unseen.length) throw new Error("all readers have come already")
      return unseen.splice(0, count)
    }
  }
})

export type Subject = Effect.Success<ReturnType<typeof oneProcess>>

export const oneProcess = (setup: Setup, variant: Variant) =>
  start(
    setup,
    variant,
    (folder) =>
      Server.start(
        folder,
        variant.other?.checkout,
        setup.options,
        { ...steadySettings, ...variant.settings },
        true
      )
  )

export const bare = (setup: Setup, name: string, home: HomeQuery) =>
  start(setup, { name }, (folder) => Server.startBare(folder, home, true))

/** One front and several runners. Its CPU time includes Redis and NATS. */
export const cluster = (setup: Setup, variant: Variant, runners: number) =>
  start(
    setup,
    variant,
    Effect.fnUntraced(function*(folder) {
      Statements.configure(folder, true)
      const settings = { ...Server.usualSettings, ...steadySettings, ...variant.settings }
      const made = yield* BenchCluster.make(setup.options, settings, folder)
      yield* BenchCluster.startRunners(made, runners)
      const front = yield* made.startFront()
      return {
        port: Number(new URL(front.url).port),
        cpu: processCpu(BenchCluster.watched(made, made.members())),
        statisticsUrl: yield* Statements.install(made.postgresUrl)
      }
    })
  )
