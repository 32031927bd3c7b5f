/** The server's texts in all languages. The web app must not import this module: it loads one language at a time. */
import { ar } from "./ar.ts"
import { de } from "./de.ts"
import { en, type Texts } from "./en.ts"
import { es } from "./es.ts"
import { ja } from "./ja.ts"
import { firstKnown, type Language, languages } from "./Languages.ts"
import { zh } from "./zh.ts"

const texts: Readonly<Record<Language["code"], Texts>> = { en, de, es, ar, ja, zh }

export type Words = Texts & { readonly language: Pick<Language, "code" | "direction"> }

const all = new Map(languages.map(({ code, direction }) => [code, { ...texts[code], language: { code, direction } }]))

/** Returns the texts for a language tag, or the English ones. */
export const wordsIn = (tag: string | undefined): Words => all.get(firstKnown([tag ?? ""]).code)!

export const english: Words = wordsIn("en")

export type MailKind = keyof Texts["mails"]

export const mailKinds = Object.keys(en.mails) as ReadonlyArray<MailKind>

/** Kinds of mails that share the text `accessMail`. */
export type AccessChange = keyof Texts["accessChanges"]
