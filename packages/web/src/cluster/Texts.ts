/**
 * The texts and number formats of the page. Unlike those of an area, its translations load only with it, so that members
 * never get them.
 */
import { use } from "react"
import { cluster as english } from "../words/en/admin/cluster.ts"
import type { WordsOf } from "../words/Grammar.ts"
import { useLocale } from "../words/Words.ts"

export type Texts = WordsOf<typeof english>

export const translations: Readonly<Record<string, () => Promise<{ readonly cluster: Texts }>>> = {
  ar: () => import("../words/ar/admin/cluster.ts"),
  de: () => import("../words/de/admin/cluster.ts"),
  es: () => import("../words/es/admin/cluster.ts"),
  ja: () => import("../words/ja/admin/cluster.ts"),
  zh: () => import("../words/zh/admin/cluster.ts")
}

const loading = new Map<string, Promise<{ readonly cluster: Texts }>>()

const load = (language: string) => {
  const [code = ""] = language.split("-")
  if (!loading.has(code) && code in translations) loading.set(code, translations[code]!())
  return loading.get(code)
}

/** Some sentences of a kind have a value, and others need none. */
export const filled = (text: string | ((value: string) => string), value: string): string =>
  typeof text === "string" ? text : text(value)

/** Suspends until the translation is there. */
export const useClusterTexts = (): Texts => {
  const translation = load(useLocale().code)
  return translation === undefined ? english : use(translation).cluster
}

const formatsOf = (locale: string) => {
  const format = (options: Intl.NumberFormatOptions) => {
    const numbers = new Intl.NumberFormat(locale, { maximumFractionDigits: 0, ...options })
    return (value: number): string => numbers.format(value)
  }
  const unit = (name: string) => format({ style: "unit", unit: name })
  const [count, fine, megabytes] = [format({}), format({ maximumFractionDigits: 1 }), unit("megabyte")]
  const [millis, seconds, minutes] = [unit("millisecond"), unit("second"), unit("minute")]
  const clock = new Intl.DateTimeFormat(locale, { timeStyle: "medium" })
  return {
    count,
    share: format({ style: "percent" }),
    rate: (value: number): string => value < 10 ? fine(value) : count(value),
    bytes: (value: number): string => megabytes(value / 1_000_000),
    duration: (value: number): string =>
      value < 1 ? millis(value * 1_000) : value < 120 ? seconds(value) : minutes(value / 60),
    time: (at: string): string => clock.format(Date.parse(at))
  }
}

const formats = new Map<string, ReturnType<typeof formatsOf>>()

export const useFormats = (): ReturnType<typeof formatsOf> => {
  const { code } = useLocale()
  return formats.get(code) ?? formats.set(code, formatsOf(code)).get(code)!
}
