/** Regular maintenance of the tables. Several processes can run it at the same time. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as AppMessageRows from "../apps/AppMessageRows.ts"
import { sweepKeys as sweepAccountKeys } from "../auth/Logins.ts"
import { sweepExpired } from "../auth/OAuthCodes.ts"
import { sweepRevoked } from "../auth/TokenSweep.ts"
import * as DeletionPause from "../clock/DeletionPause.ts"
import * as PostErasure from "../erasure/PostErasure.ts"
import { sweepEngagements } from "../forYou/EngagementStore.ts"
import { sweepLists } from "../forYou/ForYouStore.ts"
import * as GroupEvents from "../groups/GroupEvents.ts"
import { sweepGroups } from "../groups/GroupSweep.ts"
import * as ImportantPosts from "../groups/ImportantPosts.ts"
import { sweepActiveDays } from "../insights/ActiveDays.ts"
import { countActivity } from "../instance/Activity.ts"
import { releaseSharedPictures, sweepLinks } from "../links/LinkStore.ts"
import { sweepPlaces } from "../logIn/KnownPlaces.ts"
import { sweepPending } from "../logIn/PendingLogins.ts"
import { sweepMails } from "../mail/MailStore.ts"
import * as BatchRows from "../moderation/batches/BatchRows.ts"
import { sweepLeftovers } from "../moderation/Leftovers.ts"
import { eraseEvidence, releaseCopies } from "../moderation/reports/EvidenceSweep.ts"
import * as KeptPosts from "../moderation/sanctions/KeptPosts.ts"
import { awaitsDecision, recordsMissedMessage } from "../notifications/Holds.ts"
import { hasLocalReposts, removeReposts, repostsPerStep } from "../posts/PostChanges.ts"
import { sweepRefused } from "../posts/ScheduledPostStore.ts"
import * as AppDevices from "../push/AppDevices.ts"
import { convertLetters } from "../search/SearchLetters.ts"
import { sweepUnusedTags } from "../search/SearchTags.ts"
import { sweepSignUps } from "../signUp/SignUpStore.ts"
import { StoreError } from "../StoreError.ts"
import * as WebhookSweep from "../webhooks/WebhookSweep.ts"
import * as IndependentSteps from "./IndependentSteps.ts"
import * as ParentStatistics from "./ParentStatistics.ts"
import { ensurePartitions } from "./Partitions.ts"
import { recountPrivate } from "./PrivateRecount.ts"
import { operation, type Stored } from "./Statement.ts"

/** Maximum number of rows in one statement, and of statements in one sweep. The next sweep does the rest. */
const rowsPerStep = 5_000
const stepsMax = 200

/**
 * Days that changes of posts are kept. Must exceed the maximum age of a position in `/api/x/stream`
 * (StreamEventStore.ts).
 */
const changeDays = 8

export interface SweepResult {
  readonly changes: number
  readonly keys: number
  readonly reposts: number
  /** Old authorization codes, logins, links and mails, and known devices and networks. */
  readonly expired: number
  /** Expired mutes. */
  readonly mutes: number
  readonly notifications: number
}

export interface SweepOptions extends PostErasure.Options {
  /** Days that notifications are kept. Must exceed the maximum age of a position in `/api/x/stream`. */
  readonly notificationDays: number
}

/** Repeats a step until it returns 0. Returns the total number of rows. */
const untilDone = (step: Effect.Effect<number, StoreError>): Effect.Effect<number, StoreError> =>
  Effect.gen(function*() {
    let sum = 0
    for (let i = 0; i < stepsMax; i++) {
      const taken = yield* step
      if (taken === 0) break
      sum += taken
    }
    return sum
  })

/** Skips a step until `pauseMillis` after a jump of the clock. */
const unlessPaused = (sql: SqlClient.SqlClient, pauseMillis: number, step: Stored<number>): Stored<number> =>
  Effect.flatMap(
    operation("sweep.clock", Effect.suspend(() => DeletionPause.allows(sql, pauseMillis))),
    (isAllowed) => isAllowed ? step : Effect.succeed(0)
  )

/** Deletes request keys after a day, except the ids that apps gave their posts. The time comes from the post's id. */
const sweepKeys = (sql: SqlClient.SqlClient) =>
  operation(
    "sweep.keys",
    Effect.map(
      sql`
        DELETE FROM write_keys WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM write_keys
          WHERE key NOT LIKE 'x:%' AND post_id < ((extract(epoch FROM now() - interval '1 day') * 1000)::bigint - ${
            BigInt(Snowflake.epochMillis)
          }) << 22
          ORDER BY post_id LIMIT ${rowsPerStep} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      (rows) => rows.length
    )
  )

/** Deletes the reposts of a recently deleted post, if it had many or its deletion was interrupted. */
const sweepReposts = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const [post] = yield* operation(
    "sweep.reposts",
    sql<{ id: PostId }>`
      SELECT p.id FROM posts p WHERE p.deleted_at > now() - interval '2 days' AND p.repost_of IS NULL
        AND ${sql.literal(hasLocalReposts)} LIMIT 1`
  )
  return post === undefined
    ? 0
    : yield* untilDone(operation("sweep.reposts", removeReposts(sql, post.id, repostsPerStep)))
})

/** How long a deleted post keeps its poll, since its author may want to edit and publish it again. */
const redraftHours = 1

/** Deletes the votes and then the poll of a deleted post. */
const sweepPolls = (sql: SqlClient.SqlClient) =>
  operation(
    "sweep.polls",
    Effect.gen(function*() {
      const [post] = yield* sql<{ id: PostId }>`
        SELECT p.id FROM posts p WHERE p.deleted_at > now() - interval '2 days' AND p.deleted_at < now() - ${redraftHours}::int * interval '1 hour'
          AND EXISTS (SELECT FROM polls q WHERE q.post_id = p.id) LIMIT 1`
      if (post === undefined) return 0
      const votes = yield* sql`
        DELETE FROM poll_votes WHERE post_id = ${post.id} AND account = ANY(ARRAY(
          SELECT account FROM poll_votes WHERE post_id = ${post.id} ORDER BY account LIMIT ${rowsPerStep}
        )) RETURNING 1`
      if (votes.length === 0) yield* sql`DELETE FROM polls WHERE post_id = ${post.id}`
      return votes.length + 1
    })
  )

const sweepChanges = (sql: SqlClient.SqlClient) =>
  operation(
    "sweep.changes",
    Effect.map(
      sql`
        DELETE FROM post_changes WHERE id = ANY(ARRAY(
          SELECT id FROM post_changes WHERE created_at < now() - ${changeDays}::int * interval '1 day'
          ORDER BY created_at LIMIT ${rowsPerStep} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      (rows) => rows.length
    )
  )

const sweepMutes = (sql: SqlClient.SqlClient) =>
  operation(
    "sweep.mutes",
    Effect.map(
      sql`
        DELETE FROM mutes WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM mutes WHERE expires_at < now() ORDER BY expires_at LIMIT ${rowsPerStep} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      (rows) => rows.length
    )
  )

/**
 * Deletes old notifications, and the requests of senders who have done nothing since. A notification that holds a
 * message or records a missed one is dismissed instead, and gets a new date so that later sweeps need not read it.
 */
const sweepNotifications = (sql: SqlClient.SqlClient, days: number) =>
  operation(
    "sweep.notifications",
    Effect.map(
      sql`
        WITH old AS MATERIALIZED (
          SELECT account, id, ${sql.literal(`${awaitsDecision} OR ${recordsMissedMessage}`)} AS must_stay
          FROM notifications n
          WHERE created_at < now() - ${days}::int * interval '1 day'
          ORDER BY created_at LIMIT ${rowsPerStep} FOR UPDATE SKIP LOCKED
        ), renewed AS (
          UPDATE notifications n SET dismissed = true, created_at = now() FROM old
          WHERE n.account = old.account AND n.id = old.id AND old.must_stay
        ), gone AS (
          DELETE FROM notifications n USING old WHERE n.account = old.account AND n.id = old.id AND NOT old.must_stay
          RETURNING n.account, n.from_account, n.filtered
        ), requests_deleted AS (
          DELETE FROM notification_requests r USING (SELECT DISTINCT account, from_account FROM gone WHERE filtered) g
          WHERE r.account = g.account AND r.from_account = g.from_account AND NOT r.accepted
            AND r.updated_at < now() - ${days}::int * interval '1 day' AND NOT EXISTS (
              SELECT FROM notifications n
              WHERE n.account = r.account AND n.from_account = r.from_account AND ${
                sql.literal(awaitsDecision)
              } OFFSET 0)
        )
        SELECT 1 AS one FROM old`,
      (rows) => rows.length
    )
  )

/**
 * Creates future partitions, deletes expired rows, finishes interrupted deletions, and converts rows of earlier
 * versions. Run it every few minutes. If a step fails, the sweep fails after the other steps.
 */
export const sweep = (
  { notificationDays, ...erasure }: SweepOptions
): Effect.Effect<SweepResult, StoreError, SqlClient.SqlClient> => Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const { attempt, finish } = IndependentSteps.make<StoreError>()
  const drain = (step: Stored<number>) => Effect.map(attempt(untilDone(step)), (rows) => rows ?? 0)
  // Whatever deletes by age must use one of these two, or check the pause in its own statement.
  const drainOld = (step: Stored<number>) => drain(unlessPaused(sql, DeletionPause.pauseMillisMax, step))
  const drainRecent = (step: Stored<number>) => drain(unlessPaused(sql, DeletionPause.dayMillis, step))
  yield* attempt(operation("sweep.partitions", ensurePartitions))
  const keys = yield* drainRecent(sweepKeys(sql))
  const reposts = yield* drain(sweepReposts(sql))
  yield* drainRecent(sweepPolls(sql))
  yield* drain(operation("sweep.earlierDeletions", PostErasure.queueEarlier(sql)))
  yield* drain(PostErasure.step(sql, erasure))
  yield* drain(operation("sweep.tags", sweepUnusedTags(sql, rowsPerStep)))
  const expired = (yield* drainOld(operation("sweep.expired", sweepExpired(sql, rowsPerStep)))) +
    (yield* drainOld(operation("sweep.places", sweepPlaces(sql, rowsPerStep)))) +
    (yield* drainOld(operation("sweep.pendingLogins", sweepPending(sql, rowsPerStep)))) +
    (yield* drainOld(operation("sweep.accountKeys", sweepAccountKeys(sql, rowsPerStep)))) +
    (yield* drainOld(operation("sweep.mails", sweepMails(sql, rowsPerStep))))
  const changes = yield* drainOld(sweepChanges(sql))
  yield* drain(operation("sweep.recount", recountPrivate(sql)))
  yield* drainOld(operation("sweep.scheduled", sweepRefused(sql, rowsPerStep)))
  yield* drain(operation("sweep.letters", convertLetters(sql)))
  yield* drain(operation("sweep.activity", countActivity(sql)))
  yield* drainOld(operation("sweep.activeDays", sweepActiveDays(sql, rowsPerStep)))
  yield* drainOld(operation("sweep.activeDays", sweepActiveDays(sql, rowsPerStep, "app_active_days")))
  yield* drainOld(operation("sweep.signUps", sweepSignUps(sql, rowsPerStep)))
  yield* drainOld(operation("sweep.batches", BatchRows.sweep(sql, rowsPerStep)))
  yield* drainOld(operation("sweep.evidence", eraseEvidence(sql)))
  yield* drainOld(operation("sweep.keptPosts", KeptPosts.sweep(sql, rowsPerStep)))
  yield* drain(operation("sweep.leftovers", sweepLeftovers(sql, rowsPerStep)))
  yield* drainRecent(operation("sweep.groups", sweepGroups(sql)))
  yield* drain(operation("sweep.keptFiles", releaseCopies(sql)))
  yield* drainRecent(operation("sweep.engagements", sweepEngagements(sql, 10 * rowsPerStep)))
  yield* drainRecent(operation("sweep.forYouLists", sweepLists(sql, rowsPerStep)))
  yield* drainRecent(operation("sweep.links", sweepLinks(sql, rowsPerStep)))
  yield* drain(operation("sweep.sharedPictures", releaseSharedPictures(sql)))
  yield* drainOld(operation("sweep.oldDeliveries", WebhookSweep.sweepOld(sql, 10 * rowsPerStep)))
  yield* drain(operation("sweep.surplusDeliveries", WebhookSweep.sweepSurplus(sql, 10 * rowsPerStep)))
  yield* attempt(operation("sweep.webhookTriggers", WebhookSweep.dropUnusedTriggers(sql)))
  yield* drainOld(operation("sweep.groupEvents", GroupEvents.sweepOld(sql, notificationDays, rowsPerStep)))
  yield* drainOld(operation("sweep.importantPosts", ImportantPosts.sweepEnded(sql, rowsPerStep)))
  const mutes = yield* drainOld(sweepMutes(sql))
  const notifications = yield* drainOld(sweepNotifications(sql, notificationDays))
  yield* drainOld(operation("sweep.appMessages", AppMessageRows.sweepOld(sql, notificationDays, rowsPerStep)))
  yield* drainOld(operation("sweep.appDevices", AppDevices.sweepExpired(sql, rowsPerStep)))
  yield* drainOld(operation("sweep.revokedTokens", sweepRevoked(sql)))
  // Not an `operation`, since a large table needs more time than a transaction has.
  yield* attempt(
    Effect.mapError(ParentStatistics.refresh(sql), (cause) => new StoreError({ operation: "sweep.statistics", cause }))
  )
  yield* finish
  return { changes, keys, reposts, expired, mutes, notifications }
})
