/**
 * Texts that a first visit does not need. The English ones load with the code that uses them, which passes them in.
 * Other languages bring all their areas along.
 */
import type { AreaTexts } from "./en.ts"
import { useWords, type Words } from "./Words.ts"

export const textsOf = <Name extends keyof AreaTexts>(words: Words, name: Name, english: AreaTexts[Name]) =>
  words.areas?.[name] ?? english

export const useTexts = <Name extends keyof AreaTexts>(name: Name, english: AreaTexts[Name]): AreaTexts[Name] =>
  textsOf(useWords(), name, english)
