/**
 * `rookery datacenters split`: gives half of a cell's account machines to a copy of its database (decision 222). Both halves
 * are stopped while owners change. The seal in the database says where a repetition goes on.
 */
import { type Configuration, load } from "@rookery/config/Load"
import * as TopologyFile from "@rookery/config/Topology"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import { convertHalf } from "@rookery/datacenters/split/data/Convert"
import * as Plan from "@rookery/datacenters/split/data/Plan"
import * as Hold from "@rookery/datacenters/split/Hold"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as BackupServer from "@rookery/store/backup/BackupServer"
import * as Seal from "@rookery/store/cluster/SplitSeal"
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { join } from "node:path"
import { isDeepStrictEqual } from "node:util"
import { awaitReturningServers } from "../../../dependencies/DatabaseLock.ts"
import { AdminError } from "../../AdminError.ts"
import * as Database from "../../Database.ts"
import * as AddDatacenters from "../AddDatacenters.ts"
import * as CellAddresses from "../CellAddresses.ts"
import * as Grow from "../Grow.ts"
import * as Copy from "./Copy.ts"
import * as Files from "./Files.ts"
import * as Halves from "./Halves.ts"
import * as Parties from "./Parties.ts"
import * as Texts from "./Texts.ts"

export interface Wanted extends Grow.Wanted {
  /** The URL of the copy. Undefined for an embedded Postgres. */
  readonly database: string | undefined
}

/** Is called with each line for the operator. */
export type Report = (text: string) => Effect.Effect<void>

/** What the steps share. */
interface Work {
  readonly configuration: Configuration
  readonly to: string
  readonly copy: Copy.Copy
  readonly report: Report
}

/** How long the command waits, in seconds: for servers that run, for queues to empty, and for the operator. */
const patience = { servers: 20, queues: 120, operator: 600 }

const refuse = (message: string) => new AdminError({ message })

const overtaken = refuse("another command has cancelled or continued this split")

const advance = (seal: Seal.Seal, step: Seal.Seal["step"]) =>
  Effect.flatMap(
    Seal.advance(seal, step),
    (isDone) => isDone ? Effect.succeed<Seal.Seal>({ ...seal, step }) : Effect.fail(overtaken)
  )

const awaitNone = <E, R>(
  { report }: Pick<Work, "report">,
  check: Effect.Effect<ReadonlyArray<string>, E, R>,
  seconds: number
) => Halves.awaitNone(check, seconds, (obstacles) => report(`waiting: ${obstacles}`))

/** The name of the cell that is split. A server that is alone gets it from the layout. */
const originOf = ({ all, known }: Grow.Layout, { datacenter }: Configuration): string =>
  known.length === 0 ? all[0]!.name : datacenter

const layOut = Effect.fnUntraced(function*({ configuration, to }: Work, wanted: Wanted) {
  const layout = yield* Grow.layOut(configuration, Files.folderOf(configuration), wanted)
  if (layout.added === undefined) return yield* refuse(`${to} is a cell already: choose another name`)
  const running = configuration.links === undefined ? [] : configuration.datacenters
  if (running.map(({ name }) => name).join() !== layout.known.map(({ name }) => name).join()) {
    return yield* refuse(`the topology in ${layout.folder} is not that of these settings`)
  }
  return layout
})

/** Runs on the cell's database, and changes nothing. Returns the site as it will be. */
const check = Effect.fnUntraced(function*(work: Work, grown: Grow.Layout, parties: Parties.Parties) {
  const from = originOf(grown, work.configuration)
  const obstacles = [...yield* Plan.obstacles, ...yield* Copy.obstacles(work.copy, work.configuration)]
  if (obstacles.length > 0) return yield* refuse(obstacles.join("; "))
  yield* Halves.awaitNone(parties("check"), grown.known.length === 0 ? 0 : patience.servers)
  const plan = yield* Plan.planHalves
  yield* work.report(Texts.ofPlan(plan, from, work.to))
  if (plan.machines.length === 0) {
    return yield* refuse(`no account can be separated from the others. "datacenters grow" adds a cell for new accounts`)
  }
  const { media, site } = grown.all.find(({ name }) => name === from)!
  const added = { media, ...grown.all.at(-1)!, site, splitFrom: Datacenters.splitFrom(from, plan.machines) }
  const { datacenters: all } = yield* Effect.mapError(
    TopologyFile.parse(JSON.stringify({ datacenters: [...grown.all.slice(0, -1), added] })),
    ({ reason }) => refuse(`the topology would be wrong: ${reason}`)
  )
  const layout: Grow.Layout = { ...grown, all }
  return layout
})

/** Ends when no message is on its way. The second round finds what a message of the first has left waiting. */
const hold = (work: Work, parties: Parties.Parties, seconds: number) =>
  Effect.repeat(awaitNone(work, parties("hold"), seconds), { times: 1 })

const awaitStop = Effect.fnUntraced(function*(work: Work, layout: Grow.Layout) {
  const { configuration, report } = work
  const from = originOf(layout, configuration)
  yield* report(`Stop all processes of ${from} now, and keep them stopped. This command waits for that.`)
  const server = Effect.map(Database.findRunning(configuration), (found) => found ? ["the server still runs"] : [])
  // After a restart of Postgres, a server that runs has no session for a moment.
  const sessions = Effect.flatMap(
    Halves.otherSessions,
    (found) => found.length > 0 ? Effect.succeed(found) : Effect.andThen(awaitReturningServers, Halves.otherSessions)
  )
  yield* configuration.databaseUrl === undefined
    ? awaitNone(work, server, patience.operator)
    : Halves.inOrigin(configuration)(awaitNone(work, sessions, patience.operator))
  if (layout.known.length === 0 || !layout.local.includes(from)) return
  // This command starts the cell's NATS server once its port is free. If a killed cell has left its NATS running, it uses that.
  const nats = CellAddresses.isRunning(layout.all.find(({ name }) => name === from)!)
  yield* Effect.ignore(Halves.awaitNone(Effect.map(nats, (runs) => runs ? ["NATS runs"] : []), 5))
})

/** Runs under the lock. Nothing starts on a sealed database, so once the last command has left, its content is final. */
const finalize = Effect.fnUntraced(function*(work: Work, seal: Seal.Seal, parties: Parties.Parties) {
  yield* awaitNone(work, Halves.otherSessions, patience.servers)
  const obstacles = yield* Plan.obstacles
  if (obstacles.length > 0) return yield* refuse(obstacles.join("; "))
  yield* hold(work, parties, patience.servers)
  return yield* advance(seal, "final")
})

const halfOf = ({ all }: Grow.Layout, own: string, other: string) => {
  const datacenters = Datacenters.make(all, own)
  return { datacenters, other: datacenters.names.indexOf(other), isNew: all.at(-1)!.name === own }
}

/** Runs under the lock of the cell's database. If `--database` names that same database, the second lock fails. */
const decide = Effect.fnUntraced(function*(work: Work, seal: Seal.Seal, layout: Grow.Layout, parties: Parties.Parties) {
  const { from, to } = seal
  yield* Copy.within(work.copy)(Effect.gen(function*() {
    yield* Copy.promote(seal)
    yield* work.report(`the copy has all writes of ${from}, and becomes ${to}`)
    const half = halfOf(layout, to, from)
    yield* Halves.locked(Effect.all([convertHalf(half), GossipStore.enable(half.datacenters), BackupServer.forget]))
  }))
  yield* work.report(`${to} is ready, and ${from} gives its numbers away`)
  yield* awaitNone(work, parties("purge"), patience.servers)
  yield* Files.requireSameTopology(layout)
  yield* awaitNone(work, Halves.otherSessions, patience.servers)
  const sql = yield* SqlClient.SqlClient
  return yield* sql.withTransaction(Effect.tap(advance(seal, "decided"), convertHalf(halfOf(layout, from, to))))
})

/** Runs on the copy. Fails unless it is the half that was converted. */
const requireNewHalf = Effect.fnUntraced(function*({ attempt, to }: Seal.Seal) {
  const sql = yield* SqlClient.SqlClient
  const [found, own] = [yield* Seal.read, yield* sql`SELECT FROM gossip_datacenters WHERE own AND name = ${to}`]
  return found?.attempt === attempt && own.length > 0 ? found : yield* refuse(`--database is not the database of ${to}`)
})

/** No half serves until every process of the site knows the new owners. */
const open = Effect.fnUntraced(function*(work: Work, seal: Seal.Seal, layout: Grow.Layout, parties: Parties.Parties) {
  const { configuration, copy, report, to } = work
  yield* report("the split is decided, and can no longer be cancelled")
  yield* GossipStore.enable(halfOf(layout, seal.from, to).datacenters)
  if (copy.kind !== "folder") yield* Copy.within(copy)(requireNewHalf(seal))
  const grown = yield* Files.writeAll(configuration, layout, copy.kind === "folder" ? undefined : copy.url)
  yield* Effect.forEach(Texts.ofTopology(grown, to, layout.folder), (text) => report(text))
  yield* awaitNone(work, parties("switch"), patience.operator)
  yield* report("all processes have the new topology")
  yield* awaitNone(work, parties("release"), patience.queues)
  yield* Copy.within(copy)(Effect.gen(function*() {
    const found = yield* requireNewHalf(seal)
    yield* (yield* Hold.make).end(seal.from, to)
    yield* advance(found, "open")
  }))
  yield* advance(seal, "open")
  return Texts.ofEnd(grown, to, copy)
})

/**
 * Runs on the cell's database. Undoes what the split into `to` has done there and in the other datacenters. `onUnsealed`
 * runs as soon as the split can no longer be decided.
 */
const undo = Effect.fnUntraced(function*(
  configuration: Configuration,
  to: string,
  onUnsealed: (seal: Seal.Seal) => Effect.Effect<void> = () => Effect.void
) {
  const [found, holder] = [yield* Seal.read, yield* (yield* Hold.make).holder]
  // The topology counts too, since a database that was restored may have the seal from before the decision.
  const isInTopology = (yield* AddDatacenters.readKnown(Files.folderOf(configuration))).some(({ name }) => name === to)
  if (isInTopology || (found?.to === to && found.step === "decided")) {
    return yield* refuse(`${to} is a cell for good, so its split cannot be cancelled`)
  }
  if (holder !== undefined && holder !== Hold.holderOf(configuration.datacenter, to)) {
    return yield* refuse(
      `the split that is under way is that of ${holder}: cancel it with the settings of the first of them`
    )
  }
  if (found !== undefined && found.step !== "open") {
    if (found.to !== to) return yield* refuse(`the split that is under way is that of ${found.to}`)
    if (!(yield* Seal.remove(found))) return yield* overtaken
    yield* onUnsealed(found)
  }
  const parties = yield* Parties.openOnDatabase(configuration, to)
  yield* Effect.mapError(
    Halves.awaitNone(parties("release"), patience.servers),
    ({ message }) => refuse(`${message}. It may still hold its changes back: repeat this with --cancel`)
  )
})

/** After a failure before the copy, lets the site go on. `own` is the seal that this command has found or written. */
const giveUp = ({ configuration, report, to }: Work, own: Seal.Seal | undefined) =>
  Halves.inOrigin(configuration)(Effect.gen(function*() {
    // Otherwise another command has gone on, and needs the hold.
    if (!isDeepStrictEqual(yield* Seal.read, own)) return
    yield* undo(configuration, to)
    yield* report("nothing was split, and the site goes on as before. Start the cell if you have stopped it")
  })).pipe(Effect.catch((error) => report(`the split could not be cancelled: ${reasonOf(error)}`)))

/** Checks, holds and seals. `earlier` is the record of the cell's last split. */
const begin = Effect.fnUntraced(function*(work: Work, wanted: Wanted, earlier: Seal.Seal | undefined) {
  const { configuration, report, to } = work
  const inOrigin = Halves.inOrigin(configuration)
  const withParties = <A, E, R>(use: (parties: Parties.Parties) => Effect.Effect<A, E, R>) =>
    inOrigin(Effect.flatMap(Parties.openOnDatabase(configuration, to), use))
  const grown = yield* layOut(work, wanted)
  const layout = yield* withParties((parties) => check(work, grown, parties))
  yield* Files.writeLinks(layout)
  yield* Effect.forEach(Texts.ofLinkFiles(layout), (text) => report(text))
  // The links are opened again, since a NATS server that this command starts reads its files only once.
  yield* withParties((parties) => awaitNone(work, parties("link"), patience.operator))
  const plan = JSON.parse(JSON.stringify(layout))
  const seal: Seal.Seal = { attempt: randomUUID(), from: originOf(layout, configuration), to, step: "sealed", plan }
  return yield* Effect.gen(function*() {
    yield* withParties((parties) => hold(work, parties, patience.queues))
    yield* awaitStop(work, layout)
    yield* inOrigin(Halves.locked(Effect.gen(function*() {
      if (!isDeepStrictEqual(yield* Seal.read, earlier)) return yield* overtaken
      yield* Seal.write(seal)
    })))
    return seal
  }).pipe(Effect.onError(() => giveUp(work, earlier)))
})

const finish = Effect.fnUntraced(function*(work: Work, found: Seal.Seal) {
  const { configuration, report, to } = work
  const locked = <A, E, R>(effect: Effect.Effect<A, E, R>) => Halves.inOrigin(configuration)(Halves.locked(effect))
  const layout = yield* Schema.decodeUnknownEffect(Grow.Layout)(found.plan)
  const parties = yield* Parties.open(configuration, to, false)
  if (found.step === "sealed") yield* report(`${found.from} is sealed`)
  const seal = found.step === "sealed"
    ? yield* Effect.onError(locked(finalize(work, found, parties)), () => giveUp(work, found))
    : found
  return yield* Effect.gen(function*() {
    if (seal.step !== "final") return yield* locked(open(work, seal, layout, parties))
    yield* report(`${seal.from} has made its last write`)
    yield* Copy.make(configuration, work.copy)
    return yield* locked(
      Effect.flatMap(decide(work, seal, layout, parties), (decided) => open(work, decided, layout, parties))
    )
  }).pipe(
    Effect.mapError((error) =>
      refuse(
        `${reasonOf(error)}. The cell stays sealed: repeat this command, or add --cancel unless the split is decided`
      )
    )
  )
}, Effect.scoped)

const prepare = Effect.fnUntraced(function*(wanted: Wanted, report: Report) {
  const configuration = yield* load
  const seal = yield* Halves.inOrigin(configuration)(Seal.read)
  if (seal?.step === "outdated") return yield* refuse(Seal.refusalOf(seal)!)
  if (seal !== undefined && seal.step !== "open" && seal.to !== wanted.name) {
    return yield* refuse(`the split that is under way is that of ${seal.to}: repeat or cancel it first`)
  }
  const copy = yield* Copy.choose(configuration, wanted.database, join(Files.folderOf(configuration), wanted.name))
  const work: Work = { configuration, to: wanted.name, copy, report }
  return { work, seal }
})

/** Checks everything, and reports what each half would get. */
export const plan = Effect.fnUntraced(function*(wanted: Wanted, report: Report) {
  const { seal, work } = yield* prepare(wanted, report)
  if (seal !== undefined && seal.step !== "open") {
    return yield* refuse("this split is under way: repeat it without --plan")
  }
  const grown = yield* layOut(work, wanted)
  yield* Halves.inOrigin(work.configuration)(
    Effect.flatMap(Parties.openOnDatabase(work.configuration, work.to), (parties) => check(work, grown, parties))
  )
  yield* report("the cell can be split. Nothing was changed")
})

/** Returns when both halves may be started. */
export const split = Effect.fnUntraced(function*(wanted: Wanted, report: Report) {
  const { seal, work } = yield* prepare(wanted, report)
  const isOver = seal === undefined || seal.step === "open"
  if (isOver && seal?.to === work.to) return yield* report("this split is done. Start both halves, unless they run")
  yield* report(yield* finish(work, isOver ? yield* begin(work, wanted, seal) : seal))
})

export const cancel = Effect.fnUntraced(function*(to: string, report: Report) {
  if (!Schema.is(TopologyFile.Name)(to)) return yield* refuse("the name of a cell has 1 to 32 letters, digits, - or _")
  const configuration = yield* load
  const folder = Files.folderOf(configuration)
  const discardCopy = configuration.databaseUrl === undefined
    ? Copy.removeFolder(join(folder, to))
    : report(
      "Delete the copy of --database if it was made or promoted. It has all private data, and cannot be used again."
    )
  yield* Halves.inOrigin(configuration)(
    undo(configuration, to, ({ step }) => step === "final" ? discardCopy : Effect.void)
  )
  yield* Files.removeLinks(folder, to)
  yield* report(`no split into ${to} is under way now. Start the cell if you have stopped it`)
})
