/** The language of the app. English is always loaded; the others load when somebody uses them. */
import * as Languages from "@rookery/domain/words/Languages"
import { createContext, useContext } from "react"
import { translations } from "../start/Translations.ts"
import { en, type Words } from "./en.ts"

export type { Words } from "./en.ts"

export interface Language {
  readonly code: string
  /** The language's name in itself. */
  readonly name: string
  readonly direction: "ltr" | "rtl"
  readonly load: () => Promise<Words>
}

const loaders: Readonly<Record<Languages.Language["code"], Language["load"]>> = {
  en: () => Promise.resolve(en),
  ...translations
}

export const languages: ReadonlyArray<Language> = Languages.languages.map((one) => ({
  ...one,
  load: loaders[one.code]
}))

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
