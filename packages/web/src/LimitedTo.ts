/**
 * Limits a text field to some characters as people and the API count them. `maxLength` counts UTF-16 code units, of
 * which one emoji has up to 15. Use it as `<input {...limitedTo(50)} />`.
 */
import * as TextLength from "@rookery/domain/text/TextLength"
import type { SyntheticEvent } from "react"

type FieldEvent = SyntheticEvent<HTMLInputElement | HTMLTextAreaElement>

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" })

/** Removes the excess from what was just typed or pasted, which is before the cursor. */
const trim = ({ currentTarget: field, nativeEvent }: FieldEvent, max: number): void => {
  // A change would end the composition of an input method.
  if ((nativeEvent as InputEvent).isComposing || TextLength.cut(field.value, max) === field.value) return
  const cursor = field.selectionEnd ?? field.value.length
  const room = Math.max(0, max - [...segmenter.segment(field.value.slice(cursor))].length)
  // Unlike an assignment to `value`, this lets React notice the change.
  field.setRangeText("", TextLength.cut(field.value.slice(0, cursor), room).length, cursor, "end")
}

export const limitedTo = (max: number) => ({
  onInputCapture: (event: FieldEvent): void => trim(event, max),
  onCompositionEnd: ({ currentTarget: field }: FieldEvent): void => {
    if (TextLength.cut(field.value, max) !== field.value) field.dispatchEvent(new Event("input", { bubbles: true }))
  }
})
