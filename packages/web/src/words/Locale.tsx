/** Shows the app in the reader's language. */
import { type ReactNode, useEffect } from "react"
import { preferredLanguage } from "../start/Translations.ts"
import { languageKey } from "../StorageKeys.ts"
import { withRegion } from "./Grammar.ts"
import { languages, type Locale, LocaleContext } from "./Words.ts"

/** Returns the locale for the preferred language. Dates and numbers follow the browser's region, such as `en-GB`. */
export const loadLocale = async (): Promise<Locale> => {
  const language = languages.find(({ code }) => code === preferredLanguage())!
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
