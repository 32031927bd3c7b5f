import { assert, it } from "@effect/vitest"
import { type Change, changeOfInput, type MarkName, markOfKey, marks } from "../src/formatting/Marks.ts"
import { withDirections } from "../src/posts/Direction.ts"
import { plainText } from "../src/posts/PlainText.ts"

/** The selection is between « and ». */
const changed = (before: string, change: (text: string, start: number, end: number) => Change | undefined) => {
  const old = before.replaceAll(/[«»]/g, "")
  const result = change(old, before.indexOf("«"), before.indexOf("»") - 1)
  if (result === undefined) return undefined
  const { end, selected: [from, to], start, text } = result
  const after = old.slice(0, start) + text + old.slice(end)
  return `${after.slice(0, from)}«${after.slice(from, to)}»${after.slice(to)}`
}

const pressed = (name: MarkName, before: string) => changed(before, marks[name].apply)

it.each([
  ["- a«»", "\n", "- a\n- «»"],
  ["  9) a«»b", "\n", "  9) a\n  10) «»b"],
  ["- a\n- «»", "\n", "- a\n\n«»"],
  ["«»- a", "\n", undefined],
  ["```\n- a«»", "\n", undefined],
  ["[a](https://«»)", "b", undefined],
  ["[a](https://«»)", "http://b.example", "[a](http://b.example«»)"],
  ["[a](https://https:/«»)", "/", "[a](https://«»)"]
])("in %j, the input %j gives %j", (before, data, after) => {
  const input = data === "\n" ? { inputType: "insertLineBreak", data: null } : { inputType: "insertText", data }
  assert.strictEqual(changed(before, (text, at) => changeOfInput(text, at, input)), after)
})

it.each(
  [
    ["bold", "a «b» c", "a **«b»** c"],
    ["bold", "a «»", "a **«»**"],
    ["italics", "**«b»**", "***«b»***"],
    ["code", "«a\nb»", "```\n«a\nb»\n```"],
    ["numbers", "«a\nb»", "«1. a\n2. b»"],
    ["link", "«a»", "[a](https://«»)"],
    ["link", "«https://a.example»", "[«»](https://a.example)"],
    ["quotation", "a«»", "> a«»"]
  ] as const
)("%s adds its marks to %j, and takes them off again", (name, before, after) => {
  assert.deepStrictEqual([pressed(name, before), pressed(name, after)], [after, before])
})

it("marks go where they count", () => {
  assert.strictEqual(pressed("bold", "«a\n\nb »c"), "**«a**\n\n**b»** c")
  assert.strictEqual(pressed("quotation", "«a»\nb"), "«> a»\n\nb")
  assert.strictEqual(pressed("link", "[a«»](https://a.example)"), "[a](«https://a.example»)")
  assert.strictEqual(markOfKey({ key: "لا", code: "KeyB", shiftKey: false }), "bold")
  assert.strictEqual(markOfKey({ key: "*", code: "Digit8", shiftKey: true }), "bullets")
})

it("blocks have their own lines and directions", () => {
  const html = '<blockquote><p>مرحبا</p></blockquote><ol start="2"><li>a</li><li>b</li></ol><pre><code>c</code></pre>'
  assert.strictEqual(plainText(html), "“مرحبا”\n2. a\n3. b\nc")
  assert.strictEqual(
    withDirections(html),
    html.replace("<blockquote><p>", '<blockquote dir="rtl"><p dir="rtl">').replace("<ol", '<ol dir="ltr"')
  )
})
