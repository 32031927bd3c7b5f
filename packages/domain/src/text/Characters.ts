/** Characters as a person counts them. It imports no parser, since the web app needs it for its first page. */

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" })

/** Returns the first `max` characters as a person counts them. Unlike `slice`, it cuts no emoji or accent in two. */
export const cut = (text: string, max: number): string => {
  if (text.length <= max) return text
  let characters = 0
  for (const { index } of segmenter.segment(text)) if (++characters > max) return text.slice(0, index)
  return text
}

export const countCharacters = (text: string): number => {
  let characters = 0
  for (const _ of segmenter.segment(text)) characters++
  return characters
}
