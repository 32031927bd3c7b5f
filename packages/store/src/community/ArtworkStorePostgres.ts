/** The logo and the custom emoji in Postgres. */
import { type CustomEmoji, emojiMax } from "@rookery/domain/community/CustomEmoji"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { ArtworkStore, EmojiPictures, LogoFile } from "./ArtworkStore.ts"
import { inTurn } from "./Writes.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql): ArtworkStore["Service"] => {
  const write = inTurn(sql)
  const columns = sql`shortcode, key, category, visible_in_picker AS "isInPicker", animated IS NOT NULL AS "isAnimated"`
  const about = (shortcode: string) => ({ subject: `:${shortcode}:` })
  return {
    logo: operation("ArtworkStore.logo", sql<LogoFile>`SELECT name, key, bytes FROM logo_files`),
    setLogo: (files, audit) =>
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
    emoji: operation("ArtworkStore.emoji", sql<CustomEmoji>`SELECT ${columns} FROM custom_emoji ORDER BY shortcode`),
    emojiPictures: (keys) =>
      operation(
        "ArtworkStore.emojiPictures",
        Effect.map(
          sql<EmojiPictures & { key: string }>`SELECT key, still, animated FROM custom_emoji WHERE key = ANY(${
            texts(keys)
          })`,
          (rows) => new Map(rows.map((row) => [row.key, row]))
        )
      ),
    addEmoji: ({ animated, category, isInPicker, key, shortcode, still }, audit) =>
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
    changeEmoji: (shortcode, { category, isInPicker }, audit) =>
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
    removeEmoji: (shortcode, audit) =>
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
