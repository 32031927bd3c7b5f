/** The texts of the settings, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { preferences } from "../words/en/preferences.ts"

export const preferencesOf = (words: Words): AreaTexts["preferences"] => textsOf(words, "preferences", preferences)
