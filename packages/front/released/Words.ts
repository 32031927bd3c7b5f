/** The modules with texts, for programs that were written against a release. The front does not use this one. */
import type { MailFacts } from "@rookery/domain/internal/words/en"
import { type MailKind, wordsIn } from "@rookery/domain/internal/words/Words"

/** @public */
export type { MailFacts } from "@rookery/domain/internal/words/en"
/** @public */
export type { Words } from "@rookery/domain/internal/words/Words"
/** @public */
export { wordsFor } from "../src/http/input/AcceptLanguage.ts"

/** @public */
export const ar = wordsIn("ar"), de = wordsIn("de"), en = wordsIn("en")
/** @public */
export const es = wordsIn("es"), ja = wordsIn("ja"), zh = wordsIn("zh")

/** @public */
export const preferredLanguage = (header: string | undefined, texts: object): string =>
  (header ?? "").split(",", 20).map((item) => item.trim().slice(0, 2).toLowerCase()).find((code) =>
    Object.hasOwn(texts, code)
  ) ?? "en"

/** @public */
export const languageOf = (header: string | undefined): string => wordsIn(header).language.code

/** @public */
export const textOf = (kind: MailKind, language: string, facts: MailFacts): { subject: string; body: string } => {
  const { body, subject } = wordsIn(language).mails[kind]
  return { subject: subject(facts), body: body(facts) }
}
