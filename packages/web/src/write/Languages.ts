/** Languages that a post can have. */

/** Those with the most speakers online. Browsers know their names. */
const common =
  "ar bg bn ca cs cy da de el en eo es et eu fa fi fr ga gl he hi hr hu hy id is it ja ka ko lt lv ms nb nl nn pl pt ro ru sk sl sq sr sv sw ta th tr uk ur vi zh"
    .split(" ")

interface NamedLanguage {
  readonly code: string
  readonly name: string
}

/** Returns the languages of tags such as `de-AT`. Browsers on Linux may also report `de_AT`, `C` or `POSIX`. */
export const languagesIn = (tags: ReadonlyArray<string>): ReadonlyArray<string> =>
  tags.flatMap((tag) => /^[a-z]{2,3}(?![a-z])/.exec(tag.toLowerCase())?.[0] ?? [])

/** Returns the languages by name, in `language`. Those of the person come first. */
export const languagesFor = (language: string, own: ReadonlyArray<string>): ReadonlyArray<NamedLanguage> => {
  const names = new Intl.DisplayNames(language, { type: "language", fallback: "code" })
  const first = [...new Set(languagesIn(own))]
  const others = common.filter((code) => !first.includes(code))
  const named = (codes: ReadonlyArray<string>) => codes.map((code) => ({ code, name: names.of(code) ?? code }))
  return [...named(first), ...named(others).toSorted((a, b) => a.name.localeCompare(b.name, language))]
}
