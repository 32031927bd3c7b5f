/** Decides the format of a new, scheduled or edited post. */
import * as Formats from "@rookery/domain/formatting/Formats"
import * as PostText from "@rookery/domain/formatting/PostText"
import type * as Parts from "@rookery/domain/posts/Parts"
import type { Post } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { ApiError } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import { type FrontSettings, optionsOf } from "../../../Settings.ts"

export const parameters = { content_type: Input.maybe(Input.Text) }

export const fields = {
  content_type: "`text/markdown` for formatting, if the instance announces it. Anything else is plain text. " +
    "An edit without it keeps the format"
}

type Settings = Pick<FrontSettings, "options">

export interface Chosen {
  readonly format: Formats.Format
  readonly isFormatIgnored: boolean
  readonly parts: Parts.Changes
}

/** `current` is the post that is edited. `text` has passed the check of its length. */
export const of = (
  settings: Settings,
  { content_type }: { readonly content_type?: string | null },
  text: string,
  current: Pick<Post, "parts"> = {}
): Effect.Effect<Chosen, ApiError> => {
  const before = PostText.formatOf(current)
  const wanted = content_type ? Formats.formatNamed(content_type) : before
  const format = wanted === before || optionsOf(settings).formatting ? wanted : before
  const problem = PostText.problemOf({ text, format })
  return problem !== undefined ? refuse(`Text ${problem}`) : Effect.succeed({
    format,
    isFormatIgnored: format === "plain" && wanted === "markdown",
    parts: format === before ? {} : { format: format === "plain" ? null : format }
  })
}

/** The values of `content_type` that have an effect. */
export const announced = (settings: Settings): ReadonlyArray<string> =>
  optionsOf(settings).formatting ? Object.values(Formats.contentTypes) : [Formats.contentTypes.plain]
