/**
 * Brings a datacenter back whose database comes from a backup (decision 177). The other datacenters have copies of its
 * later changes, and it lacks their recent changes. Every step compares before it writes, so an interrupted rejoin can
 * run again.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { markRestored, mustRejoin } from "@rookery/store/backup/Restored"
import { Effect, Schedule } from "effect"
import { constVoid } from "effect/Function"
import { SqlClient } from "effect/sql"
import type { GossipContext } from "../gossip/GossipContext.ts"
import { gossipKinds } from "../gossip/GossipStore.ts"
import { ask, askWithLongTimeout } from "../links/DatacenterCalls.ts"
import * as RejoinRequests from "../messages/requests/RejoinRequests.ts"
import * as ApplyAccounts from "../postgres/ApplyAccounts.ts"
import { saveVotes } from "../postgres/ApplyPolls.ts"
import { assignUsernames } from "../postgres/AssignUsernames.ts"
import * as ChangeSet from "../postgres/ChangeSet.ts"
import { ageMarginMillis, type Settings } from "../postgres/Settings.ts"
import { Refused } from "../Refused.ts"
import * as RestrictionsFirst from "../restrictions/RestrictionsFirst.ts"
import * as RestrictionsLive from "../restrictions/RestrictionsLive.ts"
import * as WaitingStore from "../restrictions/WaitingStore.ts"
import { isConflict } from "../split/KnownSplits.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import { nameOf, others as allOthers } from "../Topology.ts"
import * as AdoptAccounts from "./AdoptAccounts.ts"
import { adoptPosts, type Outcome, recountPolls } from "./AdoptPosts.ts"
import { adoptRecords } from "./AdoptRecords.ts"
import * as CopyAnswers from "./CopyAnswers.ts"
import * as CopyRequests from "./CopyRequests.ts"
import * as CopyTable from "./CopyTable.ts"
import * as Restored from "./Restored.ts"

export interface Options {
  /** Numbers of the datacenters to ask: all others, unless they are lost too. */
  readonly others: ReadonlyArray<number>
  /** How long to wait for each of them at the start, in milliseconds. */
  readonly waitMillis: number
  /** Accepts a backup that is older than the oldest tombstones. */
  readonly acceptOldBackup: boolean
  readonly shardOf: Settings["shardOf"]
  /** Shows a line to the operator. */
  readonly report: (line: string) => Effect.Effect<void>
}

/** What this run did with the changes since the backup. */
export type Summary = Record<Outcome | "accountsRecovered" | "accountsDeleted", number>

/** Fails unless the running datacenters `others` can complete this backup. It changes nothing. */
export const check = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, context: GossipContext, { acceptOldBackup, others, waitMillis }: Options) {
    if (!acceptOldBackup && (yield* Restored.ageMillis(sql)) > context.settings.tombstoneMillis - ageMarginMillis) {
      return yield* new Refused({
        message:
          "the backup is older than TOMBSTONE_DAYS, so deleted posts may come back: restore a newer one, or add --accept-old-backup"
      })
    }
    const schedule = Schedule.spaced("250 millis").pipe(Schedule.upTo({ duration: waitMillis }))
    for (const other of others) {
      yield* ask(context, other, RejoinRequests.ready, {}).pipe(
        Effect.retry({ schedule, while: ({ reason }) => !isConflict(reason) }),
        Effect.mapError(({ datacenter, reason }) =>
          new Refused({
            message: isConflict(reason) ?
              reason :
              `${datacenter} is not ready (${reason}): try again when it is. Only if it is lost too, add --without ${datacenter}`
          })
        )
      )
    }
  }
)

/** Confirms the names that this datacenter decides about, for its own accounts and those of `others`. */
export const fetchUsernames = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, context: GossipContext, others: ReadonlyArray<number>) {
    const { datacenters } = context
    yield* CopyRequests.forEachPage(
      (after: string | null) => CopyAnswers.usernames(sql, datacenters, datacenters.own, after),
      (rows) => assignUsernames(sql, rows)
    )
    for (const other of others) {
      yield* CopyRequests.forEachPage(
        (after: string | null) => askWithLongTimeout(context, other, RejoinRequests.usernames, { after }),
        (rows) => assignUsernames(sql, rows)
      )
    }
  }
)

const fetchVotes = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, context: GossipContext, others: ReadonlyArray<number>) {
    for (const other of others) {
      yield* CopyRequests.forEachPage(
        (after: RejoinRequests.VoteKey | null) => askWithLongTimeout(context, other, RejoinRequests.votes, { after }),
        (rows) => saveVotes(sql, rows)
      )
    }
    yield* recountPolls(sql)
  }
)

const fetchMoves = (sql: SqlClient.SqlClient, context: GossipContext, other: number, report: Options["report"]) =>
  CopyRequests.forEachPage(
    (after: AccountId | null) => askWithLongTimeout(context, other, RejoinRequests.moves, { after }),
    Effect.fnUntraced(function*(rows) {
      for (const { username } of yield* AdoptAccounts.moves(sql, rows)) {
        yield* report(
          `  ${username} has moved since the backup. When the servers run, repeat: rookery datacenters move ${username} ${
            nameOf(context, other)
          }`
        )
      }
    })
  )

/**
 * Fetches the replicated tables, so that no server starts with the roles, sanctions and options of the backup. Sign-ups
 * come first: a decision changes its sign-up, and the row of the backup would then win over later ones.
 */
const fetchTables = Effect.fnUntraced(function*(context: GossipContext, { others, report }: Options) {
  for (const other of others) yield* TableReplication.catchUp(context, other, (table) => table === "sign_ups")
  for (const other of others) {
    if (yield* TableReplication.catchUp(context, other, () => true)) continue
    yield* report(`  ${nameOf(context, other)} did not send the decisions of the staff. Runners will ask again`)
  }
})

/** Creates the accounts that the copies name, and adopts all copies except profiles and posts. */
const adoptWithoutReplication = (sql: SqlClient.SqlClient, settings: Settings, copies: ChangeSet.ChangeSet) =>
  sql.withTransaction(Effect.gen(function*() {
    const accounts = ChangeSet.accountsOf(copies)
    yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
    yield* ApplyAccounts.ensure(sql, settings, accounts)
    yield* AdoptAccounts.ensure(sql, settings, accounts)
    yield* adoptRecords(sql, settings.datacenters.own, copies)
  }))

/**
 * Updates this datacenter's records from the copies in `options.others`. Nothing changes until all copies have arrived.
 * Remote records are fetched only from `current`, since a datacenter that was restored too would report posts as
 * deleted that it may yet recover.
 */
export const recover = Effect.fnUntraced(function*(
  context: GossipContext,
  options: Options,
  current: ReadonlyArray<number>
) {
  const sql = yield* SqlClient.SqlClient
  const { others, report, shardOf } = options
  const settings = { datacenters: context.datacenters, shardOf, tombstoneMillis: context.settings.tombstoneMillis }
  const summary: Summary = {
    accountsRecovered: 0,
    accountsDeleted: 0,
    postsRecovered: 0,
    postsLost: 0,
    postsDeleted: 0,
    editsRecovered: 0,
    editsLost: 0
  }
  yield* context.gossip.enable

  const table = yield* CopyTable.make
  for (const other of others) {
    yield* report(`comparing the backup with the copies in ${nameOf(context, other)}`)
    for (const kind of gossipKinds) {
      yield* CopyRequests.copies(context, other, kind, ({ changes }) => table.add(changes))
    }
  }
  const newestIds = yield* table.newestIds
  // This raises the versions of new changes above all copies. A restore by other tools has not done it.
  yield* markRestored
  yield* Restored.skipUsedIds(sql, newestIds)
  yield* Restored.holdScheduledPosts(sql, newestIds)

  yield* report("recovering accounts, blocks, follows and likes")
  const [clock] = yield* sql<{ now: Date }>`SELECT now()`
  yield* table.forEachPage(
    "Account",
    Effect.fnUntraced(function*(copies) {
      yield* adoptWithoutReplication(sql, settings, copies)
      const created = yield* sql.withTransaction(AdoptAccounts.profiles(sql, copies.Account))
      for (const { username } of created) {
        yield* report(`  ${username} is newer than the backup, and has no password now`)
      }
      summary.accountsRecovered += created.length
    })
  )
  yield* fetchTables(context, options)
  yield* AdoptAccounts.endPastSuspensions(sql, clock!.now)
  for (const kind of ["Block", "Follow", "Answer", "Like", "Counts", "AccountCounts"] as const) {
    yield* table.forEachPage(kind, (copies) => adoptWithoutReplication(sql, settings, copies))
  }

  // Our answers to follows are back now. Without them, we would accept a follower again whom somebody has removed.
  // The others go on imposing restrictions. What has to wait for those is applied when the runners have started.
  const checked = RestrictionsFirst.addTo(
    yield* RestrictionsLive.addForCommand(context, shardOf, "stopped"),
    yield* WaitingStore.make,
    constVoid
  )
  for (const other of current) {
    yield* report(`fetching the changes of ${nameOf(context, other)}`)
    for (const kind of gossipKinds) yield* CopyRequests.catchUp(checked, other, kind)
  }

  // Reposts need the posts of the others.
  yield* report("recovering posts")
  yield* table.forEachPage(
    "Post",
    Effect.fnUntraced(function*(copies) {
      yield* adoptWithoutReplication(sql, settings, copies)
      for (const outcome of yield* adoptPosts(sql, copies, (posts) => CopyRequests.contents(context, others, posts))) {
        summary[outcome]++
      }
    })
  )

  yield* report("recovering polls and usernames")
  yield* table.forEachPage("Poll", (copies) => adoptWithoutReplication(sql, settings, copies))
  yield* fetchVotes(sql, context, others)
  yield* fetchUsernames(sql, context, current)

  // A deletion raises the versions of follows, so it comes after they are adopted.
  yield* report("deleting accounts that were deleted since the backup")
  summary.accountsDeleted = yield* AdoptAccounts.removeQueued
  for (const other of others) yield* fetchMoves(sql, context, other, report)
  return summary
}, Effect.scoped)

/** Runs all steps. No server of this datacenter may run meanwhile. */
export const run = Effect.fnUntraced(function*(context: GossipContext, options: Options) {
  const sql = yield* SqlClient.SqlClient
  yield* check(sql, context, options)
  const due = (yield* mustRejoin) ? allOthers(context) : yield* Restored.unasked(sql)
  const summary = yield* recover(context, options, options.others)
  yield* Restored.finish(due.filter((other) => !options.others.includes(other)))
  return summary
})

/** Returns those of `others` that have rejoined without this datacenter. They may lack changes that only it knows. */
export const behind = (context: GossipContext, others: ReadonlyArray<number>) =>
  Effect.filter(
    others,
    (other) =>
      Effect.map(askWithLongTimeout(context, other, RejoinRequests.ready, {}), ({ isBehind }) => isBehind === true)
  )
