/** The texts about moderation, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { moderation } from "../words/en/moderation.ts"

export const moderationOf = (words: Words): AreaTexts["moderation"] => textsOf(words, "moderation", moderation)
