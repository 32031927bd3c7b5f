/** Shortens texts that are too long for a receiver, which would refuse the whole message with everything else in it. */

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" })
const ellipsis = "…"

/** Cuts between two characters, and marks the cut. `max` is in bytes of UTF-8. */
export const shortened = (text: string, max: number): string => {
  if (Buffer.byteLength(text) <= max) return text
  let size = Buffer.byteLength(ellipsis)
  for (const { index, segment } of segmenter.segment(text)) {
    if ((size += Buffer.byteLength(segment)) > max) return text.slice(0, index) + ellipsis
  }
  return text
}
