/** The texts about notifications, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { notified } from "../words/en/notified.ts"

export const notifiedOf = (words: Words): AreaTexts["notified"] => textsOf(words, "notified", notified)
