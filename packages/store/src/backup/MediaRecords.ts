/** What backups have learned about media files. It is part of each backup, so a restored server can go on with its pool. */
import * as Media from "@rookery/domain/media/Media"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, texts } from "../db/Statement.ts"
import { purposes } from "../media/MediaRows.ts"

export interface Checksum {
  readonly size: number
  readonly sha256: string
}

/** A file in a pool. The checksum is that of the stored bytes, so it can be verified without the private key. */
export interface Copy extends Checksum {
  readonly pool: string
  readonly name: string
  /** The number of the last backup that has read it. */
  readonly verifiedIn: number
}

export interface Recorded {
  readonly key: string
  /** As the first backup has found it. A file never changes. */
  readonly checksum: Checksum
  readonly copy: Copy | null
}

export interface Known extends Omit<Recorded, "checksum"> {
  readonly checksum: Checksum | null
  /** Only the row of an attached file has it. */
  readonly uploadedSize: number | null
  /** In the last scheduled backup. */
  readonly wasDamaged: boolean
}

/** A backup by hand may find an earlier schema, a standby, or a user who may only read. */
export const access = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<{ mayRead: boolean; mayWrite: boolean }>`
      SELECT coalesce(has_table_privilege(t, 'SELECT'), false) AS "mayRead",
        coalesce(has_table_privilege(t, 'INSERT'), false) AND current_setting('transaction_read_only') = 'off' AS "mayWrite"
      FROM to_regclass('backup_media') t`,
    ([row]) => row!
  ))

/** One for each key, in their order. */
export const find = Effect.fnUntraced(function*(keys: ReadonlyArray<string>, mayRead: boolean) {
  const sql = yield* SqlClient.SqlClient
  const recorded = !mayRead ? `NULL AS checksum, NULL AS copy, false AS "wasDamaged"` : `
    (SELECT jsonb_build_object('size', size, 'sha256', sha256) FROM backup_media WHERE key = k.key) AS checksum,
    (SELECT jsonb_build_object('pool', pool, 'name', copy_name, 'size', copy_size, 'sha256', copy_sha256, 'verifiedIn', verified_in)
      FROM backup_media WHERE key = k.key AND pool IS NOT NULL) AS copy,
    (SELECT true FROM backup_damage WHERE key = k.key) IS NOT NULL AS "wasDamaged"`
  return yield* sql<Known>`
    SELECT k.key, ${sql.literal(recorded)},
      (SELECT (shown #>> '{file,size}')::float8 FROM media WHERE id = k.id AND shown #>> '{file,key}' = k.key) AS "uploadedSize"
    FROM unnest(${texts(keys)}, ${int8s(keys.map(Media.idOf))}) WITH ORDINALITY k (key, id, n) ORDER BY n`
})

export const save = (records: ReadonlyArray<Recorded>) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO backup_media
    SELECT DISTINCT ON (key) key, (checksum ->> 'size')::bigint, checksum ->> 'sha256', copy ->> 'pool', copy ->> 'name',
      (copy ->> 'size')::bigint, copy ->> 'sha256', (copy ->> 'verifiedIn')::int
    FROM jsonb_to_recordset(${
      JSON.stringify(records)
    }::text::jsonb) r (key text, checksum jsonb, copy jsonb) ORDER BY key
    ON CONFLICT (key) DO UPDATE SET pool = excluded.pool, copy_name = excluded.copy_name, copy_size = excluded.copy_size,
      copy_sha256 = excluded.copy_sha256, verified_in = excluded.verified_in
    WHERE excluded.pool IS NOT NULL`)

export const forgetCopy = (key: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`UPDATE backup_media SET pool = NULL WHERE key = ${key}`)

export const forgetDeleted = Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
  DELETE FROM backup_media b WHERE NOT EXISTS (
    SELECT FROM (SELECT unnest(objects) FROM media UNION ALL SELECT copy FROM kept_files) o (key) WHERE o.key = b.key)`)

/** Backups then treat the file as new. */
export const forget = (key: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`DELETE FROM backup_media WHERE key = ${key}`)

/** The key of each file that has a copy in a pool, and the copy's name. */
export const copies = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql<{ key: string; name: string }>`SELECT key, copy_name AS name FROM backup_media WHERE pool IS NOT NULL`
)

/**
 * The keys of the copies that the backup with this number verifies: those that have waited longest, up to one part in
 * `rounds` of the bytes. Of the files that are larger than that part, it adds one that has waited for `rounds` backups.
 */
export const dueIn = (pool: string, number: number, rounds: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql<{ key: string }>`
        WITH copies AS (
          SELECT key, copy_size, verified_in, sum(copy_size) OVER () / ${rounds}::int AS share
          FROM backup_media WHERE pool = ${pool}
        )
        SELECT key FROM (
          SELECT key, share, sum(copy_size) OVER (ORDER BY verified_in, key) AS bytes FROM copies WHERE copy_size <= share
        ) c WHERE bytes <= share
        UNION ALL (
          SELECT key FROM copies WHERE copy_size > share AND verified_in <= ${number - rounds}::int
          ORDER BY verified_in, key LIMIT 1
        )`,
      (rows) => new Set(rows.map(({ key }) => key))
    ))

export interface Damaged {
  readonly key: string
  /** Whether the backup has a good copy all the same. */
  readonly hasCopy: boolean
}

/** Replaces the list of damaged files. For each that a backup lacks for the first time, it holds the one before. */
export const noteDamaged = (damaged: ReadonlyArray<Damaged>, previousBackup: string | undefined) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    WITH found AS (
      SELECT DISTINCT ON (key) * FROM unnest(
        ${texts(damaged.map(({ key }) => key))}, ${
          texts(damaged.map(({ hasCopy }) => hasCopy ? null : previousBackup ?? null))
        }
      ) f (key, held)
    ), mended AS (DELETE FROM backup_damage d WHERE NOT EXISTS (SELECT FROM found WHERE key = d.key))
    INSERT INTO backup_damage AS d SELECT key, held, now() FROM found
    ON CONFLICT (key) DO UPDATE SET held_backup = excluded.held_backup, held_since = now() WHERE d.held_backup IS NULL`)

/** The names of the backups that may have the last good copy of a file that was lost in the last days. */
export const heldBackups = (days: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql<{ name: string }>`
        SELECT DISTINCT held_backup AS name FROM backup_damage
        WHERE held_backup IS NOT NULL AND held_since > now() - make_interval(days => ${days}::int)`,
      (rows) => new Set(rows.map(({ name }) => name))
    ))

/** What shows the file, such as `post 123 of @ada`. */
export const ownerOf = Effect.fnUntraced(function*(key: string) {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ purpose: number; post: string | null; username: string | null }>`
    SELECT m.purpose, m.post_id::text AS post, a.username FROM media m LEFT JOIN accounts a ON a.id = m.account
    WHERE m.id = ${Media.idOf(key)} AND ${key} = ANY(m.objects)`
  if (row === undefined) return "the evidence of a report"
  if (row.purpose === purposes.card) return "a link preview"
  const of = row.username ? ` of @${row.username}` : ""
  if (row.purpose !== purposes.post) return `the ${row.purpose === purposes.avatar ? "avatar" : "header"}${of}`
  return row.post === null ? `an unpublished upload${of}` : `post ${row.post}${of}`
})
