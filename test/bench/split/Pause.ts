/** Splits a server with the data of `million` onto a standby, while some of its members keep posting. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import * as PostgresStandby from "@rookery/cluster/servers/PostgresStandby"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import { Array as Arrays, Duration, Effect, Fiber, Schedule } from "effect"
import { join } from "node:path"
import { serverSettings } from "../cells/Settings.ts"
import { say } from "../cluster/BenchCluster.ts"
import type { RunningCell } from "../growth/Layouts.ts"
import * as Visits from "../growth/Visits.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Data from "../million/Data.ts"
import { dataSets } from "../million/DataSets.ts"
import * as Operator from "./Operator.ts"

export interface Plan {
  readonly people: number
  readonly seed: number
  /** The folder that keeps the loaded database. */
  readonly keep: string | undefined
}

/** The account machines that a new server reserves. */
const set = { ...dataSets["young"]!, machines: Arrays.range(16, 79) }

const writerCount = 16
const writeMillis = 1_000

/** The standby must find all WAL since its copy began. */
const settings = { wal_keep_size: "1GB" }

/** Each writer is on another account machine, so both halves have some. */
const logIn = Effect.fnUntraced(function*(cell: RunningCell) {
  const rows = yield* cell.sql<
    { id: AccountId }
  >`SELECT id FROM accounts WHERE no % 4 = 1 ORDER BY no LIMIT ${writerCount}`
  const people = rows.map(({ id }) => ({ id, token: Secrets.mintFor(id), cell }))
  for (const { id, token } of people) {
    yield* cell.sql`
      INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
      SELECT ${Secrets.digest(token)}, id, ${id}, 'read write', now() FROM oauth_apps WHERE client_id = 'bench'`
  }
  return people
})

const figuresOf = ({ sql }: RunningCell) =>
  Effect.map(
    sql<{ bytes: number; wal: number; accounts: number }>`
      SELECT pg_database_size(current_database())::float8 AS bytes, (pg_current_wal_insert_lsn() - '0/0')::float8 AS wal,
        (SELECT count(*)::int FROM accounts WHERE NOT remote) AS accounts`,
    ([row]) => row!
  )

/** Bytes with indexes and partitions, by table. */
const tablesOf = ({ sql }: RunningCell) =>
  Effect.map(
    sql<{ name: string; bytes: number }>`
      SELECT coalesce(pg_partition_root(oid), oid)::regclass::text AS name, sum(pg_total_relation_size(oid))::float8 AS bytes
      FROM pg_class WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace GROUP BY 1`,
    (rows): Readonly<Record<string, number>> => Object.fromEntries(rows.map(({ bytes, name }) => [name, bytes]))
  )

/** The least that a half can take on disk. `VACUUM FULL` locks each table, so no server could afford it beside traffic. */
const compact = Effect.fnUntraced(function*(half: RunningCell) {
  yield* half.processes[0]!.stop
  yield* half.sql`VACUUM FULL`
  return { compactBytes: (yield* figuresOf(half)).bytes, compactTables: yield* tablesOf(half) }
})

const longestGap = (times: ReadonlyArray<number>): number =>
  Math.max(...times.slice(1).map((time, i) => time - times[i]!))

/** Returns when the split has ended and both halves run. The members go on posting until `finish`. */
const splitUnderWrites = Effect.fnUntraced(function*({ keep, people, seed }: Plan) {
  const data = yield* Data.prepare({
    set,
    months: 0,
    people,
    seed,
    checkout: undefined,
    folder: keep ?? (yield* temporaryFolder)
  })
  const folder = join((yield* data.copyFor(undefined, "fresh")).folder, "postgres")
  const { url } = yield* EmbeddedPostgres.start({ folder, settings })
  const standbyFolder = join(yield* temporaryFolder, "postgres")
  yield* say("making the standby")
  yield* PostgresStandby.copy({ folder, url }, standbyFolder)
  const standby = yield* EmbeddedPostgres.start({ folder: standbyFolder, settings })
  const env = { ...serverSettings, DATA_DIR: yield* temporaryFolder, DATABASE_URL: url }
  const whole = yield* Operator.start("whole", yield* findFreePort, env)
  const [before, wholeTables] = [yield* figuresOf(whole), yield* tablesOf(whole)]

  const writers = (yield* logIn(whole)).map((person) => ({ person, posts: [] as Array<{ id: string; at: number }> }))
  // A post that fails was not acknowledged. It shows as a gap between those that were.
  const writeOnce = Effect.forEach(
    writers,
    ({ person, posts }) =>
      Visits.request(whole.port, person, "statuses", { status: `Post ${posts.length}` }).pipe(
        Effect.map(({ text }) => posts.push({ id: JSON.parse(text).id, at: performance.now() })),
        Effect.option
      ),
    { concurrency: "unbounded" }
  )
  const untilAllWrite = Effect.repeat(writeOnce, {
    until: (results) => results.every(({ _tag }) => _tag === "Some"),
    schedule: Schedule.spaced(writeMillis).pipe(Schedule.upTo({ duration: "10 minutes" }))
  })
  yield* untilAllWrite
  const writing = yield* Effect.forkScoped(Effect.repeat(writeOnce, Schedule.spaced(writeMillis)))

  yield* say("splitting")
  const halves = yield* Operator.split(whole, env, standby.url)
  const finish = Effect.gen(function*() {
    yield* Fiber.interrupt(writing)
    yield* untilAllWrite
    const acknowledged = writers.flatMap(({ person, posts }) => posts.map(({ id }) => ({ person, id })))
    const [, lost] = yield* Effect.partition(
      acknowledged,
      ({ id, person }) => Visits.request(whole.port, person, `statuses/${id}`),
      { concurrency: 8 }
    )
    return {
      people,
      pauseSeconds: Math.max(...writers.map(({ posts }) => longestGap(posts.map(({ at }) => at)))) / 1_000,
      acknowledged: acknowledged.length,
      lost: lost.length
    }
  })
  return { finish, halves, wholeBytes: before.bytes, wholeTables }
})

/** Does not wait for the sweeps, which take about an hour with a million people. */
export const measurePause = (plan: Plan) =>
  Effect.scoped(Effect.flatMap(splitUnderWrites(plan), ({ finish }) => finish))

export const measureSweep = Effect.fnUntraced(function*(plan: Plan) {
  const { finish, halves, ...whole } = yield* splitUnderWrites(plan)
  const atStart = yield* Effect.forEach(halves, figuresOf)
  yield* say("waiting for the sweeps")
  const [sweep] = yield* Effect.timed(Operator.awaitSweeps(halves))
  const writes = yield* finish
  const after = yield* Effect.forEach(halves, figuresOf)
  const tables = yield* Effect.forEach(halves, tablesOf)
  yield* say("compacting the halves")
  const compacted = yield* Effect.forEach(halves, compact, { concurrency: 2 })
  return {
    ...writes,
    ...whole,
    sweepSeconds: Duration.toSeconds(sweep),
    halves: after.map(({ accounts, bytes, wal }, i) => ({
      accounts,
      bytes,
      tables: tables[i]!,
      sweepWalBytes: wal - atStart[i]!.wal,
      ...compacted[i]!
    }))
  }
}, Effect.scoped)
