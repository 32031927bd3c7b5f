/** The texts about operations, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { operations } from "../words/en/operations.ts"

export const operationsOf = (words: Words): AreaTexts["operations"] => textsOf(words, "operations", operations)
