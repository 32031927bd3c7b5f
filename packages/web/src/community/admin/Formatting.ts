/** What the buttons of the Markdown field do to the selected text. */

export type Format = "bold" | "italic" | "link" | "list"

/** `text` replaces the range. `caret` is a position in the result. */
interface Replacement {
  readonly from: number
  readonly to: number
  readonly text: string
  readonly caret: number
}

const signs = { bold: ["**", "**"], italic: ["*", "*"], link: ["[", "](https://)"] } as const

export const formatted = (format: Format, all: string, start: number, end: number): Replacement => {
  if (format === "list") {
    const from = all.slice(0, start).lastIndexOf("\n") + 1
    const text = `- ${all.slice(from, end).replaceAll("\n", "\n- ")}`
    return { from, to: end, text, caret: from + text.length }
  }
  // A double click also selects the space after a word, and Markdown allows none inside the signs.
  const selected = all.slice(start, end).trim()
  const from = all.indexOf(selected, start)
  const [before, after] = signs[format]
  const text = before + selected + after
  const caret = from + (selected === "" ? before.length : text.length - (format === "link" ? 1 : 0))
  return { from, to: from + selected.length, text, caret }
}
