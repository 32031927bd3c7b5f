/** What a draft gets where its author has chosen nothing. */
import { contentTypes } from "@rookery/domain/formatting/Formats"
import { useQuery } from "@tanstack/react-query"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { visibilityBelow } from "../../audience/Comments.ts"
import type { Visibility } from "../../audience/Visibility.ts"
import { useMe } from "../../auth/Accounts.ts"
import { useLocale } from "../../words/Words.ts"
import { languagesIn } from "../Languages.ts"
import { defaultsQuery } from "../Queries.ts"
import { type Draft, visibilityOfReply } from "./Draft.ts"
import { partsOf, withParts } from "./ThreadParts.ts"

interface Defaults {
  readonly visibility: Visibility
  /** The widest default that the parent allows now. Its author may have narrowed it since the draft began. */
  readonly widest: Visibility
  readonly language: string
  readonly isSensitive: boolean
  /** Undefined if the server does not format posts. */
  readonly format: "markdown" | undefined
}

/**
 * Returns who sees the post, its language, and whether its pictures are sensitive, unless the author has chosen that.
 */
export const useDefaults = (parent: Post | undefined): Defaults => {
  const { code } = useLocale()
  const me = useMe()?.id
  const preferences = useQuery(defaultsQuery(useApi())).data?.source
  const statuses = useQuery(instanceQuery(useApi())).data?.configuration.statuses
  // If the setting could not be loaded, a post must not become more public than the author wants.
  const preferred = preferences?.privacy ?? "private"
  const widest = parent === undefined ? "public" : visibilityBelow(parent, me)
  return {
    format: statuses?.supportedMimeTypes.includes(contentTypes.markdown) === true ? "markdown" : undefined,
    visibility: visibilityOfReply(widest, preferred),
    widest,
    language: preferences?.language ?? languagesIn([navigator.language])[0] ?? code,
    isSensitive: preferences?.sensitive ?? true
  }
}

const visibilityFor = (draft: Draft, { visibility, widest }: Defaults, isTargetGone: boolean): Visibility => {
  if (!isTargetGone) return draft.visibility ?? visibilityOfReply(widest, draft.defaultVisibility ?? visibility)
  // A post that is gone may have been a direct message, and takes no comments.
  return draft.visibility === undefined || draft.visibility === "comment" ? "direct" : draft.visibility
}

export const withDefaults = (draft: Draft, defaults: Defaults, isTargetGone: boolean): Draft => ({
  ...withParts(
    draft,
    partsOf(draft).map((part) => ({ ...part, isSensitive: part.isSensitive ?? defaults.isSensitive }))
  ),
  visibility: visibilityFor(draft, defaults, isTargetGone),
  format: draft.format ?? defaults.format,
  language: draft.language ?? defaults.language
})
