/** The texts about messages, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { conversations } from "../words/en/conversations.ts"

export const conversationsOf = (words: Words): AreaTexts["conversations"] =>
  textsOf(words, "conversations", conversations)
