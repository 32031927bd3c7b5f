/** What a draft gets where its author has chosen nothing. */
import { useQuery } from "@tanstack/react-query"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { preferencesQuery } from "../Queries.ts"
import { type Draft, type Visibility, visibilityOfReply } from "./Draft.ts"
import { partsOf, withParts } from "./ThreadParts.ts"

interface Defaults {
  readonly visibility: Visibility
  readonly language: string
  readonly isSensitive: boolean
}

/**
 * Returns who sees the post, its language, and whether its pictures are sensitive, unless the author has chosen that.
 */
export const useDefaults = (parent: Post | undefined): Defaults => {
  const { data: preferences } = useQuery(preferencesQuery(useApi()))
  // If the setting could not be loaded, a post must not become more public than the author wants.
  const preferred = preferences?.["posting:default:visibility"] ?? "private"
  return {
    visibility: parent === undefined ? preferred : visibilityOfReply(parent.visibility, preferred),
    language: preferences?.["posting:default:language"] ?? navigator.language.split("-")[0]!,
    isSensitive: preferences?.["posting:default:sensitive"] ?? true
  }
}

export const withDefaults = (
  draft: Draft,
  { isSensitive, language, visibility }: Defaults,
  isTargetGone: boolean
): Draft => ({
  ...withParts(draft, partsOf(draft).map((part) => ({ ...part, isSensitive: part.isSensitive ?? isSensitive }))),
  // A post that is gone may have been a direct message.
  visibility: draft.visibility ?? (isTargetGone ? "direct" : draft.defaultVisibility ?? visibility),
  language: draft.language ?? language
})
