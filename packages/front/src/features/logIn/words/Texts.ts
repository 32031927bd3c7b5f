/** Chooses the texts in the language of the other log-in pages. */
import type { Words } from "../../auth/words/en.ts"
import { ar } from "./ar.ts"
import { de } from "./de.ts"
import { en, type Texts } from "./en.ts"
import { es } from "./es.ts"
import { ja } from "./ja.ts"
import { zh } from "./zh.ts"

const languages: Readonly<Record<string, Texts>> = { en, de, es, ja, ar, zh }

export const textsFor = ({ language }: Words): Texts => languages[language.code.split("-")[0]!] ?? en
