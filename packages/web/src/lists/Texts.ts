/** The texts about lists, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { lists } from "../words/en/lists.ts"

export const listsOf = (words: Words): AreaTexts["lists"] => textsOf(words, "lists", lists)
