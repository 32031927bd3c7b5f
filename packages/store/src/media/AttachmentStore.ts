/**
 * Pictures and clips as rows: who owns them, which post or profile shows them, and when their objects (MediaStore.ts)
 * may be deleted. Statements that publish, edit or delete posts also attach and detach their pictures (PostPublish.ts,
 * PostChanges.ts).
 */
import type { AccountId, LocalNo, MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { File, Media, MediaEdit } from "@rookery/domain/media/Media"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { textLocations } from "../archive/Reader.ts"
import * as DeletionPause from "../clock/DeletionPause.ts"
import { int8s, operation, operations, type Sql, type Stored, texts } from "../db/Statement.ts"
import * as Undos from "../imports/Undos.ts"
import { withCopies } from "../moderation/reports/EvidenceSweep.ts"
import { groupOf, isFollowersOnly, isInPrivateGroup, isOpen } from "../posts/AudienceSql.ts"
import {
  changeText,
  type ExpiredMedia,
  mediumOf,
  mediumText,
  purposes,
  states,
  type StoredMedium
} from "./MediaRows.ts"
import * as SpaceSql from "./SpaceSql.ts"

export type { ExpiredMedia } from "./MediaRows.ts"

/**
 * Maximum number of one account's pictures that are not in a post yet. The sweeper deletes them after `unusedHours`.
 */
export const unattachedMax = 200

/** Stands for the owner of a link preview's picture, which many posts can share. */
export const noOwner = -1

/** Hours that an unused picture is kept. The author of a deleted post may use it in a new draft. */
export const unusedHours = 24

/**
 * Minutes that a picture of a deleted post is still served, for an author who drafts the post anew. A new post with the
 * picture makes it permanent again.
 */
export const detachedMinutes = 10

export type ProfilePicture = "avatar" | "header"

export interface NewMedia {
  readonly id: MediaId
  readonly account: AccountId
  readonly purpose: "post" | ProfilePicture
  /** Keys of all objects that will be stored for the picture. */
  readonly objects: ReadonlyArray<string>
  /** Their size. Without it, they are measured later (MediaSizes.ts). */
  readonly bytes?: number
  /** Null for a profile picture. */
  readonly media: Media | null
}

export interface OwnMedia {
  readonly media: Media
  /** Whether all objects of the picture are stored. */
  readonly isStored: boolean
  /** The post that shows the picture. */
  readonly postId: PostId | null
  /** The private group whose deleted post showed the picture. Until its next use, it needs that group's ticket. */
  readonly group?: AccountId
  /** Why its clip could not be converted. */
  readonly failure?: string
}

/** What an attachment is used for now. */
export interface Use {
  /** It is in no post, and may get into one at any moment. */
  readonly isUnused: boolean
  /** Its post, if that is for followers only and no edit has removed the attachment. */
  readonly followersPost: PostId | null
}

export interface Access extends Use {
  /** The local number of the owner, or `noOwner`. */
  readonly no: LocalNo
  /** The private group whose members alone may load it. */
  readonly group: AccountId | null
  /** Whether it needs no signed URL: it belongs to a profile, a link preview, or an open post, also one just deleted. */
  readonly isOpen: boolean
  readonly post?: PostId | null
  /** The local number of its post's group, private or not. */
  readonly groupNo?: LocalNo | null
  readonly isOfProfile?: boolean
}

export interface AttachedFile {
  readonly file: File
  /** Whether it is in a post that everybody may read. */
  readonly isOpen: boolean
  /** Its post, if that is edited and archived. Only the archive then knows whether an edit has removed the file. */
  readonly archivedPost?: PostId | null
}

interface OwnRow {
  readonly shown: StoredMedium
  readonly state: number
  readonly postId: PostId | null
  readonly group: AccountId | null
  readonly failure: string | null
}

/** Condition: no edit of the post `p` has removed the attachment `m`. Also true if only the archive could tell. */
const isStillShown = `(p.edited_at IS NULL OR p.content = ${textLocations.archived}
  OR p.media @> jsonb_build_array(jsonb_build_object('id', m.id::text)))`

/**
 * Changes the details of a picture that is in no post yet. Returns undefined if there is none. A picture of a held post
 * stays as the moderator sees it.
 */
export const updateDetails = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  id: MediaId,
  change: Omit<MediaEdit, "id">
): Sql<Media | undefined> =>
  Effect.map(
    sql<OwnRow>`
      UPDATE media SET shown = shown || ${changeText(change)}::jsonb
      WHERE id = ${id} AND account = ${account} AND purpose = ${purposes.post} AND post_id IS NULL
        AND state <> ${states.expired} AND NOT EXISTS (
          SELECT FROM scheduled_posts s WHERE s.account = ${account} AND ${id}::bigint = ANY(s.media) AND s.review IS NOT NULL)
      RETURNING shown`,
    ([row]) => row && mediumOf(row.shown)
  )

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const unused = sql`now() + ${unusedHours}::int * interval '1 hour'`
  const found = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

  const reserve = ({ account, bytes, id, objects, purpose, media: shown }: NewMedia) => sql`
    INSERT INTO media (id, account, purpose, objects, shown, expires_at, bytes)
    SELECT ${id}::bigint, ${account}::bigint, ${purposes[purpose]}::smallint, ${texts(objects)},
      ${shown === null ? null : mediumText(shown)}::jsonb, ${unused}, ${bytes ?? null}::bigint
    WHERE (SELECT count(*) FROM media WHERE account = ${account} AND expires_at IS NOT NULL) < ${unattachedMax}
    RETURNING 1`

  const markStored = (id: MediaId) =>
    sql`UPDATE media SET state = ${states.stored} WHERE id = ${id} AND state = ${states.pending} RETURNING 1`

  /** Returns a picture for posts; undefined if it does not belong to the account. */
  const findOwned = (account: AccountId, id: MediaId): Sql<OwnMedia | undefined> =>
    Effect.map(
      sql<OwnRow>`
        SELECT shown, state, post_id AS "postId", group_id AS "group", failure FROM media
        WHERE id = ${id} AND account = ${account} AND purpose = ${purposes.post} AND state <> ${states.expired}`,
      ([row]) =>
        row && {
          media: mediumOf(row.shown),
          isStored: row.state !== states.pending,
          postId: row.postId,
          ...(row.group === null ? {} : { group: row.group }),
          ...(row.failure === null ? {} : { failure: row.failure })
        }
    )

  /** Adds stored objects to an attachment. Returns false if it is gone, or would have more than `objectsMax`. */
  const addObjects = (
    account: AccountId,
    id: MediaId,
    keys: ReadonlyArray<string>,
    objectsMax: number,
    bytes: number = 0
  ): Stored<boolean> =>
    sql`
      UPDATE media SET objects = objects || ${texts(keys)}, bytes = bytes + ${bytes}::bigint
      WHERE id = ${id} AND account = ${account} AND state <> ${states.expired}
        AND cardinality(objects) <= ${objectsMax - keys.length}::int RETURNING 1`
      .pipe(Effect.map(found), (write) => operation("AttachmentStore.addObjects", write))

  /**
   * Returns who may load each picture. Leaves out pictures that may no longer be served. Leaves out
   * pictures that were detached more than `detachedMinutes` ago. A picture expires `unusedHours` after it was detached,
   * so `expires_at` tells when that was.
   */
  const access = (ids: ReadonlyArray<MediaId>): Sql<ReadonlyMap<MediaId, Access>> =>
    Effect.map(
      sql<Access & { id: MediaId }>`
        SELECT m.id, coalesce(a.no, ${noOwner}::int) AS no, m.post_id IS NULL AND m.purpose = ${purposes.post} AS "isUnused",
          m.post_id AS post, g.no AS "groupNo", m.purpose IN (${purposes.avatar}, ${purposes.header}) AS "isOfProfile",
          CASE WHEN m.post_id IS NULL THEN m.group_id WHEN p.is_private THEN p.group_id END AS "group",
          CASE WHEN p.is_for_followers THEN m.post_id END AS "followersPost",
          m.purpose <> ${purposes.post} OR coalesce(p.is_open, m.open_until > now(), false) AS "isOpen"
        FROM media m LEFT JOIN accounts a ON a.id = m.account LEFT JOIN LATERAL (
          SELECT ${sql.literal(groupOf("p"))} AS group_id, ${sql.literal(isInPrivateGroup("p"))} AS is_private,
            ${sql.literal(isOpen("p"))} AS is_open, ${
              sql.literal(`${isFollowersOnly("p")} AND ${isStillShown}`)
            } AS is_for_followers
          FROM posts p WHERE p.id = m.post_id OFFSET 0
        ) p ON true LEFT JOIN accounts g ON g.id = p.group_id
        WHERE m.id = ANY(${int8s(ids)}) AND (a.no IS NOT NULL OR m.purpose = ${purposes.card})
          AND (p.group_id IS NULL OR NOT g.gone)
          AND m.state <> ${states.expired} AND (m.state <> ${states.detached}
          OR m.expires_at > now() + ${unusedHours}::int * interval '1 hour' - ${detachedMinutes}::int * interval '1 minute')`,
      (rows) => new Map(rows.map(({ id, ...rest }) => [id, rest]))
    )

  /** Returns the file of an attachment, unless an edit has removed it. `access` says whether it may still be served. */
  const findFile = (id: MediaId): Sql<AttachedFile | undefined> =>
    Effect.map(
      sql<AttachedFile>`
        SELECT m.shown->'file' AS file, coalesce(${sql.literal(isOpen("p"))}, false) AS "isOpen",
          CASE WHEN p.content = ${textLocations.archived} AND p.edited_at IS NOT NULL THEN p.id END AS "archivedPost"
        FROM media m LEFT JOIN LATERAL (SELECT * FROM posts WHERE id = m.post_id OFFSET 0) p ON true
        WHERE m.id = ${id} AND m.shown->'file' IS NOT NULL AND m.state <> ${states.expired}
          AND ${sql.literal(isStillShown)}`,
      ([row]) => row
    )

  /** Expires unused pictures at once. Returns how many. */
  const discardUnused = (account: AccountId, ids: ReadonlyArray<MediaId>): Sql<number> =>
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
   * Sets or removes a profile picture; a replaced one expires after a day, and all at once with a removal.
   * Returns false if the account has no such picture.
   * Updating the account row locks it before the old picture expires. So if two requests come together, the later one
   * replaces the earlier one's picture.
   */
  const setProfilePicture = (
    account: AccountId,
    which: ProfilePicture,
    picture: { readonly id: MediaId; readonly key: string } | null
  ): Stored<boolean> =>
    sql.withTransaction(Effect.gen(function*() {
      if (picture !== null && !found(yield* lockStored(account, which, picture.id))) return false
      const changed = yield* sql`
        UPDATE accounts SET ${sql.literal(which)} = ${picture?.key ?? null} WHERE id = ${account} RETURNING 1`
      if (!found(changed)) return false
      if (picture === null) {
        yield* sql`
          WITH removed AS (
            UPDATE media SET state = ${states.expired}, expires_at = now()
            WHERE account = ${account} AND purpose = ${purposes[which]} AND state = ${states.stored}
            RETURNING account, ${which}::text AS which
          ), ${sql.literal(Undos.record("picture", "removed", "which"))} SELECT`
        return true
      }
      const { id } = picture
      yield* sql`
        UPDATE media SET expires_at = CASE WHEN id <> ${id} THEN ${unused} END
        WHERE account = ${account} AND purpose = ${purposes[which]} AND (expires_at IS NULL OR id = ${id})`
      return true
    })).pipe((effect) => operation("AttachmentStore.setProfilePicture", effect))

  const markExpired = (limit: number, minutes: number) => sql<ExpiredMedia>`
    UPDATE media SET state = ${states.expired}, post_id = NULL WHERE id = ANY(ARRAY(
      SELECT id FROM media WHERE expires_at <= now() - ${minutes}::int * interval '1 minute'
        AND ${DeletionPause.allowsSql(sql, DeletionPause.dayMillis)}
      ORDER BY expires_at LIMIT ${limit} FOR UPDATE SKIP LOCKED
    )) RETURNING id, objects`

  /** Deletes the rows of expired pictures. Call it after their objects are deleted. */
  const deleteExpired = (ids: ReadonlyArray<MediaId>) =>
    Effect.asVoid(sql`DELETE FROM media WHERE id = ANY(${int8s(ids)}) AND state = ${states.expired}`)

  return {
    ...operations("AttachmentStore", {
      /** Creates the row before any object is stored. Returns false if `unattachedMax` pictures wait already. */
      reserve: (media: NewMedia): Sql<boolean> => Effect.map(reserve(media), found),
      /** The same for an account with a quota. Returns undefined if the upload exceeds it. */
      reserveWithin: (media: NewMedia, quotaBytes: number): Sql<boolean | undefined> =>
        sql.withTransaction(Effect.flatMap(
          SpaceSql.fitsQuota(sql, media.account, media.bytes ?? 0, quotaBytes),
          (fits): Sql<boolean | undefined> => fits ? Effect.map(reserve(media), found) : Effect.undefined
        )),
      usage: (accountsMax: number) => SpaceSql.usage(sql, accountsMax),
      /**
       * Records that all objects are stored; from now on a post may use the picture. Returns false if the picture was
       * deleted meanwhile.
       */
      markStored: (id: MediaId): Sql<boolean> => Effect.map(markStored(id), found),
      findOwned,
      findFile,
      /** The attachments of all versions of a post. */
      ofPost: (post: PostId): Sql<ReadonlyArray<MediaId>> =>
        Effect.map(
          sql<{ id: MediaId }>`SELECT id FROM media WHERE post_id = ${post}`,
          (rows) => rows.map(({ id }) => id)
        ),
      access,
      updateDetails: (account: AccountId, id: MediaId, change: Omit<MediaEdit, "id">) =>
        updateDetails(sql, account, id, change),
      discardUnused,
      /**
       * Marks expired pictures, so that nothing can use them again. Returns them, and those marked earlier but not
       * deleted yet; at most `limit`. With `minutes`, only those that expired so long ago.
       */
      markExpired: (limit: number, minutes: number = 0): Sql<ReadonlyArray<ExpiredMedia>> =>
        Effect.flatMap(markExpired(limit, minutes), (rows) => withCopies(sql, rows)),
      deleteExpired
    }),
    addObjects,
    setProfilePicture
  }
})

export class AttachmentStore extends Context.Service<AttachmentStore>()("rookery/store/AttachmentStore", { make }) {}
