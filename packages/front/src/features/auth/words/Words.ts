/** Chooses the language of the pages for log-in, sign-up, consent and a forgotten password. */
import { preferredLanguage } from "../../../http/input/AcceptLanguage.ts"
import type { Request } from "../../../http/Route.ts"
import { ar } from "./ar.ts"
import { de } from "./de.ts"
import { en, type Words } from "./en.ts"
import { es } from "./es.ts"
import { ja } from "./ja.ts"
import { zh } from "./zh.ts"

const languages: Readonly<Record<string, Words>> = { en, de, es, ja, ar, zh }

export const wordsFor = ({ headers }: Request): Words =>
  languages[preferredLanguage(headers["accept-language"], languages)]!
