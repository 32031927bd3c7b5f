/**
 * Marks that set the direction of a text. A name that leaves one open would also change the direction of the text after
 * it.
 */

const popFormatting = "\u202c"
const popIsolate = "\u2069"
const marks = /[\u202a-\u202e\u2066-\u2069]/g

/**
 * Closes what a text leaves open, and removes marks that close something before the text (Unicode Bidirectional
 * Algorithm, X1 to X8).
 */
export const closed = (text: string): string => {
  if (text.search(marks) === -1) return text
  const open: Array<string> = []
  let isolates = 0
  const balanced = text.replaceAll(marks, (mark) => {
    if (mark === popFormatting) return open.at(-1) === popFormatting ? open.pop()! : ""
    if (mark !== popIsolate) {
      const end = mark >= "\u2066" ? popIsolate : popFormatting
      if (end === popIsolate) isolates++
      open.push(end)
      return mark
    }
    if (isolates === 0) return ""
    isolates--
    // The end of an isolate also ends what began inside it.
    while (open.pop() !== popIsolate);
    return mark
  })
  return balanced + open.toReversed().join("")
}
