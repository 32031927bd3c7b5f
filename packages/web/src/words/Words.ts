/** The language of the app. English is always loaded; the others load when somebody uses them. */
import { createContext, useContext } from "react"
import { en, type Words } from "./en.ts"

export type { Words } from "./en.ts"

export interface Language {
  readonly code: string
  /** The language's name in itself. */
  readonly name: string
  readonly direction: "ltr" | "rtl"
  readonly load: () => Promise<Words>
}

export const languages: ReadonlyArray<Language> = [
  { code: "en", name: "English", direction: "ltr", load: () => Promise.resolve(en) },
  { code: "de", name: "Deutsch", direction: "ltr", load: () => import("./de.ts").then(({ de }) => de) },
  { code: "es", name: "Español", direction: "ltr", load: () => import("./es.ts").then(({ es }) => es) },
  { code: "ar", name: "العربية", direction: "rtl", load: () => import("./ar.ts").then(({ ar }) => ar) },
  { code: "ja", name: "日本語", direction: "ltr", load: () => import("./ja.ts").then(({ ja }) => ja) },
  { code: "zh", name: "简体中文", direction: "ltr", load: () => import("./zh.ts").then(({ zh }) => zh) }
]

/** Texts and formats of one language. */
export interface Locale {
  readonly code: string
  readonly direction: "ltr" | "rtl"
  readonly words: Words
}

export const english: Locale = { code: "en", direction: "ltr", words: en }

export const LocaleContext = createContext(english)

export const useLocale = (): Locale => useContext(LocaleContext)

export const useWords = (): Words => useLocale().words
