/** What the lines of an import are checked against: the same settings and options as requests are. */
import * as Options from "@rookery/domain/instance/Options"
import * as ArtworkStore from "@rookery/store/community/ArtworkStore"
import * as InstanceStore from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import type { DateOrder } from "./Times.ts"

export interface Given {
  readonly postCharactersMax: number
  /** False lets the length that the owner has saved replace `postCharactersMax`. */
  readonly isPostLengthFixed?: boolean
  readonly dates?: DateOrder | undefined
}

export interface Rules extends Omit<Given, "isPostLengthFixed"> {
  /** The start of the import, in milliseconds since 1970. */
  readonly now: number
  readonly app: bigint
  readonly formatting: boolean
  /** Of the server's custom emoji. */
  readonly shortcodes: ReadonlySet<string>
}

export const load = Effect.fnUntraced(function*(given: Given, app: bigint, now: number) {
  const { formatting, post_characters_max: saved } = Options.ofStored(yield* (yield* InstanceStore.make).options)
  const rules: Rules = {
    now,
    app,
    formatting,
    dates: given.dates,
    postCharactersMax: given.isPostLengthFixed === false && saved > 0 ? saved : given.postCharactersMax,
    shortcodes: new Set((yield* (yield* ArtworkStore.make).emoji).map(({ shortcode }) => shortcode))
  }
  return rules
})
