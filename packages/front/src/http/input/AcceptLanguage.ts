import { type Words, wordsIn } from "@rookery/domain/words/Words"
import type { Request } from "../Route.ts"

/** Returns the texts in the language that a request asks for. */
export const wordsFor = ({ headers }: Request): Words => wordsIn(headers["accept-language"])
