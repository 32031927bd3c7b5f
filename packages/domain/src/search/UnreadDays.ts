/** Finds a day in a query that cannot be read. As words, it would silently find nothing. */
import * as TypedDays from "../text/TypedDays.ts"
import * as Punctuation from "./Punctuation.ts"

/** Returns the first such day. Only a value that begins with a digit is meant as one: `before:noon` is words. */
export const firstIn = (query: string): string | undefined =>
  Punctuation.piecesOf(query)
    .flatMap((piece) => /^(?:before|after|during):"?(\p{Cf}?\p{Nd}[^"]*)/iu.exec(piece)?.[1] ?? [])
    .find((value) => TypedDays.dayOf(value) === undefined)
