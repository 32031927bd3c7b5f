/**
 * Posts that will be published later. All times are compared with the database's clock, since those of processes
 * differ. Pictures of a scheduled post are kept for it, and no other post can use them.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import type { MediaEdit } from "@rookery/domain/media/Media"
import type { Review } from "@rookery/domain/moderation/Keywords"
import type { PostDraft } from "@rookery/domain/posts/Post"
import type * as ScheduleFailures from "@rookery/domain/posts/ScheduleFailures"
import { Clock, Context, Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { isDeepStrictEqual } from "node:util"
import { hasRow } from "../db/Lookups.ts"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operations, type Sql, storable } from "../db/Statement.ts"
import * as GroupNames from "../groups/GroupNames.ts"
import { unusedHours, updateDetails } from "../media/AttachmentStore.ts"
import { states } from "../media/MediaRows.ts"
import { isFree } from "../media/PublishMedia.ts"
import * as HeldPosts from "../moderation/held/HeldPosts.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as FailedPosts from "./FailedPosts.ts"
import * as ScheduledMentions from "./scheduled/ScheduledMentions.ts"
import { columns, isDraft, isSameDraft, postOf, type Row, type ScheduledPost } from "./scheduled/ScheduledRows.ts"

export type { ScheduledPost }

/**
 * `TooSoon`: less than `leadMillis` from now. `DayFull`, `Full`: the account has the maximum for that day (in UTC), or
 * in total. `QueueFull`: too many posts wait for a moderator.
 */
export type ScheduleRefusal = "TooSoon" | "DayFull" | "Full" | "QueueFull"

export interface Time {
  readonly scheduledAt: number
  readonly leadMillis: number
}

export interface NewScheduledPost {
  readonly account: AccountId
  readonly draft: PostDraft
  /** Without it, the post is due at once. Only a held post may lack it. */
  readonly time?: Time | undefined
  /** Identifies repeated requests, which get the first result. */
  readonly requestKey: string
  /** The keywords for which the post must wait for a moderator. */
  readonly heldFor?: string | undefined
}

/** What an edit leaves out stays as it is. */
export interface ScheduleChange {
  readonly draft?: PostDraft | undefined
  /** The stored draft from which `draft` was made. */
  readonly basis: PostDraft
  /** Changes to the details of its attachments. */
  readonly media?: ReadonlyArray<MediaEdit>
  readonly time?: Time | undefined
}

/** A scheduled post that one runner publishes now. */
export interface DuePost {
  readonly id: bigint
  readonly account: AccountId
  readonly draft: PostDraft
  /** The staff has frozen the account, so the post must be refused. */
  readonly isFrozen?: boolean
  /** Some keyword rule holds or refuses posts, and no moderator has approved this post. */
  readonly needsScreening?: boolean
  /** The key of the author's request, if the post is approved. A late repeat of that request then makes no second post. */
  readonly approvedKey?: string | null
  /** Time since the post was due. */
  readonly lateMillis: number
}

/** The request key with which runners publish a post that has no external id. */
export const publishKeyOf = (id: bigint): string => `s:${id}`

/** Condition: an earlier attempt has published the row `claimed`, and its runner has died before it deleted the row. */
const wasPublished = hasRow("write_keys", "account = claimed.account AND key = 's:' || claimed.id")

/** Days that a refused post is kept, so that its author can schedule it again. */
export const refusedDays = 30

/** Frees the pictures of the rows in `gone (media)`. They end like those of a deleted post. */
const freeMedia = (sql: SqlClient.SqlClient, keepsMedia = true): Statement.Fragment => sql`
    UPDATE media m SET state = ${keepsMedia ? states.detached : states.expired},
      expires_at = now() + ${keepsMedia ? unusedHours : 0}::int * interval '1 hour'
    FROM gone WHERE m.id = ANY(gone.media) AND m.state = ${states.scheduled}`

/**
 * Keeps the pictures `wanted` for a scheduled post that has the pictures `held` so far, and frees the others. Returns
 * false and changes nothing if one is not available.
 */
const holdMedia = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  account: AccountId,
  wanted: ReadonlyArray<bigint>,
  held: ReadonlyArray<bigint>
) {
  const available = yield* sql`
    SELECT 1 FROM media m WHERE id = ANY(${int8s(wanted)}) AND account = ${account}
      AND (${sql.literal(isFree)} OR (id = ANY(${int8s(held)}) AND state = ${states.scheduled}))
    ORDER BY id FOR UPDATE`
  if (available.length < wanted.length) return false
  yield* sql`UPDATE media SET state = ${states.scheduled}, expires_at = NULL, group_id = NULL WHERE id = ANY(${
    int8s(wanted)
  })`
  const dropped = held.filter((id) => !wanted.includes(id))
  if (dropped.length > 0) yield* sql`WITH gone AS (SELECT ${int8s(dropped)} AS media) ${freeMedia(sql)}`
  return true
})

/** Deletes posts that were refused long ago, and held posts that no moderator has decided in that time. Returns how many. */
export const sweepRefused = (sql: SqlClient.SqlClient, limit: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      WITH gone AS (
        DELETE FROM scheduled_posts WHERE id = ANY(ARRAY(
          SELECT id FROM scheduled_posts WHERE attempt_at IS NULL AND scheduled_at < now() - ${refusedDays}::int * interval '1 day'
          LIMIT ${limit} FOR UPDATE SKIP LOCKED
        )) RETURNING media
      ), freed AS (${freeMedia(sql)})
      SELECT 1 AS one FROM gone`,
    (rows) => rows.length
  )

/** Reads and changes for authors. */
const forAuthors = (sql: SqlClient.SqlClient) => {
  const where = Effect.fnUntraced(function*(account: AccountId, condition: Statement.Fragment) {
    const rows = yield* sql<Row>`
      SELECT ${sql.literal(columns)} FROM scheduled_posts s WHERE account = ${account} AND ${condition}`
    const posts = (yield* ScheduledMentions.decoded(sql, rows)).map(postOf)
    const ids = posts.flatMap(({ draft }) => Groups.of(draft) ?? [])
    const groups = ids.length === 0 ? [] : yield* GroupNames.destinations(sql, account, ids)
    return posts.map((post): ScheduledPost => {
      const group = groups.find(({ id }) => id === Groups.of(post.draft))
      return group === undefined ? post : { ...post, group }
    })
  })

  const find = (account: AccountId, id: bigint) => Effect.map(where(account, sql`id = ${id}`), ([post]) => post)

  /**
   * Locks the account, so that two requests together cannot exceed a limit. `except` is the post that moves to another
   * time.
   */
  const refusalOf = (
    account: AccountId,
    time: Time | undefined,
    except: bigint
  ): Effect.Effect<ScheduleRefusal | undefined, SqlError.SqlError> =>
    Effect.gen(function*() {
      const at = time === undefined ? null : new Date(time.scheduledAt)
      yield* sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
      const [counts] = yield* sql<{ early: boolean | null; total: bigint; onDay: bigint }>`
        SELECT ${at}::timestamptz < clock_timestamp() + ${
          time?.leadMillis ?? 0
        }::int * interval '1 millisecond' AS early, count(*) AS total,
          count(*) FILTER (WHERE date_trunc('day', scheduled_at, 'UTC') = date_trunc('day', ${at}::timestamptz, 'UTC')) AS "onDay"
        FROM scheduled_posts WHERE account = ${account} AND id <> ${except} AND NOT begun`
      const { early, onDay, total } = counts!
      return early
        ? "TooSoon"
        : total >= Limits.scheduledPostsMax
        ? "Full"
        : onDay >= Limits.scheduledPostsPerDayMax
        ? "DayFull"
        : undefined
    })

  /** `replaced` is deleted, and its pictures pass to the new post. */
  const insert = ({ account, draft, heldFor, requestKey, time }: NewScheduledPost, replaced?: ScheduledPost) =>
    Effect.gen(function*() {
      if (heldFor !== undefined && !(yield* HeldPosts.hasRoom(sql, account, replaced?.id ?? 0n))) return "QueueFull"
      if (!(yield* holdMedia(sql, account, draft.media ?? [], replaced?.draft.media ?? []))) return "NoMedia"
      if (replaced !== undefined) yield* sql`DELETE FROM scheduled_posts WHERE id = ${replaced.id}`
      const media = int8s(draft.media ?? [])
      const at = sql`coalesce(${time === undefined ? null : new Date(time.scheduledAt)}::timestamptz, now())`
      const stored = yield* ScheduledMentions.jsonOf(sql, draft)
      const [row] = yield* sql<{ id: bigint }>`
        INSERT INTO scheduled_posts (account, scheduled_at, attempt_at, draft, media, request_key)
        VALUES (${account}, ${at}, ${at}, ${stored}::jsonb, ${media}, ${storable(requestKey)})
        RETURNING id`
      if (heldFor !== undefined) yield* HeldPosts.hold(sql, row!.id, heldFor)
      return (yield* find(account, row!.id))!
    })

  /** Apps show a hold as an error, so people send the post again, and not every app repeats the key. */
  const sameHeld = ({ account, time }: NewScheduledPost, draft: PostDraft) => {
    const sameTime = time === undefined ? sql`scheduled_at <= now()` : sql`scheduled_at = ${new Date(time.scheduledAt)}`
    return Effect.map(
      where(account, sql`review = 'pending' AND ${sameTime}`),
      (posts) => posts.filter((post) => isSameDraft(post.draft, draft))
    )
  }

  const create = (post: NewScheduledPost) =>
    sql.withTransaction(Effect.gen(function*() {
      const refusal = yield* refusalOf(post.account, post.time, 0n)
      const [known] = yield* where(post.account, sql`request_key = ${storable(post.requestKey)} FOR UPDATE OF s`)
      const draft = yield* ScheduledMentions.asStored(sql, post.draft)
      // Other content or another time under the key of a held post is its correction, with a new place in the queue.
      const now = yield* Clock.currentTimeMillis
      const isMoved = known?.review === "pending" &&
        (post.time === undefined ? known.scheduledAt > now : known.scheduledAt !== post.time.scheduledAt)
      // A failed post waits for nobody, so its repeat must enter the queue anew.
      const isRetried = known?.failure !== undefined && post.heldFor !== undefined
      const isCorrected = isMoved || isRetried ||
        ((known?.review === "pending" || known?.review === "rejected") && !isSameDraft(known.draft, draft))
      if (known !== undefined && !isCorrected) return known
      const [same] = post.heldFor === undefined ? [] : yield* sameHeld(post, draft)
      return same ?? refusal ?? (yield* insert(post, known))
    }))

  /** Runners skip a locked row, so they publish either the post as it was or the whole change. */
  const lock = (account: AccountId, id: bigint) =>
    Effect.map(
      sql<{ begun: boolean; draft: unknown; media: ReadonlyArray<string>; review: Review | null }>`
        SELECT begun, draft, media::text[], review FROM scheduled_posts WHERE account = ${account} AND id = ${id} FOR UPDATE`,
      ([row]) => row
    )

  const change = (account: AccountId, id: bigint, { basis, draft, media: edits = [], time }: ScheduleChange) =>
    sql.withTransaction(Effect.gen(function*() {
      const refusal = time && (yield* refusalOf(account, time, id))
      const row = yield* lock(account, id)
      if (row === undefined) return undefined
      if (row.begun) return "Begun"
      const changesContent = draft !== undefined || edits.length > 0
      if (row.review !== null && (row.review !== "approved" || changesContent)) return "Reviewed"
      if (refusal !== undefined) return refusal
      if (draft !== undefined) {
        const [current] = yield* ScheduledMentions.decoded(sql, [row])
        if (!isDeepStrictEqual(current!.draft, basis)) return "Outdated"
        const media = draft.media ?? []
        if (!(yield* holdMedia(sql, account, media, row.media.map(BigInt)))) return "NoMedia"
        const stored = yield* ScheduledMentions.jsonOf(sql, draft)
        yield* sql`UPDATE scheduled_posts SET draft = ${stored}::jsonb, media = ${int8s(media)} WHERE id = ${id}`
      }
      for (const { id: attachment, ...details } of edits) yield* updateDetails(sql, account, attachment, details)
      if (time !== undefined) {
        const at = new Date(time.scheduledAt)
        yield* sql`UPDATE scheduled_posts SET scheduled_at = ${at}, attempt_at = ${at}, failure = NULL WHERE id = ${id}`
        yield* FailedPosts.forget(sql, account, id)
      }
      return yield* find(account, id)
    }))

  const page = (account: AccountId, query: CursorQuery) =>
    Effect.map(where(account, pageBy(sql, "id", query)), (posts) => newestFirst(query, posts))

  const remove = (account: AccountId, id: bigint, keepsMedia: boolean = true) =>
    sql.withTransaction(Effect.gen(function*() {
      const row = yield* lock(account, id)
      if (row === undefined) return undefined
      if (row.begun) return "Begun"
      yield* sql`
        WITH gone AS (DELETE FROM scheduled_posts WHERE id = ${id} RETURNING media) ${freeMedia(sql, keepsMedia)}`
      return "Removed"
    }))

  const withdraw = (account: AccountId, requestKey: string) => sql`
    WITH gone AS (
      DELETE FROM scheduled_posts
      WHERE account = ${account} AND request_key = ${storable(requestKey)} AND review <> 'approved' RETURNING media
    ) ${freeMedia(sql)}`

  return { change, create, find, page, remove, withdraw }
}

export const findOne = (sql: SqlClient.SqlClient, account: AccountId, id: bigint): Sql<ScheduledPost | undefined> =>
  forAuthors(sql).find(account, id)

/** Reads and changes for the runners that publish. */
const forRunners = (sql: SqlClient.SqlClient) => {
  const untilNext = Effect.map(
    sql<{ millis: number }>`
      SELECT extract(epoch FROM attempt_at - clock_timestamp())::float8 * 1000 AS millis FROM scheduled_posts
      WHERE attempt_at IS NOT NULL ORDER BY attempt_at LIMIT 1`,
    ([row]) => row?.millis
  )

  /**
   * Also frees the pictures, so that the published post can use them. They have no `expires_at`, so they stay until
   * then.
   */
  const claim = (limit: number, claimMillis: number) =>
    Effect.flatMap(
      sql<Omit<DuePost, "draft"> & { draft: unknown }>`
        WITH due AS MATERIALIZED (
          SELECT id FROM scheduled_posts WHERE attempt_at <= clock_timestamp() ORDER BY attempt_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
        ), claimed AS (
          UPDATE scheduled_posts s SET begun = true, attempt_at = clock_timestamp() + ${claimMillis}::int * interval '1 millisecond'
          FROM due WHERE s.id = due.id RETURNING s.id, s.account, s.draft, s.media, s.scheduled_at, s.review, s.request_key
        ), freed AS (
          UPDATE media m SET state = ${states.stored} FROM claimed c WHERE m.id = ANY(c.media) AND m.state = ${states.scheduled}
        )
        SELECT id, account, draft, ${sql.literal(isFrozen("claimed.account"))} AS "isFrozen",
          CASE WHEN review = 'approved' THEN request_key END AS "approvedKey",
          review IS NULL AND EXISTS (SELECT FROM keyword_rules WHERE action <> 'flag')
            AND NOT ${sql.literal(wasPublished)} AS "needsScreening",
          extract(epoch FROM now() - scheduled_at)::float8 * 1000 AS "lateMillis" FROM claimed`,
      // During an upgrade, an older process may not understand a draft. Others then publish it.
      (rows) => ScheduledMentions.decoded(sql, rows.filter(({ draft }) => isDraft(draft)))
    )

  /**
   * The client's key passes to the published post, so that a late repeat of its request makes no second one. If an
   * earlier post had the key, the pictures are unused, and expire.
   */
  const complete = (id: bigint) => sql`
    WITH done AS (DELETE FROM scheduled_posts WHERE id = ${id} RETURNING account, request_key, media), unused AS (
      UPDATE media m SET expires_at = now() + ${unusedHours}::int * interval '1 hour' FROM done
      WHERE m.id = ANY(done.media) AND m.expires_at IS NULL AND ${sql.literal(isFree)}
    )
    INSERT INTO write_keys (account, key, post_id)
    SELECT account, request_key, k.post_id FROM done, LATERAL (
      SELECT post_id FROM write_keys WHERE account = done.account AND key = ${publishKeyOf(id)} OFFSET 0
    ) k ON CONFLICT DO NOTHING`

  const retry = (id: bigint, millis: number) =>
    sql`UPDATE scheduled_posts SET attempt_at = clock_timestamp() + ${millis}::int * interval '1 millisecond' WHERE id = ${id}`

  const postpone = (id: bigint, millis: number) => sql`
    WITH postponed AS (
      UPDATE scheduled_posts SET begun = false, attempt_at = clock_timestamp() + ${millis}::int * interval '1 millisecond'
      WHERE id = ${id} AND begun RETURNING media
    )
    UPDATE media m SET state = ${states.scheduled}, expires_at = NULL FROM postponed
    WHERE m.id = ANY(postponed.media) AND ${sql.literal(isFree)}`

  const hold = (account: AccountId, id: bigint, keywords: string) =>
    sql.withTransaction(Effect.gen(function*() {
      yield* sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
      if (yield* HeldPosts.hasRoom(sql, account, id)) yield* HeldPosts.hold(sql, id, keywords)
      else yield* FailedPosts.fail(sql, sql`id = ${id}`, "too_many_held")
    }))

  return { claim, complete, hold, postpone, retry, untilNext }
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const authors = forAuthors(sql)
  const runners = forRunners(sql)
  return operations("ScheduledPostStore", {
    /** `NoMedia`: a picture does not belong to the account, or another post has it. */
    create: (post: NewScheduledPost): Sql<ScheduledPost | ScheduleRefusal | "NoMedia"> => authors.create(post),
    /**
     * Undefined if the account has no such post. `Begun`: a runner has claimed the post, so it may be published.
     * `Outdated`: another edit has replaced the basis. `Reviewed`: the post was held, so only its time may change, and
     * only after its approval.
     */
    change: (
      account: AccountId,
      id: bigint,
      change: ScheduleChange
    ): Sql<ScheduledPost | ScheduleRefusal | "Begun" | "NoMedia" | "Outdated" | "Reviewed" | undefined> =>
      authors.change(account, id, change),
    find: (account: AccountId, id: bigint): Sql<ScheduledPost | undefined> => authors.find(account, id),
    /** Returns a page by id, newest first. */
    page: (account: AccountId, query: CursorQuery): Sql<ReadonlyArray<ScheduledPost>> => authors.page(account, query),
    /**
     * Refuses in the same cases as `change`. The pictures stay available for a day, so that the author can use them in
     * another post.
     */
    remove: (account: AccountId, id: bigint, keepsMedia?: boolean): Sql<"Begun" | "Removed" | undefined> =>
      authors.remove(account, id, keepsMedia),
    /** Deletes the pending or rejected post with this key, and frees its pictures for its correction. */
    withdraw: (account: AccountId, requestKey: string) => Effect.asVoid(authors.withdraw(account, requestKey)),
    /** Milliseconds until the next post is due; 0 or less if one is due now. Undefined if there is none. */
    untilNext: runners.untilNext,
    /** Claims posts that are due, for `claimMillis`. Afterwards another runner may try them. */
    claim: (limit: number, claimMillis: number): Sql<ReadonlyArray<DuePost>> => runners.claim(limit, claimMillis),
    /** Deletes a post that is published. The author of an approved post is notified. */
    complete: (id: bigint, isApproved: boolean = false) =>
      Effect.asVoid(Effect.andThen(isApproved ? HeldPosts.announce(sql, id) : Effect.void, runners.complete(id))),
    /** Tries a post again after `millis`. */
    retry: (id: bigint, millis: number) => Effect.asVoid(runners.retry(id, millis)),
    /** Like `retry`, for a post that was not sent. Until the next attempt, its author can change or delete it. */
    postpone: (id: bigint, millis: number) => Effect.asVoid(runners.postpone(id, millis)),
    /** Keeps a post that cannot be published, for its author to change or delete, and notifies the author. */
    refuse: (id: bigint, failure: ScheduleFailures.Failure) => FailedPosts.fail(sql, sql`id = ${id}`, failure),
    /** Holds a claimed post for a moderator, or refuses it if too many wait. */
    hold: (account: AccountId, id: bigint, keywords: string): Sql<void> => runners.hold(account, id, keywords),
    /** Why the commit of a draft ended with `NotFound`. */
    explain: (account: AccountId, draft: PostDraft) => FailedPosts.explain(sql, account, draft),
    /** The groups that a draft's text may address by now. `names` are in lower case. */
    groupsNamed: (names: ReadonlyArray<string>) => GroupNames.byNames(sql, names)
  })
})

export class ScheduledPostStore
  extends Context.Service<ScheduledPostStore>()("rookery/store/ScheduledPostStore", { make })
{}
