/**
 * The logo and the custom emoji. Their pictures are small and in Postgres, so every datacenter and every backup has
 * them. Each write adds an entry to the moderation log.
 */
import { type CustomEmoji, emojiMax } from "@rookery/domain/community/CustomEmoji"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Sql, type Stored, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import { inTurn } from "./Writes.ts"

/** Most bytes of pictures in one row. Replication sends them as hexadecimal digits. */
export const rowBytesMax = 120_000

export interface LogoFile {
  readonly name: string
  /** Changes with each upload. */
  readonly key: string
  readonly bytes: Uint8Array
}

export interface EmojiPictures {
  readonly still: Uint8Array
  readonly animated: Uint8Array | null
}

export type EmojiSettings = Pick<CustomEmoji, "category" | "isInPicker">

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const write = inTurn(sql)
  const columns = sql`shortcode, key, category, visible_in_picker AS "isInPicker", animated IS NOT NULL AS "isAnimated"`
  const about = (shortcode: string) => ({ subject: `:${shortcode}:` })
  return {
    ...operations("ArtworkStore", {
      /** Empty if there is no logo. */
      logo: sql<LogoFile>`SELECT name, key, bytes FROM logo_files`,
      /** Sorted by shortcode. */
      emoji: sql<CustomEmoji>`SELECT ${columns} FROM custom_emoji ORDER BY shortcode`,
      /** Returns the pictures by key, and leaves out missing ones. */
      emojiPictures: (keys: ReadonlyArray<string>): Sql<ReadonlyMap<string, EmojiPictures>> =>
        Effect.map(
          sql<EmojiPictures & { key: string }>`SELECT key, still, animated FROM custom_emoji WHERE key = ANY(${
            texts(keys)
          })`,
          (rows) => new Map(rows.map((row) => [row.key, row]))
        )
    }),
    /** Without files, it removes the logo. */
    setLogo: (files: ReadonlyArray<LogoFile>, audit: AuditInfo) =>
      write(
        "ArtworkStore.setLogo",
        Effect.gen(function*() {
          const gone = yield* sql`DELETE FROM logo_files RETURNING 1`
          for (const { bytes, key, name } of files) {
            yield* sql`INSERT INTO logo_files VALUES (${name}, ${key}, ${bytes}::bytea)`
          }
          if (files.length > 0) yield* ModerationLog.record(sql, audit, "save_logo", {})
          else if (gone.length > 0) yield* ModerationLog.record(sql, audit, "delete_logo", {})
        })
      ),
    /** `Taken`: another emoji has the shortcode. `Full`: there are `emojiMax`. */
    addEmoji: (
      { animated, category, isInPicker, key, shortcode, still }: Omit<CustomEmoji, "isAnimated"> & EmojiPictures,
      audit: AuditInfo
    ): Stored<CustomEmoji | "Full" | "Taken"> =>
      write(
        "ArtworkStore.addEmoji",
        Effect.gen(function*() {
          const full = yield* sql`SELECT 1 FROM custom_emoji HAVING count(*) >= ${emojiMax}`
          if (full.length > 0) return "Full" as const
          const [emoji] = yield* sql<CustomEmoji>`
          INSERT INTO custom_emoji VALUES (${shortcode}, ${key}, ${category}, ${isInPicker}, ${still}::bytea, ${animated}::bytea)
          ON CONFLICT DO NOTHING RETURNING ${columns}`
          if (emoji === undefined) return "Taken" as const
          yield* ModerationLog.record(sql, audit, "save_emoji", about(shortcode))
          return emoji
        })
      ),
    /** Returns undefined if there is no such emoji. */
    changeEmoji: (
      shortcode: string,
      { category, isInPicker }: Partial<EmojiSettings>,
      audit: AuditInfo
    ): Stored<CustomEmoji | undefined> =>
      write(
        "ArtworkStore.changeEmoji",
        Effect.gen(function*() {
          const [emoji] = yield* sql<CustomEmoji>`
          UPDATE custom_emoji SET visible_in_picker = coalesce(${isInPicker ?? null}::boolean, visible_in_picker),
            category = CASE WHEN ${category === undefined} THEN category ELSE ${category ?? null}::text END
          WHERE shortcode = ${shortcode} RETURNING ${columns}`
          if (emoji !== undefined) yield* ModerationLog.record(sql, audit, "save_emoji", about(shortcode))
          return emoji
        })
      ),
    /** Also deletes the reactions with it. Returns undefined if there is no such emoji. */
    removeEmoji: (shortcode: string, audit: AuditInfo): Stored<CustomEmoji | undefined> =>
      write(
        "ArtworkStore.removeEmoji",
        Effect.gen(function*() {
          const [emoji] = yield* sql<
            CustomEmoji
          >`DELETE FROM custom_emoji WHERE shortcode = ${shortcode} RETURNING ${columns}`
          if (emoji === undefined) return undefined
          yield* sql`DELETE FROM announcement_reactions WHERE name = ${shortcode}`
          yield* ModerationLog.record(sql, audit, "delete_emoji", about(shortcode))
          return emoji
        })
      )
  }
})

export class ArtworkStore extends Context.Service<ArtworkStore>()("rookery/store/ArtworkStore", { make }) {}
