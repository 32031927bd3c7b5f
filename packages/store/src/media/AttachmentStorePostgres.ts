/**
 * Pictures in Postgres. Statements that publish, edit or delete posts also attach and detach their pictures
 * (PostPublish.ts, PostChanges.ts).
 */
import type { AccountId, LocalNo, MediaId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operation, texts } from "../db/Statement.ts"
import { withCopies } from "../reports/EvidenceSweep.ts"
import {
  type AttachmentStore,
  detachedMinutes,
  type ExpiredMedia,
  type NewMedia,
  noOwner,
  type ProfilePicture,
  unattachedMax,
  unusedHours
} from "./AttachmentStore.ts"
import { changeText, mediumOf, mediumText, purposes, states, type StoredMedium } from "./MediaRows.ts"

interface OwnRow {
  readonly shown: StoredMedium
  readonly state: number
  readonly postId: PostId | null
  readonly failure: string | null
}

type Store = AttachmentStore["Service"]

export const make = Effect.map(SqlClient.SqlClient, (sql): Store => {
  const unused = sql`now() + ${unusedHours}::int * interval '1 hour'`
  const found = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

  const reserve = ({ account, id, objects, purpose, media: shown }: NewMedia) => sql`
      INSERT INTO media (id, account, purpose, objects, shown, expires_at)
      SELECT ${id}::bigint, ${account}::bigint, ${purposes[purpose]}::smallint, ${texts(objects)},
        ${shown === null ? null : mediumText(shown)}::jsonb, ${unused}
      WHERE (SELECT count(*) FROM media WHERE account = ${account} AND expires_at IS NOT NULL) < ${unattachedMax}
      RETURNING 1`

  const markStored = (id: MediaId) =>
    sql`UPDATE media SET state = ${states.stored} WHERE id = ${id} AND state = ${states.pending} RETURNING 1`

  const findOwned = (account: AccountId, id: MediaId) =>
    Effect.map(
      sql<OwnRow>`
        SELECT shown, state, post_id AS "postId", failure FROM media
        WHERE id = ${id} AND account = ${account} AND purpose = ${purposes.post} AND state <> ${states.expired}`,
      ([row]) =>
        row && {
          media: mediumOf(row.shown),
          isStored: row.state !== states.pending,
          postId: row.postId,
          ...(row.failure === null ? {} : { failure: row.failure })
        }
    )

  const addObjects: Store["addObjects"] = (account, id, keys, objectsMax) =>
    sql`
      UPDATE media SET objects = objects || ${texts(keys)}
      WHERE id = ${id} AND account = ${account} AND state <> ${states.expired}
        AND cardinality(objects) <= ${objectsMax - keys.length}::int RETURNING 1`
      .pipe(Effect.map(found), (write) => operation("AttachmentStore.addObjects", write))

  const updateDetails: Store["updateDetails"] = (account, id, change) =>
    operation(
      "AttachmentStore.updateDetails",
      Effect.map(
        sql<OwnRow>`
          UPDATE media SET shown = shown || ${changeText(change)}::jsonb
          WHERE id = ${id} AND account = ${account} AND purpose = ${purposes.post} AND post_id IS NULL
            AND state <> ${states.expired} RETURNING shown`,
        ([row]) => row && mediumOf(row.shown)
      )
    )

  /**
   * Leaves out pictures that were detached more than `detachedMinutes` ago. A picture expires `unusedHours` after it
   * was detached, so `expires_at` tells when that was.
   */
  const owners = (ids: ReadonlyArray<MediaId>) =>
    Effect.map(
      sql<{ id: MediaId; no: LocalNo }>`
        SELECT m.id, coalesce(a.no, ${noOwner}::int) AS no FROM media m LEFT JOIN accounts a ON a.id = m.account
        WHERE m.id = ANY(${int8s(ids)}) AND (a.no IS NOT NULL OR m.purpose = ${purposes.card})
          AND m.state <> ${states.expired} AND (m.state <> ${states.detached}
          OR m.expires_at > now() + ${unusedHours}::int * interval '1 hour' - ${detachedMinutes}::int * interval '1 minute')`,
      (rows) => new Map(rows.map(({ id, no }) => [id, no]))
    )

  const discardUnused = (account: AccountId, ids: ReadonlyArray<MediaId>) =>
    Effect.map(
      sql`
        UPDATE media SET state = ${states.expired}, expires_at = now()
        WHERE id = ANY(${int8s(ids)}) AND account = ${account} AND expires_at IS NOT NULL AND state <> ${states.expired}
        RETURNING 1`,
      (rows) => rows.length
    )

  const lockStored = (account: AccountId, which: ProfilePicture, id: MediaId) => sql`
      SELECT 1 FROM media WHERE id = ${id} AND account = ${account} AND purpose = ${purposes[which]}
        AND state = ${states.stored} FOR UPDATE`

  /**
   * Updating the account row locks it before the old picture expires. So if two requests come together, the later one
   * replaces the earlier one's picture.
   */
  const setProfilePicture: Store["setProfilePicture"] = (account, which, picture) =>
    sql.withTransaction(Effect.gen(function*() {
      if (picture !== null && !found(yield* lockStored(account, which, picture.id))) return false
      const changed = yield* sql`
        UPDATE accounts SET ${sql.literal(which)} = ${picture?.key ?? null} WHERE id = ${account} RETURNING 1`
      if (!found(changed)) return false
      const id = picture?.id ?? 0n
      yield* sql`
        UPDATE media SET expires_at = CASE WHEN id <> ${id} THEN ${unused} END
        WHERE account = ${account} AND purpose = ${purposes[which]} AND (expires_at IS NULL OR id = ${id})`
      return true
    })).pipe((effect) => operation("AttachmentStore.setProfilePicture", effect))

  const markExpired = (limit: number, minutes: number) => sql<ExpiredMedia>`
      UPDATE media SET state = ${states.expired}, post_id = NULL WHERE id = ANY(ARRAY(
        SELECT id FROM media WHERE expires_at <= now() - ${minutes}::int * interval '1 minute'
        ORDER BY expires_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
      )) RETURNING id, objects`

  const deleteExpired = (ids: ReadonlyArray<MediaId>) =>
    Effect.asVoid(sql`DELETE FROM media WHERE id = ANY(${int8s(ids)}) AND state = ${states.expired}`)

  return {
    reserve: (media) => operation("AttachmentStore.reserve", Effect.map(reserve(media), found)),
    markStored: (id) => operation("AttachmentStore.markStored", Effect.map(markStored(id), found)),
    findOwned: (account, id) => operation("AttachmentStore.findOwned", findOwned(account, id)),
    owners: (ids) => operation("AttachmentStore.owners", owners(ids)),
    updateDetails,
    addObjects,
    discardUnused: (account, ids) => operation("AttachmentStore.discardUnused", discardUnused(account, ids)),
    setProfilePicture,
    markExpired: (limit, minutes = 0) =>
      operation(
        "AttachmentStore.markExpired",
        Effect.flatMap(markExpired(limit, minutes), (rows) => withCopies(sql, rows))
      ),
    deleteExpired: (ids) => operation("AttachmentStore.deleteExpired", deleteExpired(ids))
  }
})
