/**
 * The logo and the custom emoji. Their pictures are small and in Postgres, so every datacenter and every backup has
 * them. Each write adds an entry to the moderation log.
 */
import type { CustomEmoji } from "@rookery/domain/community/CustomEmoji"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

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

export class ArtworkStore extends Context.Service<ArtworkStore, {
  /** Empty if there is no logo. */
  readonly logo: Effect.Effect<ReadonlyArray<LogoFile>, StoreError>
  /** Without files, it removes the logo. */
  readonly setLogo: (files: ReadonlyArray<LogoFile>, audit: AuditInfo) => Effect.Effect<void, StoreError>
  /** Sorted by shortcode. */
  readonly emoji: Effect.Effect<ReadonlyArray<CustomEmoji>, StoreError>
  /** Returns the pictures by key, and leaves out missing ones. */
  readonly emojiPictures: (keys: ReadonlyArray<string>) => Effect.Effect<ReadonlyMap<string, EmojiPictures>, StoreError>
  /** `Taken`: another emoji has the shortcode. `Full`: there are `emojiMax`. */
  readonly addEmoji: (
    emoji: Omit<CustomEmoji, "isAnimated"> & EmojiPictures,
    audit: AuditInfo
  ) => Effect.Effect<CustomEmoji | "Full" | "Taken", StoreError>
  /** Returns undefined if there is no such emoji. */
  readonly changeEmoji: (
    shortcode: string,
    to: Partial<EmojiSettings>,
    audit: AuditInfo
  ) => Effect.Effect<CustomEmoji | undefined, StoreError>
  /** Also deletes the reactions with it. Returns undefined if there is no such emoji. */
  readonly removeEmoji: (shortcode: string, audit: AuditInfo) => Effect.Effect<CustomEmoji | undefined, StoreError>
}>()("rookery/store/ArtworkStore") {}
