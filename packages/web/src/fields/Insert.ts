/** The one way to put text into a field, so that Ctrl+Z takes it back like typed text. */

export type Field = HTMLInputElement | HTMLTextAreaElement

interface Insertion {
  readonly text: string
  /** What it replaces. Default: the selection. */
  readonly start?: number
  readonly end?: number
  /** The selection afterwards. Default: a cursor after the text. */
  readonly selected?: readonly [start: number, end: number]
}

/** The field gets the focus, and its `onChange` runs. */
export const insert = (field: Field, insertion: Insertion): void => {
  const { length } = field.value
  const { end = field.selectionEnd ?? length, selected, start = field.selectionStart ?? length, text } = insertion
  field.focus()
  field.setSelectionRange(start, end)
  // oxlint-disable-next-line typescript/no-deprecated -- Nothing else keeps the history that Ctrl+Z needs.
  if (document.activeElement !== field || !document.execCommand("insertText", false, text)) {
    field.setRangeText(text, start, end, "end")
    field.dispatchEvent(new Event("input", { bubbles: true }))
  }
  if (selected !== undefined) field.setSelectionRange(...selected)
}
