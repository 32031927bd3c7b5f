/** Shows the app in the reader's language: the chosen one, or else the first of the browser's that the app has. */
import { firstKnown } from "@rookery/domain/internal/words/Languages"
import { type ReactNode, useEffect } from "react"
import { languageKey } from "../StorageKeys.ts"
import { withRegion } from "./Grammar.ts"
import { type Language, languages, type Locale, LocaleContext } from "./Words.ts"

const preferred = (): Language => {
  const { code } = firstKnown([localStorage.getItem(languageKey) ?? "", ...navigator.languages])
  return languages.find((language) => language.code === code)!
}

/** Returns the locale for the preferred language. Dates and numbers follow the browser's region, such as `en-GB`. */
export const loadLocale = async (): Promise<Locale> => {
  const language = preferred()
  return { code: withRegion(language.code), direction: language.direction, words: await language.load() }
}

/** Remembers a language, and loads the app in it. */
export const chooseLanguage = (code: string): void => {
  localStorage.setItem(languageKey, code)
  location.reload()
}

export const LocaleProvider = (
  { children, locale }: { readonly children: ReactNode; readonly locale: Locale }
): ReactNode => {
  useEffect(() => {
    document.documentElement.lang = locale.code
    document.documentElement.dir = locale.direction
  }, [locale])
  return <LocaleContext value={locale}>{children}</LocaleContext>
}
