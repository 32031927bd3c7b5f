/**
 * The Spanish stemmer knows many endings only with their accent, as in "comió" and "hablaré", and the index has no
 * accents. So a query lists these forms as words, which also finds them in the rows of earlier releases.
 */

const futureAndConditional = ["e", "as", "a", "eis", "an", "ia", "ias", "iamos", "iais", "ian"]

/** Without their accents. */
const endings = [
  ...["i", "io", "ia", "ias", "iamos", "iais", "ian", "ais", "eis", "is"],
  ...["abamos", "aramos", "asemos", "ieramos", "iesemos"],
  ...["ar", "er", "ir"].flatMap((infinitive) => futureAndConditional.map((ending) => infinitive + ending))
]

/** Without an accent, these also end nouns: "patio" is no form of "pato", nor "cartera" of "carta". */
const ambiguous: ReadonlySet<string> = new Set(["io", "ia", "ias", "era", "eras"])
const nounEndings: ReadonlySet<string> = new Set(["", "o", "os", "a", "as"])

/** The stemmer leaves at least so many letters. */
const stemLengthMin = 3

export interface Forms {
  /** A further stem of the word. */
  readonly stem: string | undefined
  readonly words: ReadonlyArray<string>
}

/** `word` has no accents, and `stem` is what the stemmer makes of it. `hadAccent`: it was typed with one. */
export const formsOf = (word: string, stem: string, hadAccent: boolean): Forms => {
  const [ending] = endings.filter((one) => word.endsWith(one) && word.length - one.length >= stemLengthMin)
    .sort((a, b) => b.length - a.length)
  if (ending === undefined) {
    const mayBeNoun = nounEndings.has(word.slice(stem.length))
    const fitting = stem.length < stemLengthMin ? [] : endings.filter((one) => !mayBeNoun || !ambiguous.has(one))
    return { stem: undefined, words: fitting.map((one) => stem + one) }
  }
  const root = word.slice(0, -ending.length)
  return hadAccent || !ambiguous.has(ending)
    ? { stem: root, words: endings.map((one) => root + one) }
    : { stem: undefined, words: [`${root}er`, `${root}ir`] }
}
