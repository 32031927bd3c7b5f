/**
 * The databases of `million`. The loaded one is never served. Each checkout has a copy, which it migrates and keeps,
 * since copying gigabytes takes longer than a run, and a run adds only a thousandth to them.
 */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import * as Client from "@rookery/store/db/Client"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { Effect, Redacted } from "effect"
import { execFile } from "node:child_process"
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { connect } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import * as Embedded from "../Embedded.ts"
import type { DataSet } from "./DataSets.ts"
import * as Load from "./Load.ts"
import * as Months from "./Months.ts"
import * as People from "./People.ts"

export interface DataPlan {
  readonly set: DataSet
  /** Empty partitions to add. */
  readonly months: number
  readonly people: number
  readonly seed: number
  /** The checkout whose schema the data gets. Undefined for this one. */
  readonly checkout: string | undefined
  readonly folder: string
}

/** Describes a complete load. It is written last. */
interface Loaded {
  readonly people: number
  readonly seed: number
  readonly isOld?: boolean
  readonly machines?: number | undefined
  readonly follows?: number | undefined
  readonly at: number
  readonly migrations: string
}

interface Copy {
  readonly migrations: string
  readonly runs: number
}

const own = fileURLToPath(new URL("../../..", import.meta.url))
/** After this, "For you" and trends have nothing recent to work on. */
const ageHoursMax = 48

const migrationsOf = (checkout = own): string => readFileSync(join(checkout, "test/releases/migrations.sha256"), "utf8")
const read = (file: string): unknown => existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined
const shell = (script: string, ...args: ReadonlyArray<string>) =>
  Effect.promise((signal) => promisify(execFile)("sh", ["-c", script, "sh", ...args], { signal }))

/** Replaces `to`. It waits for the disk, which would otherwise be busy during the run. */
export const copyFolder = (from: string, to: string) =>
  shell(`rm -rf "$2" && cp -a "$1" "$2" && sync -f "$2"`, from, to)

const load = Effect.fnUntraced(function*(folder: string, people: People.People, { checkout, seed, set }: DataPlan) {
  rmSync(folder, { recursive: true, force: true })
  yield* Effect.scoped(Embedded.postgresFor(checkout, folder))
  const postgres = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: Load.postgresSettings })
  const url = Redacted.make(postgres.socketUrl)
  yield* Effect.provide(Load.load(people, set, seed), Client.operatorLayer({ url, applicationName: "rookery bench" }))
}, Effect.scoped)

/** Leaves no online change for the run. */
const upgrade = Effect.fnUntraced(function*(folder: string, checkout: string | undefined, { months, set }: DataPlan) {
  const { url } = yield* Embedded.postgresFor(checkout, folder)
  const sql = yield* connect(url)
  if (checkout === undefined) yield* sql.withTransaction(OnlineChanges.finishWhileLocked(sql, "all tables"))
  if (!set.isOld) yield* sql.withTransaction(Months.add(sql, months, Date.now()))
}, Effect.scoped)

export const prepare = Effect.fnUntraced(function*(plan: DataPlan) {
  const people = plan.set.makePeople?.(plan.people, plan.seed) ?? People.make(plan.people, plan.seed, plan.set.follows)
  const [source, description] = [join(plan.folder, "loaded"), join(plan.folder, "loaded.json")]
  mkdirSync(plan.folder, { recursive: true })
  if (!existsSync(description)) {
    yield* load(source, people, plan)
    const made = {
      people: plan.people,
      seed: plan.seed,
      isOld: plan.set.isOld,
      machines: plan.set.machines?.length,
      follows: plan.set.follows,
      at: Date.now(),
      migrations: migrationsOf(plan.checkout)
    }
    writeFileSync(description, JSON.stringify(made satisfies Loaded))
  }
  const loaded = read(description) as Loaded
  const ageHours = (Date.now() - loaded.at) / 3_600_000
  const refuse = (why: string) => Effect.fail(new Error(`The data in ${plan.folder} ${why}. Choose another folder.`))
  if (loaded.people !== plan.people || loaded.seed !== plan.seed) {
    return yield* refuse(`has ${loaded.people} people and the seed ${loaded.seed}`)
  }
  const { follows, isOld, machines } = plan.set
  if ((loaded.isOld === true) !== isOld || loaded.machines !== machines?.length || loaded.follows !== follows) {
    return yield* refuse("is of another set")
  }
  if (ageHours > ageHoursMax) return yield* refuse(`is older than ${ageHoursMax} hours`)
  if (!migrationsOf(plan.checkout).startsWith(loaded.migrations)) return yield* refuse("has a later schema")

  /**
   * Returns the data folder for the next run of a checkout, migrated and in the system's file cache, and the number of
   * its earlier runs. A `fresh` copy has no writes of those. An `unmigrated` one is fresh too.
   */
  const copyFor = Effect.fnUntraced(function*(checkout: string | undefined, state?: "fresh" | "unmigrated") {
    const folder = join(plan.folder, checkout === undefined ? "own" : `other-${basename(checkout)}`)
    const migrations = migrationsOf(checkout)
    let copy = read(`${folder}.json`) as Copy | undefined
    if (copy === undefined || state !== undefined || !migrations.startsWith(copy.migrations)) {
      yield* say(`copying the database to ${folder}`)
      rmSync(`${folder}.json`, { force: true })
      yield* copyFolder(source, folder)
      copy = { migrations: loaded.migrations, runs: 0 }
    }
    writeFileSync(`${folder}.json`, JSON.stringify({ migrations, runs: copy.runs + 1 } satisfies Copy))
    if (state !== "unmigrated") yield* upgrade(folder, checkout, plan)
    yield* shell(`find "$1/postgres/data/base" -type f -exec cat {} + > /dev/null`, folder)
    return { folder, earlierRuns: copy.runs }
  })
  return { ageHours, copyFor, people }
})

export type Data = Effect.Success<ReturnType<typeof prepare>>
