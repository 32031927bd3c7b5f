/**
 * Keeps in memory what the server says about itself. Other features read it through the front's settings, so it loads
 * before them.
 */
import type { Version } from "@rookery/domain/community/Documents"
import type { Rule } from "@rookery/domain/community/Rules"
import { AnnouncementStore } from "@rookery/store/community/AnnouncementStore"
import { ArtworkStore, type LogoFile } from "@rookery/store/community/ArtworkStore"
import { DocumentStore } from "@rookery/store/community/DocumentStore"
import { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect } from "effect"
import type { Watched, WatchedTables } from "../../cache/WatchedTables.ts"
import type { FrontSettings } from "../../Settings.ts"
import type { Board } from "./AnnouncementJson.ts"
import * as AnnouncementMarkdown from "./AnnouncementMarkdown.ts"
import * as Documents from "./Documents.ts"
import * as Emoji from "./Emoji.ts"

export type Stores = AnnouncementStore | ArtworkStore | DocumentStore | RuleStore

export interface Community {
  readonly rules: Watched<ReadonlyArray<Rule>>
  readonly documents: Watched<ReadonlyArray<Version>>
  readonly logo: Watched<ReadonlyArray<LogoFile>>
  readonly emoji: Watched<Emoji.Catalogue>
  readonly announcements: Watched<Board>
  /** Calls `listener` with the shortcodes of emoji that were added, changed or deleted. */
  readonly onEmojiChange: (listener: (shortcodes: ReadonlyArray<string>) => void) => void
  /** What it adds to the front's settings. */
  readonly settings: Pick<FrontSettings, "customEmoji" | "documents" | "documentUrls" | "logoKey" | "rules">
}

export const load = (tables: WatchedTables, publicUrl: string): Effect.Effect<Community, never, Stores> =>
  Effect.gen(function*() {
    const artwork = yield* ArtworkStore
    const { all, reactions } = yield* AnnouncementStore
    const listeners: Array<(shortcodes: ReadonlyArray<string>) => void> = []
    const rules = yield* tables.watch(["rules"], (yield* RuleStore).all)
    const documents = yield* tables.watch(["documents"], (yield* DocumentStore).all)
    const logo = yield* tables.watch(["logo_files"], artwork.logo)
    const emoji = yield* tables.watch(
      ["custom_emoji"],
      Effect.map(artwork.emoji, Emoji.catalogueOf),
      (now, before) => {
        const changed = Emoji.changedBetween(now, before)
        if (changed.length > 0) listeners.forEach((listener) => listener(changed))
      }
    )
    const htmlOf = AnnouncementMarkdown.makeConverter(publicUrl)
    const announcements = yield* tables.watch(
      ["announcements", "announcement_reactions"],
      Effect.bind(
        Effect.all({ all, reactions }),
        "html",
        (board) => htmlOf(board.all.filter(({ isMarkdown }) => isMarkdown).map(({ text }) => text))
      )
    )
    return {
      rules,
      documents,
      logo,
      emoji,
      announcements,
      onEmojiChange: (listener) => void listeners.push(listener),
      settings: {
        rules: rules.current,
        documents: documents.current,
        documentUrls: () => Documents.urlsOf({ documents: documents.current, publicUrl }),
        logoKey: () => logo.current()[0]?.key,
        customEmoji: () => emoji.current().byShortcode
      }
    }
  })
