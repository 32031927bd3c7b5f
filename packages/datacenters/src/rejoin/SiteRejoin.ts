/**
 * Brings the cells of a site to one state after all were restored. Their backups are from different moments, so each may
 * know later changes of any other, and none has a runner that could answer. So one process holds all their databases,
 * and links them in memory. An interrupted run can be repeated.
 */
import { markRestored } from "@rookery/store/backup/Restored"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { GossipContext } from "../gossip/GossipContext.ts"
import { gossipKinds } from "../gossip/GossipStore.ts"
import * as OwnerAnswers from "../gossip/OwnerAnswers.ts"
import { Links } from "../links/DatacenterLinks.ts"
import * as LinksMemory from "../memory/LinksMemory.ts"
import { ageMarginMillis } from "../postgres/Settings.ts"
import { Refused } from "../Refused.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import { nameOf, otherCells, others } from "../Topology.ts"
import * as CopyAnswers from "./CopyAnswers.ts"
import * as CopyRequests from "./CopyRequests.ts"
import * as Rejoin from "./Rejoin.ts"
import * as Restored from "./Restored.ts"

type Stores = Effect.Services<ReturnType<typeof Rejoin.recover>>

/** A cell whose servers are stopped. */
export interface Cell<E> extends Pick<Rejoin.Options, "shardOf"> {
  readonly context: Omit<GossipContext, "links">
  readonly stores: Context.Context<Stores>
  /** Its links to the datacenters of other sites, if there are any to ask. */
  readonly outside: Links["Service"] | undefined
  /** Empties its stream and its cache of remote posts. They may hold changes that no backup has. */
  readonly forgetLostTime: Effect.Effect<void, E>
}

export interface Options extends Pick<Rejoin.Options, "acceptOldBackup" | "report" | "waitMillis"> {
  /** Numbers of the datacenters of other sites that are lost too. */
  readonly without: ReadonlyArray<number>
}

export interface Result {
  /** In the order of the cells. */
  readonly summaries: ReadonlyArray<Rejoin.Summary>
  /** The differences after the last round, as texts for the operator. Empty if the cells agree. */
  readonly differences: ReadonlyArray<string>
}

interface Member {
  readonly name: string
  readonly context: GossipContext
  readonly sql: SqlClient.SqlClient
  readonly options: Rejoin.Options
  /** The datacenters of other sites that are asked. */
  readonly running: ReadonlyArray<number>
  readonly provide: <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, Exclude<R, Stores>>
}

/** Lets a cell answer the others until the scope closes. */
const join = Effect.fnUntraced(function*(network: LinksMemory.Network, cell: Cell<unknown>, options: Options) {
  const { datacenters } = cell.context
  const name = nameOf(cell.context, datacenters.own)
  const inside = yield* Effect.provide(Effect.service(Links), network.layer(name))
  const isCell = (other: string) => datacenters.cells.includes(datacenters.names.indexOf(other))
  const ask: Links["Service"]["ask"] = (to, ...request) =>
    (isCell(to) ? inside : cell.outside ?? inside).ask(to, ...request)
  const context: GossipContext = { ...cell.context, links: { ...inside, ask } }
  const asked = others(context).filter((other) => !options.without.includes(other))
  const member: Member = {
    name,
    context,
    sql: Context.get(cell.stores, SqlClient.SqlClient),
    options: { ...options, others: asked, shardOf: cell.shardOf, report: (line) => options.report(`${name}: ${line}`) },
    running: asked.filter((other) => !datacenters.cells.includes(other)),
    provide: (effect) => Effect.provideContext(effect, cell.stores)
  }
  yield* member.provide(
    Effect.all([OwnerAnswers.start(context), CopyAnswers.start(context), TableReplication.serve(context)])
  )
  return member
})

/** Among the cells, only the time between their backups matters: all have the tombstones of their own time. */
const check = Effect.fnUntraced(function*(members: ReadonlyArray<Member>, { acceptOldBackup }: Options) {
  const ages = (yield* Effect.forEach(members, ({ sql }) => Restored.ageMillis(sql))).filter((age) => age > 0)
  const gapMillis = Math.max(...ages) - Math.min(...ages)
  if (!acceptOldBackup && gapMillis > members[0]!.context.settings.tombstoneMillis - ageMarginMillis) {
    return yield* new Refused({
      message: "the backups of the cells are more than TOMBSTONE_DAYS apart, so deleted posts may come back: " +
        "restore a newer one, or add --accept-old-backup"
    })
  }
  for (const { context, options, running, sql } of members) {
    if (running.length > 0) yield* Rejoin.check(sql, context, { ...options, others: running })
  }
})

const countsAtOnce = 1_000

/** Gives each cell the records of all others. Returns what differed. */
const exchange = Effect.fnUntraced(function*(members: ReadonlyArray<Member>) {
  for (const { context } of members) {
    yield* Effect.repeat(context.gossip.replicateCounts(countsAtOnce), { while: (reported) => reported > 0 })
  }
  const differences: Array<string> = []
  for (const { context, name, provide } of members) {
    for (const other of otherCells(context)) {
      const differs = (kind: string) => differences.push(`${kind} of ${nameOf(context, other)} in ${name}`)
      if (!(yield* provide(TableReplication.catchUp(context, other, () => true)))) differs("tables")
      for (const kind of gossipKinds) if (yield* CopyRequests.repair(context, other, kind)) differs(kind)
    }
  }
  return differences
})

/** A change can cause others: a deletion ends reposts, which changes counters. The last round must find nothing. */
const roundsMax = 6

/** Needs all cells of the site. Servers may start afterwards, also if differences are left: their repair goes on. */
export const run = Effect.fnUntraced(function*<E>(cells: ReadonlyArray<Cell<E>>, options: Options) {
  const network = LinksMemory.make(cells[0]!.context.datacenters.names)
  const members = yield* Effect.forEach(cells, (cell) => join(network, cell, options))
  yield* check(members, options)
  // From here on, no cell starts before all are done.
  for (const { context, provide } of members) yield* provide(Effect.andThen(context.gossip.enable, markRestored))

  const summaries = yield* Effect.forEach(
    members,
    ({ context, options, provide, running }) => provide(Rejoin.recover(context, options, running))
  )
  yield* options.report("comparing the cells")
  for (const { context, sql } of members) yield* Rejoin.fetchUsernames(sql, context, otherCells(context))
  const differences = yield* Effect.repeat(exchange(members), {
    until: (found) => found.length === 0,
    times: roundsMax - 1
  })

  for (const { forgetLostTime } of cells) yield* forgetLostTime
  for (const { provide } of members) yield* provide(Restored.finish(options.without))
  return { summaries, differences } satisfies Result
}, Effect.scoped)
