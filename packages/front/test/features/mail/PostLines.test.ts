import { assert, it } from "@effect/vitest"
import * as PostLines from "../../../src/features/mail/activity/PostLines.ts"
import { toHtml } from "../../../src/features/posts/TextHtml.ts"

const linesOf = (text: string) => PostLines.of(toHtml(text)).map(({ runs }) => runs.map((run) => run.text).join(""))

it("a long post ends before or after a link, never inside it", () => {
  const link = `https://example.org/${"a".repeat(600)}`
  assert.deepStrictEqual(linesOf(`${"x".repeat(470)} ${link} and much more`), [`${"x".repeat(470)} ${link} and m…`])
  assert.deepStrictEqual(linesOf(`${"x".repeat(490)} ${link}`), [`${"x".repeat(490)} …`])
  assert.deepStrictEqual(linesOf("a\n".repeat(13)), [...Array(12).fill("a"), "…"])
})

it("typed markup stays text, and a paragraph without words follows the post's direction", () => {
  assert.deepStrictEqual(linesOf('<a href="x">y</a> &amp; <p>'), ['<a href="x">y</a> &amp; <p>'])
  assert.deepStrictEqual(PostLines.of(toHtml("@ada\n\nمرحبا")).map(({ direction }) => direction), ["rtl", "rtl", "rtl"])
  assert.isEmpty(linesOf(""))
})
