/** The texts of the server's settings, which a first visit does not load. */
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts, Words } from "../words/en.ts"
import { server } from "../words/en/community/server.ts"

export const serverOf = (words: Words): AreaTexts["server"] => textsOf(words, "server", server)
