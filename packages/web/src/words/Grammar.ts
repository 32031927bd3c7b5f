/** Builds texts from numbers and names. */
import { isServer } from "../Platform.ts"

/** Undefined for a code that is no valid language tag, as some browsers on Linux report. */
const scriptOf = (code: string): string | undefined => {
  try {
    return new Intl.Locale(code).maximize().script
  } catch {
    return undefined
  }
}

/**
 * Returns a language with the region of the browser, such as `en-GB`. Regions write numbers and dates differently. One
 * with another script does not count: `zh-TW` would put traditional characters among simplified ones.
 */
export const withRegion = (language: string, preferred = isServer ? [] : navigator.languages): string =>
  preferred.find((code) => code.startsWith(`${language}-`) && scriptOf(code) === scriptOf(language)) ?? language

/** Forms of a text, by the plural categories of its language (Unicode CLDR). `#` stands for the number. */
type Forms = { readonly other: string } & { readonly [Category in Intl.LDMLPluralRule]?: string }

/** Returns a function that puts a number into the right form, such as `1 post` and `2 posts`. */
export const counted = (language: string, forms: Forms): (count: number) => string => {
  const rules = new Intl.PluralRules(language)
  const numbers = new Intl.NumberFormat(withRegion(language))
  return (count) => (forms[rules.select(count)] ?? forms.other).replace("#", numbers.format(count))
}

export { isolated } from "@rookery/domain/words/Languages"

/** The shape of a language's texts: the same fields as in English, with texts instead of English texts. */
export type WordsOf<T> = {
  readonly [Name in keyof T]: T[Name] extends string ? string
    : T[Name] extends (...args: infer Args) => string ? (...args: Args) => string
    : WordsOf<T[Name]>
}
