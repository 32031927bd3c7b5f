/**
 * What the lines of an import are checked against. The owner's options are not among these rules: they apply to new
 * posts, and an export also has posts that were written under other options.
 */
import * as ArtworkStore from "@rookery/store/community/ArtworkStore"
import * as FeatureLevelStore from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import type { DateOrder } from "./Times.ts"

export interface Given {
  readonly dates?: DateOrder | undefined
}

export interface Rules extends Given {
  /** The start of the import, in milliseconds since 1970. */
  readonly now: number
  readonly app: bigint
  /** Of the server's custom emoji. */
  readonly shortcodes: ReadonlySet<string>
  /** Whether every process knows comments and "only me". One of 0.11 would store them as messages. */
  readonly hasAudiences: boolean
  /** Whether every process can take imported groups. */
  readonly hasGroups: boolean
}

export const load = Effect.fnUntraced(function*({ dates }: Given, app: bigint, now: number) {
  const emoji = yield* (yield* ArtworkStore.make).emoji
  const levels = yield* FeatureLevelStore.make
  const rules: Rules = {
    now,
    app,
    dates,
    hasAudiences: yield* levels.allEverywhere("audiences"),
    hasGroups: yield* levels.allEverywhere("importedGroups"),
    shortcodes: new Set(emoji.map(({ shortcode }) => shortcode))
  }
  return rules
})
