/** What the formatting buttons and their shortcuts do to a text. Using one again takes its marks off. */

/** Replaces the text from `start` to `end`, and then selects `selected`, in positions of the new text. */
export interface Change {
  readonly start: number
  readonly end: number
  readonly text: string
  readonly selected: readonly [number, number]
}

type Apply = (text: string, start: number, end: number) => Change

const replaced = (start: number, end: number, before: string, inner: string, after: string): Change => ({
  start,
  end,
  text: before + inner + after,
  selected: [start + before.length, start + before.length + inner.length]
})

const lengthOfRun = (characters: ReadonlyArray<string>, sign: string): number =>
  [...characters, ""].findIndex((one) => one !== sign)

const around = (sign: string): Apply => (text, start, end) => {
  const chosen = text.slice(start, end)
  const [before, after] = [text.slice(0, start).slice(-3).split("").toReversed(), text.slice(end, end + 3).split("")]
  const signs = Math.min(lengthOfRun(before, sign[0]!), lengthOfRun(after, sign[0]!))
  // Two stars are bold, and no italics.
  if (signs === sign.length || signs === 3) return replaced(start - sign.length, end + sign.length, "", chosen, "")
  if (chosen.trim() === "") return replaced(end, end, sign, "", sign)
  // Signs count only beside a word, and within a paragraph.
  const from = start + chosen.length - chosen.trimStart().length
  const inner = chosen.trim().split("\n").map((line) => line.trim() && sign + line.trim() + sign).join("\n")
  return replaced(from, from + chosen.trim().length, sign, inner.slice(sign.length, -sign.length), sign)
}

const wholeLines = (text: string, start: number, end: number): readonly [number, number] => {
  const last = end > start && text[end - 1] === "\n" ? end - 1 : end
  return [text.slice(0, start).lastIndexOf("\n") + 1, `${text}\n`.indexOf("\n", last)]
}

const beforeLines = (pattern: RegExp, prefixOf: (index: number) => string): Apply => (text, start, end) => {
  const [from, to] = wholeLines(text, start, end)
  const lines = text.slice(from, to).split("\n")
  const isOn = lines.every((line) => pattern.test(line))
  const inner = lines.map((line, i) => (isOn ? "" : prefixOf(i)) + line.replace(pattern, "")).join("\n")
  // Without an empty line, the next one would continue the quotation or the item.
  const gap = !isOn && /^\n[^\n]/.test(text.slice(to, to + 2)) && !pattern.test(text.slice(to + 1)) ? "\n" : ""
  return start === end ? replaced(from, to, inner, "", gap) : replaced(from, to, "", inner, gap)
}

const code: Apply = (text, start, end) => {
  if (!text.slice(start, end).trim().includes("\n")) return around("`")(text, start, end)
  const [from, to] = wholeLines(text, start, end)
  return text.slice(0, from).endsWith("```\n") && text.startsWith("\n```", to)
    ? replaced(from - 4, to + 4, "", text.slice(from, to), "")
    : replaced(from, to, "```\n", text.slice(from, to), "\n```")
}

const scheme = "https://"

/** Puts the cursor where something is still missing. An unfinished link is taken off, a finished one stays. */
const link: Apply = (text, start, end) => {
  for (const { 0: whole, 1: name = "", 2: address = "", index } of text.matchAll(/\[([^[\]\n]*)\]\(([^\s()]*)\)/g)) {
    const last = index + whole.length
    if (end <= index || start >= last) continue
    if (address === scheme || name === "") return replaced(index, last, "", address === scheme ? name : address, "")
    return replaced(index, last, `[${name}](`, address, ")")
  }
  const chosen = text.slice(start, end)
  return /^https?:\/\/\S+$/.test(chosen)
    ? replaced(start, end, "[", "", `](${chosen})`)
    : replaced(start, end, `[${chosen}](${scheme}`, "", ")")
}

/** A whole address, typed or pasted, replaces the `https://` that a new link begins with. */
const withOneScheme = (text: string, at: number, typed: string): Change | undefined => {
  const found = text.slice(0, at).lastIndexOf(`](${scheme}`)
  const address = text.slice(found + 2 + scheme.length, at) + typed
  return found !== -1 && /^https?:\/\/\S*$/.test(address) ? replaced(found + 2, at, address, "", "") : undefined
}

/** An empty item becomes the empty line that ends its list. */
const nextItem = (text: string, at: number): Change | undefined => {
  const [from, to] = wholeLines(text, at, at)
  const item = /^( *)(?:[-*+]|([0-9]{1,9})([.)])) /.exec(text.slice(from, at))
  const isInCode = text.slice(0, from).split("\n").filter((line) => line.startsWith("```")).length % 2 === 1
  if (item === null || isInCode) return undefined
  const [prefix, indent, number, sign] = item
  if (text.slice(from + prefix.length, to).trim() === "") return replaced(from, to, "\n", "", "")
  return replaced(at, at, `\n${number === undefined ? prefix : `${indent}${Number(number) + 1}${sign} `}`, "", "")
}

/** What happens in place of an input at the cursor. Undefined for an ordinary one. */
export const changeOfInput = (
  text: string,
  at: number,
  { data, inputType }: Pick<InputEvent, "data" | "inputType">
): Change | undefined =>
  inputType === "insertLineBreak" ? nextItem(text, at) : data === null ? undefined : withOneScheme(text, at, data)

/** `keys` are pressed with Ctrl, or with Command on Apple's devices. */
export const marks = {
  bold: { keys: "B", apply: around("**") },
  italics: { keys: "I", apply: around("*") },
  strike: { keys: "Shift+X", apply: around("~~") },
  code: { keys: "E", apply: code },
  link: { keys: "K", apply: link },
  quotation: { keys: "Shift+9", apply: beforeLines(/^> ?/, () => "> ") },
  bullets: { keys: "Shift+8", apply: beforeLines(/^[-*+] /, () => "- ") },
  numbers: { keys: "Shift+7", apply: beforeLines(/^[0-9]{1,9}\. /, (i) => `${i + 1}. `) }
} satisfies Record<string, { readonly keys: string; readonly apply: Apply }>

export type MarkName = keyof typeof marks

export const markNames = Object.keys(marks) as ReadonlyArray<MarkName>

/** Keyboards for other scripts, and digits with Shift, go by the place of the key. */
export const markOfKey = (event: Pick<KeyboardEvent, "code" | "key" | "shiftKey">): MarkName | undefined => {
  const key = /^[a-z]$/i.test(event.key) ? event.key.toUpperCase() : event.code.replace(/^(?:Key|Digit)/, "")
  return markNames.find((name) => marks[name].keys === (event.shiftKey ? `Shift+${key}` : key))
}
