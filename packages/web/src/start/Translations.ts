/** Chooses and loads the texts of a language. This needs none of the English ones, so it can begin before they are there. */
import { firstKnown, type Language } from "@rookery/domain/words/Languages"
import { languageKey } from "../StorageKeys.ts"
import type { Words } from "../words/en.ts"

export const translations: Readonly<Record<Exclude<Language["code"], "en">, () => Promise<Words>>> = {
  de: () => import("../words/de.ts").then(({ de }) => de),
  es: () => import("../words/es.ts").then(({ es }) => es),
  ar: () => import("../words/ar.ts").then(({ ar }) => ar),
  ja: () => import("../words/ja.ts").then(({ ja }) => ja),
  zh: () => import("../words/zh.ts").then(({ zh }) => zh)
}

/** The language that the reader chose, or else the first of the browser's that the app has. */
export const preferredLanguage = (): Language["code"] =>
  firstKnown([localStorage.getItem(languageKey) ?? "", ...navigator.languages]).code
