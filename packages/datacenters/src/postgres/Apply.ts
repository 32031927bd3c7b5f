/**
 * Applies changes from one datacenter in one transaction. Locks rows in the usual order: readers, authors, posts,
 * counters.
 */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { AppliedChanges } from "../gossip/GossipTypes.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as ApplyAccounts from "./ApplyAccounts.ts"
import { counts } from "./ApplyCounts.ts"
import { edges } from "./ApplyEdges.ts"
import { polls } from "./ApplyPolls.ts"
import { posts } from "./ApplyPosts.ts"
import { references } from "./ApplyReferences.ts"
import * as ChangeSet from "./ChangeSet.ts"
import * as LocalNotifications from "./LocalNotifications.ts"
import type { Settings } from "./Settings.ts"

/**
 * First part of an advisory lock; the second is the number of the origin. Only one transaction at a time may apply
 * changes from the same origin.
 */
const applyLock = 721_503_020

/** Turns the replication triggers off, since these changes must not be replicated again. */
const begin = (sql: SqlClient.SqlClient, origin: number) =>
  sql`SELECT set_config('rookery.quiet', 'on', true), pg_advisory_xact_lock(${applyLock}::int, ${origin}::int)`

const within = (
  sql: SqlClient.SqlClient,
  settings: Settings,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>,
  confirmed: boolean
): Effect.Effect<AppliedChanges, SqlError.SqlError> =>
  Effect.gen(function*() {
    const set = ChangeSet.make(changes)
    yield* begin(sql, origin)
    const missing = yield* ApplyAccounts.ensure(sql, settings, ChangeSet.accountsOf(set))
    const relations = yield* edges(sql, set)
    const reappeared = yield* ApplyAccounts.profiles(sql, set.Account)
    yield* ApplyAccounts.numbers(sql, set.AccountCounts)
    const posted = yield* posts(sql, settings, set, confirmed)
    yield* counts(sql, origin, set.Counts)
    yield* polls(sql, set.Poll)
    yield* references(sql, set.Post, set.Tombstone)
    // Accounts that are new here have no earlier actions to notify about.
    const fresh = new Set(missing)
    const known = reappeared.filter((id) => !fresh.has(id))
    const visibleAgain = [...new Set([...known, ...relations.unblocking])]
    yield* LocalNotifications.ofQuotes(sql, set.Post.map((change) => change.id), visibleAgain)
    yield* LocalNotifications.create(sql, posted.notifiable, relations, visibleAgain)
    const named = new Set(set.Account.map((change) => change.id))
    return {
      unknownOldPosts: posted.unknownOldPosts,
      unknownAccounts: missing.filter((id) => !named.has(id)),
      changedPosts: posted.changedPosts,
      liveEvents: posted.liveEvents,
      relationsChanged: relations.related,
      hasOutboxRows: posted.hasOutboxRows || set.Post.some(({ quoted }) => quoted !== undefined) ||
        relations.related.length + relations.liked.length + reappeared.length + posted.notifiable.length > 0
    }
  })

export const apply = (
  sql: SqlClient.SqlClient,
  settings: Settings,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>,
  confirmed: boolean
): Effect.Effect<AppliedChanges, SqlError.SqlError> =>
  sql.withTransaction(within(sql, settings, origin, changes, confirmed))
