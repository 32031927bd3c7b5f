/** Refuses a text that would reach other people than it seems to name. */
import * as PostText from "@rookery/domain/formatting/PostText"
import { isVisibleToAnyone, type Visibility } from "@rookery/domain/posts/Post"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { hostOf } from "../../../http/Addresses.ts"
import type { ApiError } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"

interface Written extends PostText.Source {
  readonly isFormatIgnored: boolean
  readonly visibility: Visibility
}

const countOf = (source: PostText.Source, host: string): number =>
  TextTokens.allNamesAmong(PostText.read(source).tokens, host).length

/** An edit is not refused for what the post had `before`. */
export const check = Effect.fnUntraced(function*(
  deps: Pick<Deps, "accounts" | "settings">,
  written: Written,
  before: PostText.Source = { text: "" }
): Effect.fn.Return<void, ApiError | StoreError> {
  const { mentionsMax } = TextTokens
  const host = hostOf(deps.settings.publicUrl)
  if (!isVisibleToAnyone(written.visibility) && countOf(written, host) > Math.max(mentionsMax, countOf(before, host))) {
    return yield* refuse(
      `Text mentions more than ${mentionsMax} people, and the others would not get it`,
      "too_many_mentions",
      mentionsMax
    )
  }
  const known = PostText.unclearNamesOf(before, host, written.isFormatIgnored)
  const names = PostText.unclearNamesOf(written, host, written.isFormatIgnored).filter((name) => !known.includes(name))
  for (const name of names) {
    if (names.length > mentionsMax || (yield* deps.accounts.byUsername(name)) !== undefined) {
      return yield* refuse(
        `It is unclear whether this is for @${name}. Remove the formatting around the name`,
        "unclear_audience"
      )
    }
  }
})
