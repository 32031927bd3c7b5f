/**
 * The queue of posts that wait for a link preview, and the cache of fetched pages. Triggers add the jobs (migration
 * 0065).
 */
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { Preview } from "@rookery/domain/links/Card"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { inSlice } from "../db/Slices.ts"
import { int8s, operation, operations, type Stored } from "../db/Statement.ts"
import { purposes } from "../media/MediaRows.ts"

export interface LinkJob {
  readonly postId: PostId
  readonly author: AccountId
  /** An edit queues the post again with another version. This job can then no longer finish or postpone it. */
  readonly version: number
  /** Including this one. */
  readonly attempts: number
}

/** `none`: the page has no preview. `failed`: it could not be fetched, and another attempt may succeed. */
export type FetchedPage = Preview | "none" | "failed"

/** Deletes expired pages, and jobs that were not done in a day, as happens while previews are turned off. */
export const sweepLinks = (sql: SqlClient.SqlClient, limit: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      WITH jobs AS (
        DELETE FROM link_jobs WHERE post_id = ANY(ARRAY(
          SELECT post_id FROM link_jobs WHERE queued_at < now() - interval '1 day' LIMIT ${limit} FOR UPDATE SKIP LOCKED
        )) RETURNING 1
      ), pages AS (
        DELETE FROM link_pages WHERE link = ANY(ARRAY(
          SELECT link FROM link_pages WHERE expires_at < now() LIMIT ${limit} FOR UPDATE SKIP LOCKED
        )) RETURNING 1
      ) SELECT * FROM jobs UNION ALL SELECT * FROM pages`,
    (rows) => rows.length
  )

/**
 * After a split, the old half keeps the pictures of the other half's previews. Their posts have no card here, so the trigger
 * `card_changed` does not release a picture when its post is deleted.
 */
export const releaseSharedPictures = (sql: SqlClient.SqlClient): Effect.Effect<number, SqlError.SqlError> =>
  inSlice(sql, "card_pictures", (slice) =>
    sql.withTransaction(Effect.gen(function*() {
      const released = yield* sql<{ picture: bigint }>`
        DELETE FROM card_pictures WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM ${slice} c
          WHERE is_remote(post_id) AND EXISTS (SELECT FROM post_by_id(c.post_id) WHERE deleted_at IS NOT NULL)
        )) RETURNING picture`
      if (released.length === 0) return 0
      const pictures = int8s(released.map(({ picture }) => picture))
      // The next statement must see a post that has taken the picture meanwhile.
      yield* sql`SELECT FROM media WHERE id = ANY(${pictures}) ORDER BY id FOR UPDATE`
      yield* sql`
        UPDATE media m SET expires_at = now() + interval '1 day'
        WHERE id = ANY(${pictures}) AND expires_at IS NULL AND NOT EXISTS (SELECT FROM card_pictures WHERE picture = m.id OFFSET 0)`
      return released.length
    })))

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const after = (millis: number) => Claims.after(sql, millis)
  const is = ({ postId, version }: LinkJob) => sql`post_id = ${postId} AND version = ${version}`

  return {
    ...operations("LinkStore", {
      postpone: (job: LinkJob, millis: number, isAttempt: boolean) =>
        Effect.asVoid(
          sql`UPDATE link_jobs SET due_at = ${after(millis)}, attempts = attempts - ${isAttempt ? 0 : 1}::int
          WHERE ${is(job)}`
        ),
      finish: (job: LinkJob) => Effect.asVoid(sql`DELETE FROM link_jobs WHERE ${is(job)}`),
      /** `millis` is a day at most, since a picture that no post shows is deleted after two. */
      cache: (url: string, page: FetchedPage, millis: number) =>
        Effect.asVoid(sql`
          INSERT INTO link_pages VALUES (link_id(${url}),
            ${typeof page === "string" ? null : JSON.stringify(page)}::text::jsonb, ${page === "failed"}, ${
              after(millis)
            })
          ON CONFLICT (link) DO UPDATE
            SET preview = excluded.preview, is_failed = excluded.is_failed, expires_at = excluded.expires_at`),
      /** Creates the row of a card's picture. Store its object next, and then call `AttachmentStore.markStored`. */
      reservePicture: (id: MediaId, key: string) =>
        Effect.asVoid(sql`INSERT INTO media (id, account, purpose, objects, expires_at)
          VALUES (${id}, 0, ${purposes.card}::smallint, ARRAY[${key}::text], now() + interval '2 days')`)
    }),
    /**
     * Takes the job that has been due longest, unless it is by one of these authors. It is due again after `millis`.
     */
    claim: (except: ReadonlyArray<AccountId>, millis: number): Stored<LinkJob | undefined> =>
      Claims.claim<LinkJob>(sql, {
        table: "link_jobs",
        key: "post_id",
        due: "due_at",
        limit: 1,
        millis,
        where: sql`author <> ALL(${int8s(except)})`,
        set: "attempts = attempts + 1",
        returning: `post_id AS "postId", author, version, attempts`
      }).pipe(Effect.map(([job]) => job), (claim) => operation("LinkStore.claim", claim)),
    cached: (url: string): Stored<FetchedPage | undefined> =>
      sql<{ preview: Preview | null; isFailed: boolean }>`
        SELECT preview, is_failed AS "isFailed" FROM link_pages WHERE link = link_id(${url}) AND expires_at > now()`
        .pipe(
          Effect.map(([row]) => row && (row.preview ?? (row.isFailed ? "failed" as const : "none" as const))),
          (read) => operation("LinkStore.cached", read)
        ),
    /** Knows those of accounts in all datacenters. */
    attributionDomains: (account: AccountId): Stored<ReadonlyArray<string>> =>
      sql<{ domains: ReadonlyArray<string> }>`SELECT domains FROM attributions WHERE account = ${account}`.pipe(
        Effect.map(([row]) => row?.domains ?? []),
        (read) => operation("LinkStore.attributionDomains", read)
      )
  }
})

export class LinkStore extends Context.Service<LinkStore>()("rookery/store/LinkStore", { make }) {}
