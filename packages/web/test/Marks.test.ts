import { assert, it } from "@effect/vitest"
import { type MarkName, markOfKey, marks } from "../src/formatting/Marks.ts"
import { withDirections } from "../src/posts/Direction.ts"
import { plainText } from "../src/posts/PlainText.ts"

/** The selection is between « and ». */
const pressed = (name: MarkName, before: string): string => {
  const old = before.replaceAll(/[«»]/g, "")
  const { end, selected: [from, to], start, text } = marks[name].apply(
    old,
    before.indexOf("«"),
    before.indexOf("»") - 1
  )
  const after = old.slice(0, start) + text + old.slice(end)
  return `${after.slice(0, from)}«${after.slice(from, to)}»${after.slice(to)}`
}

it.each(
  [
    ["bold", "a «b» c", "a **«b»** c"],
    ["bold", "a «»", "a **«»**"],
    ["italics", "**«b»**", "***«b»***"],
    ["code", "«a\nb»", "```\n«a\nb»\n```"],
    ["numbers", "«a\nb»", "«1. a\n2. b»"],
    ["quotation", "a«»", "> a«»"]
  ] as const
)("%s adds its marks to %j, and takes them off again", (name, before, after) => {
  assert.deepStrictEqual([pressed(name, before), pressed(name, after)], [after, before])
})

it("marks go where they count", () => {
  assert.strictEqual(pressed("bold", "«a\n\nb »c"), "**«a**\n\n**b»** c")
  assert.strictEqual(pressed("quotation", "«a»\nb"), "«> a»\n\nb")
  assert.strictEqual(pressed("link", "«a»"), "[a](«https://»)")
  assert.strictEqual(pressed("link", "«https://a.example»"), "[«»](https://a.example)")
  assert.strictEqual(markOfKey({ key: "لا", code: "KeyB", shiftKey: false }), "bold")
  assert.strictEqual(markOfKey({ key: "*", code: "Digit8", shiftKey: true }), "bullets")
})

it("blocks have their own lines and directions", () => {
  const html = '<blockquote><p>مرحبا</p></blockquote><ol start="2"><li>a</li><li>b</li></ol><pre><code>c</code></pre>'
  assert.strictEqual(plainText(html), "مرحبا\n2. a\n3. b\nc")
  assert.strictEqual(
    withDirections(html),
    html.replace("<blockquote><p>", '<blockquote dir="rtl"><p dir="rtl">').replace("<ol", '<ol dir="ltr"')
  )
})
