/** Deletes an account for good, in steps that stay far below the time limit of a transaction. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { standInPrefix } from "@rookery/domain/posts/ExternalIds"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import * as Catalog from "../catalog/Catalog.ts"
import type { Index } from "../catalog/Table.ts"
import { int8s, operation, type Sql, texts } from "../db/Statement.ts"
import * as ErasedImports from "../erasure/ErasedImports.ts"
import * as InvitationErasure from "../erasure/InvitationErasure.ts"
import * as PostErasure from "../erasure/PostErasure.ts"
import { isGroup } from "../groups/GroupSql.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { remove, removeReposts } from "../posts/PostChanges.ts"
import { StoreError } from "../StoreError.ts"

const rowsPerStep = 500
const stepsMax = 1_000_000

type Step = Effect.Effect<number, SqlError.SqlError>

/** Repeats a step until it finds nothing to do. Each run has the full timeout of an operation. */
const drain = (name: string, step: Step): Effect.Effect<void, StoreError> =>
  Effect.gen(function*() {
    for (let i = 0; i < stepsMax; i++) {
      if ((yield* operation(name, step)) === 0) return
    }
    return yield* new StoreError({ operation: name, cause: new Error(`not finished after ${stepsMax} steps`) })
  })

/**
 * A step that continues where its last run ended. From the start it would pass the index entries of all rows that it has
 * deleted. `run` returns the positions of its rows. Create a new one for each account.
 */
const continuing = (run: (from: bigint) => Sql<ReadonlyArray<{ readonly position: bigint }>>): Step => {
  // The lowest bigint. The notifications of imported likes have negative ids.
  let from = -(2n ** 63n)
  return Effect.map(Effect.suspend(() => run(from)), (rows) => {
    for (const { position } of rows) if (position > from) from = position
    return rows.length
  })
}

/** Writes an outbox row that makes all fronts drop their copies of the posts or accounts that `changed` selects. */
const announce = (
  sql: SqlClient.SqlClient,
  id: AccountId,
  what: "posts" | "accounts",
  changed: Statement.Fragment
) => sql`
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT ${id}, ${taskKinds.Account}, jsonb_build_object(${what}::text, jsonb_agg(c.id::text)), clock_timestamp()
    FROM (${changed}) AS c (id) HAVING count(*) > 0`

/**
 * Deletes the account's posts, and then the reposts of each: nobody can repost a deleted post. If this fails half-way,
 * Sweep.ts removes the remaining reposts.
 */
const posts = (name: string, sql: SqlClient.SqlClient, id: AccountId) =>
  Effect.gen(function*() {
    for (let i = 0; i < stepsMax; i++) {
      const rows = yield* operation(
        name,
        sql<{ id: PostId; parent: PostId | null }>`
        SELECT id, coalesce(repost_of, reply_to) AS parent FROM posts
        WHERE author = ANY(${int8s([id])}) AND deleted_at IS NULL ORDER BY author, id DESC LIMIT ${rowsPerStep}`
      )
      if (rows.length === 0) return
      for (const row of rows) {
        yield* operation(name, remove(sql, row.id))
        yield* drain(name, removeReposts(sql, row.id, rowsPerStep))
      }
      // Each deletion has its own outbox row, but the account may be gone before its actor gets to that.
      const changed = rows.flatMap((row) => row.parent === null ? [row.id] : [row.id, row.parent])
      yield* operation(name, announce(sql, id, "posts", sql`SELECT unnest(${int8s(changed)})`))
    }
  })

/** Ends follows in one direction. Each counts as a change of the other account's set. */
const following = (sql: SqlClient.SqlClient, id: AccountId) =>
  Effect.map(
    sql<{ account: AccountId }>`
      WITH part AS MATERIALIZED (
        SELECT followee FROM follows WHERE follower = ${id} AND active ORDER BY followee LIMIT ${rowsPerStep}
      ), locked AS MATERIALIZED (
        SELECT account FROM authors JOIN part ON account = followee ORDER BY account FOR UPDATE OF authors
      ), ended AS (
        DELETE FROM follows f USING locked WHERE f.follower = ${id} AND f.followee = locked.account AND f.active
        RETURNING f.followee
      ), announced AS (${announce(sql, id, "accounts", sql`SELECT followee FROM ended`)})
      UPDATE authors SET followers = followers - 1, edge_sequence = edge_sequence + 1
      FROM ended WHERE account = ended.followee RETURNING account`,
    (rows) => rows.length
  )

const followers = (sql: SqlClient.SqlClient, id: AccountId): Step =>
  continuing((from) => sql`
    WITH part AS MATERIALIZED (
      SELECT follower, followee, id FROM follows WHERE followee = ${id} AND active AND id > ${from} AND NOT is_remote(follower)
      ORDER BY id LIMIT ${rowsPerStep}
    ), locked AS MATERIALIZED (
      SELECT part.* FROM readers JOIN part ON account = follower ORDER BY account FOR UPDATE OF readers
    ), ended AS (
      DELETE FROM follows f USING locked l WHERE (f.follower, f.followee, f.id) = (l.follower, l.followee, l.id) AND f.active
      RETURNING f.follower
    ), counted AS (
      UPDATE readers SET following = following - 1, follow_version = follow_version + 1
      FROM ended WHERE account = ended.follower
    ), announced AS (${announce(sql, id, "accounts", sql`SELECT follower FROM ended`)})
    SELECT id AS position FROM part`)

/** Deletes likes or bookmarks and adjusts their counters. */
const likesOrBookmarks = (sql: SqlClient.SqlClient, name: "likes" | "bookmarks", id: AccountId) =>
  Effect.map(
    sql`
      WITH part AS MATERIALIZED (
        SELECT post_id FROM ${sql.literal(name)} WHERE account = ${id} ORDER BY post_id LIMIT ${rowsPerStep}
      ), gone AS MATERIALIZED (
        DELETE FROM ${
          sql.literal(name)
        } l USING part WHERE l.account = ${id} AND l.post_id = part.post_id RETURNING l.post_id
      ), locked AS MATERIALIZED (
        SELECT c.post_id FROM post_counts c JOIN gone ON gone.post_id = c.post_id ORDER BY c.post_id FOR UPDATE OF c
      ), counted AS (
        UPDATE post_counts c SET ${sql.literal(`${name} = ${name} - 1`)} FROM locked WHERE c.post_id = locked.post_id
      ), announced AS (${announce(sql, id, "posts", sql`SELECT post_id FROM gone`)})
      SELECT 1 FROM gone`,
    (rows) => rows.length
  )

/**
 * Deletes votes and takes them out of the totals. The owner of a remote poll does the same when it learns of the
 * deletion.
 */
export const removeVotes = (sql: SqlClient.SqlClient, id: AccountId) =>
  Effect.map(
    sql`
      WITH part AS MATERIALIZED (
        SELECT post_id FROM poll_votes WHERE account = ${id} ORDER BY post_id LIMIT ${rowsPerStep}
      ), locked AS MATERIALIZED (
        SELECT q.post_id, q.ballot FROM polls q JOIN part ON part.post_id = q.post_id ORDER BY q.post_id FOR UPDATE OF q
      ), gone AS MATERIALIZED (
        DELETE FROM poll_votes v USING part WHERE v.account = ${id} AND v.post_id = part.post_id RETURNING v.post_id, v.ballot, v.choices
      ), counted AS (
        UPDATE polls q SET voters = q.voters - 1, votes = ARRAY(
          SELECT u.total - ((gone.choices >> (u.place - 1)::int) & 1) FROM unnest(q.votes) WITH ORDINALITY AS u (total, place) ORDER BY u.place
        ) FROM gone JOIN locked ON locked.post_id = gone.post_id AND locked.ballot = gone.ballot
        WHERE q.post_id = gone.post_id AND NOT is_remote(q.post_id)
      ), announced AS (${announce(sql, id, "posts", sql`SELECT post_id FROM gone`)})
      SELECT 1 FROM gone`,
    (rows) => rows.length
  )

/** Expires all pictures, so that the next sweep deletes them. */
const media = (sql: SqlClient.SqlClient, id: AccountId) =>
  Effect.map(
    sql`
      WITH part AS MATERIALIZED (
        SELECT id FROM media WHERE account = ${id} AND (expires_at IS NULL OR expires_at > now()) ORDER BY id LIMIT ${rowsPerStep}
      )
      UPDATE media m SET post_id = NULL, expires_at = now() FROM part WHERE m.id = part.id RETURNING 1`,
    (rows) => rows.length
  )

/**
 * Removes the texts of deleted posts, also of those deleted long ago. Each step continues after the last one. So create
 * a new step for each account removal.
 */
const postTexts = (sql: SqlClient.SqlClient, id: AccountId): Step => {
  let after = 0n
  return Effect.gen(function*() {
    const rows = yield* sql<{ id: PostId }>`
      SELECT id FROM posts WHERE author = ANY(${int8s([id])}) AND deleted_at IS NOT NULL AND id > ${after}
      ORDER BY author, id LIMIT ${rowsPerStep}`
    if (rows.length === 0) return 0
    const ids = rows.map((row) => row.id)
    yield* ErasedImports.remember(sql, id, sql`SELECT unnest(${texts(ids.map((post) => `${standInPrefix}${post}`))})`)
    yield* PostErasure.erase(sql, ids)
    yield* PostErasure.dequeue(sql, ids)
    after = ids.at(-1)!
    return ids.length
  })
}

/** The keys of an app's own ids are `x:CLIENT:ID` (ExternalIds.ts). */
const requestKeys = (sql: SqlClient.SqlClient, id: AccountId): Step => {
  const externalIds = sql`SELECT substr(key, 4 + length(split_part(key, ':', 2))) FROM gone WHERE key LIKE 'x:%'`
  return Effect.map(
    sql`
      WITH gone AS (
        DELETE FROM write_keys WHERE ctid = ANY(ARRAY(SELECT ctid FROM write_keys WHERE account = ${id} LIMIT ${rowsPerStep}))
        RETURNING key
      ), remembered AS (${ErasedImports.remember(sql, id, externalIds)})
      SELECT FROM gone`,
    (rows) => rows.length
  )
}

/** What others have decided about the account, and a group about its members. `bring-back` must not undo that. */
const endedRelations: Readonly<Record<string, (sql: SqlClient.SqlClient, id: AccountId) => Statement.Fragment>> = {
  blocks: (sql, id) =>
    sql`SELECT account, target, 'block' FROM gone WHERE target = ${id} OR ${sql.literal(isGroup("gone.account"))}`,
  follows: (sql) => sql`SELECT follower, followee, 'follow' FROM gone WHERE NOT active`
}

const rowsOfAccount = (sql: SqlClient.SqlClient, id: AccountId, table: string, index: Index): Step => {
  const [column, order = column, which = "true"] = index
  const kept = endedRelations[table]?.(sql, id)
  return continuing((from) => sql`
    WITH gone AS (DELETE FROM ${sql(table)} WHERE ctid = ANY(ARRAY(
      SELECT ctid FROM ${sql(table)} WHERE ${sql(column)} = ${id} AND ${sql.literal(which)} AND ${sql(order)} >= ${from}
      ORDER BY ${sql(order)} LIMIT ${rowsPerStep}
    )) RETURNING *)${
      kept === undefined ? sql`` : sql`, kept AS (INSERT INTO ended_relations ${kept} ON CONFLICT DO NOTHING)`
    }
    SELECT ${sql(order)} AS position FROM gone`)
}

const conversations = (sql: SqlClient.SqlClient, id: AccountId): Step =>
  Effect.map(
    sql`
      WITH part AS MATERIALIZED (
        SELECT t.place FROM conversations c, LATERAL (
          SELECT ctid AS place FROM conversation_posts WHERE conversation = ANY(ARRAY[c.id])
          ORDER BY conversation, post_id LIMIT ${rowsPerStep}) t
        WHERE c.account = ${id} LIMIT ${rowsPerStep}
      )
      DELETE FROM conversation_posts WHERE ctid = ANY(ARRAY(TABLE part)) RETURNING 1`,
    (rows) => rows.length
  )

const rest = (name: string, sql: SqlClient.SqlClient, id: AccountId) =>
  Effect.gen(function*() {
    yield* drain(name, postTexts(sql, id))
    yield* drain(name, requestKeys(sql, id))
    yield* drain(name, conversations(sql, id))
    for (const table of Catalog.entries) {
      for (const index of table.inSteps) yield* drain(name, rowsOfAccount(sql, id, table.name, index))
    }
    yield* operation(name, InvitationErasure.erase(sql, id))
    const gone = yield* operation(name, sql`DELETE FROM accounts WHERE id = ${id} RETURNING 1`)
    return gone.length > 0
  })

/**
 * Suspends the account first, so that it can write nothing more. Then deletes its data and keeps all counters correct
 * at every moment. After a failure, call it again.
 */
export const removeAccount = (sql: SqlClient.SqlClient, id: AccountId): Effect.Effect<boolean, StoreError> => {
  const name = "AccountStore.remove"
  const disable = sql`
    WITH gone AS (UPDATE accounts SET disabled_at = coalesce(disabled_at, now()) WHERE id = ${id} RETURNING id)
    UPDATE authors SET disabled = true FROM gone WHERE account = gone.id`
  return Effect.gen(function*() {
    const own = yield* operation(name, sql`SELECT 1 FROM accounts WHERE id = ${id} AND NOT remote`)
    if (own.length === 0) return false
    yield* operation(name, disable)
    yield* posts(name, sql, id)
    yield* drain(name, following(sql, id))
    yield* drain(name, followers(sql, id))
    yield* drain(name, likesOrBookmarks(sql, "likes", id))
    yield* drain(name, likesOrBookmarks(sql, "bookmarks", id))
    yield* drain(name, removeVotes(sql, id))
    yield* drain(name, media(sql, id))
    return yield* rest(name, sql, id)
  })
}
