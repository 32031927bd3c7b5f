/** Chooses the language of the pages for log-in, sign-up and a forgotten password. */
import { preferredLanguage } from "../../http/AcceptLanguage.ts"
import type { Request } from "../../http/Route.ts"
import { ar } from "./ar.ts"
import { de } from "./de.ts"
import { en, type Words } from "./en.ts"
import { es } from "./es.ts"
import { ja } from "./ja.ts"

const languages: Readonly<Record<string, Words>> = { en, de, es, ja, ar }

export const wordsFor = ({ headers }: Request): Words => languages[preferredLanguage(headers["accept-language"], languages)]!
