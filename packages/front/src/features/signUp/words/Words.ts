/** Chooses the language of the pages and mails about sign-ups. */
import type { Words } from "../../auth/words/en.ts"
import { ar } from "./ar.ts"
import { de } from "./de.ts"
import { en, type SignUpWords } from "./en.ts"
import { es } from "./es.ts"
import { ja } from "./ja.ts"
import { zh } from "./zh.ts"

const languages = new Map(Object.entries({ en, de, es, ja, ar, zh }))

export const signUpWordsIn = (language: string): SignUpWords => languages.get(language) ?? en

export const signUpWordsFor = ({ language }: Words): SignUpWords => signUpWordsIn(language.code)
