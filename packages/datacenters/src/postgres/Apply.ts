/**
 * Applies changes from one datacenter in one transaction. Locks rows in the usual order: readers, authors, posts,
 * counters.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { int8s } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { AppliedChanges } from "../gossip/GossipTypes.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as Retention from "../rows/Retention.ts"
import * as RowSelection from "../rows/RowSelection.ts"
import * as ApplyAccounts from "./ApplyAccounts.ts"
import { countLikes, counts } from "./ApplyCounts.ts"
import { edges } from "./ApplyEdges.ts"
import { polls } from "./ApplyPolls.ts"
import { type AppliedPosts, nothing, posts } from "./ApplyPosts.ts"
import { references } from "./ApplyReferences.ts"
import * as ChangeSet from "./ChangeSet.ts"
import * as FanoutRows from "./FanoutRows.ts"
import * as HeldNotifications from "./HeldNotifications.ts"
import * as LocalNotifications from "./LocalNotifications.ts"
import type { Settings } from "./Settings.ts"

/**
 * First part of an advisory lock; the second is the number of the origin. Only one transaction at a time may apply
 * changes from the same origin.
 */
const applyLock = 721_503_020

/** Turns the replication triggers off, since these changes must not be replicated again. */
export const begin = (sql: SqlClient.SqlClient, origin: number) =>
  sql`SELECT set_config('rookery.quiet', 'on', true), pg_advisory_xact_lock(${applyLock}::int, ${origin}::int)`

/** Leaves out the counters for which this datacenter asks the owners. */
const withoutCopies = ({ datacenters }: Settings, retention: Retention.Retention, set: ChangeSet.ChangeSet) => ({
  ...set,
  Counts: set.Counts.filter(({ post }) => !Retention.isAsked(datacenters, retention, post)),
  AccountCounts: set.AccountCounts.filter(({ id }) => !Retention.isAsked(datacenters, retention, id))
})

/** Returns the polls whose posts have rows. */
const withRows = (sql: SqlClient.SqlClient, changes: ChangeSet.ChangeSet["Poll"]) =>
  changes.length === 0 ? Effect.succeed(changes) : Effect.map(
    sql<{ id: PostId }>`SELECT id FROM posts WHERE id = ANY(${
      int8s(changes.map(({ id }) => id))
    }) AND deleted_at IS NULL`,
    (rows) => {
      const stored = new Set(rows.map(({ id }) => id))
      return changes.filter(({ id }) => stored.has(id))
    }
  )

const within = (
  sql: SqlClient.SqlClient,
  settings: Settings,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>,
  arrival: RowSelection.Arrival,
  hold: HeldNotifications.Hold | undefined
): Effect.Effect<AppliedChanges & Pick<AppliedPosts, "withoutFanout">, SqlError.SqlError> =>
  Effect.gen(function*() {
    yield* begin(sql, origin)
    if (hold !== undefined) yield* HeldNotifications.silenceTriggers(sql)
    const retention = yield* Retention.read(sql)
    const isAsked = retention.askedOwners.has(origin)
    const set = withoutCopies(settings, retention, ChangeSet.make(changes))
    const missing = yield* ApplyAccounts.ensure(sql, settings, ChangeSet.accountsOf(set))
    const relations = yield* edges(sql, set)
    const reappeared = yield* ApplyAccounts.profiles(sql, set.Account)
    yield* ApplyAccounts.numbers(sql, set.AccountCounts)
    const posted = set.Post.length + set.Tombstone.length === 0 ? nothing : yield* posts(
      sql,
      settings,
      set,
      arrival.confirmed,
      isAsked ? yield* RowSelection.find(sql, settings.datacenters, retention, set, arrival) : RowSelection.everything,
      hold !== undefined
    )
    yield* countLikes(sql, relations.changedLikes)
    yield* counts(sql, origin, set.Counts)
    yield* polls(sql, isAsked ? yield* withRows(sql, set.Poll) : set.Poll)
    yield* references(sql, set.Post, set.Tombstone)
    // Accounts that are new here have no earlier actions to notify about.
    const fresh = new Set(missing)
    const known = reappeared.filter((id) => !fresh.has(id))
    const visibleAgain = [...new Set([...known, ...relations.unblocking])]
    // An owner that answers reads also names the quoted post in its announcements.
    const mayQuote = isAsked ? set.Post.filter(({ quoted }) => quoted !== undefined) : set.Post
    const quoting = mayQuote.map((change) => change.id)
    const causes = {
      posts: posted.notifiable,
      quoting,
      edited: posted.heldEdits ?? [],
      liked: relations.liked,
      visibleAgain
    }
    if (hold !== undefined) yield* HeldNotifications.hold(sql, origin, hold, causes)
    const due = hold === undefined ? causes : HeldNotifications.none
    yield* LocalNotifications.ofQuotes(sql, due.quoting, due.visibleAgain)
    yield* LocalNotifications.create(sql, due.posts, { ...relations, liked: [] }, due.visibleAgain)
    const notified = yield* LocalNotifications.ofLikes(sql, due.liked)
    const named = new Set(set.Account.map((change) => change.id))
    const counted = relations.changedLikes.filter(({ hasOtherEmoji, step }) => step !== 0 || hasOtherEmoji).map((
      { post }
    ) => post as PostId)
    return {
      unknownOldPosts: posted.unknownOldPosts,
      withoutFanout: posted.withoutFanout ?? [],
      unknownAccounts: missing.filter((id) => !named.has(id)),
      changedPosts: [...posted.changedPosts, ...counted],
      liveEvents: posted.liveEvents,
      relationsChanged: relations.related,
      hasOutboxRows: posted.hasOutboxRows || set.Post.some(({ quoted }) => quoted !== undefined) ||
        relations.related.length + reappeared.length + posted.notifiable.length > 0,
      ...(posted.fanout === undefined ? {} : { fanout: posted.fanout }),
      ...(notified === undefined ? {} : { notified })
    }
  })

export const apply = (
  sql: SqlClient.SqlClient,
  settings: Settings,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>,
  confirmed: boolean,
  wanted: ReadonlyArray<PostId> = [],
  hold?: HeldNotifications.Hold
): Effect.Effect<AppliedChanges, SqlError.SqlError> =>
  Effect.gen(function*() {
    const transaction = within(sql, settings, origin, changes, { confirmed, wanted }, hold)
    const { withoutFanout = [], ...applied } = yield* sql.withTransaction(transaction)
    // The changes are committed, so the caller must get them even if the check fails.
    const hasQueued = yield* Effect.catch(
      FanoutRows.forFirstFollowers(sql, withoutFanout),
      (error) => Effect.as(Effect.logWarning("remote posts were not checked for new followers", error), false)
    )
    return { ...applied, hasOutboxRows: applied.hasOutboxRows || hasQueued }
  })
