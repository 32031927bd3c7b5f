import { assert, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/internal/Seeded"
import { flattened } from "../../src/formatting/FlatHtml.ts"
import * as FormattedAddressing from "../../src/formatting/FormattedAddressing.ts"
import * as Masks from "../../src/formatting/Masks.ts"
import * as PostText from "../../src/formatting/PostText.ts"
import * as Reading from "../../src/formatting/Reading.ts"

const markdown = (text: string) => ({ text, format: "markdown" as const })

/** Tokens are shown in braces. */
const htmlOf = (text: string): string =>
  Reading.toHtml(PostText.read(markdown(text)), (_, written) => `{${Reading.escape(written)}}`)
    .replaceAll(' rel="nofollow noopener noreferrer" target="_blank"', "")

const link = (name: string, url: string, host: string) =>
  `<a href="${url}">${name}<span class="link-host"> (${host})</span></a>`

it.each([
  ["**b** *i* _i_ __b__ ~~s~~", "<strong>b</strong> <em>i</em> <em>i</em> <strong>b</strong> <del>s</del>"],
  [
    "***a*** ***a* b** ***a** b*",
    "<em><strong>a</strong></em> <strong><em>a</em> b</strong> <em><strong>a</strong> b</em>"
  ],
  ["*a **b* c**", "<em>a **b</em> c**"],
  ["**注意。**很好", "<strong>注意。</strong>很好"],
  ["2*3*4, a * b * c, snake_case_name, ~1 or ~2, f****k", "2*3*4, a * b * c, snake_case_name, ~1 or ~2, f****k"],
  [
    "¯\\_(ツ)_/¯ _a_ __init__.py __b__. `__c__.d`",
    "¯\\_(ツ)_/¯ <em>a</em> __init__.py <strong>b</strong>. <code>__c__.d</code>"
  ],
  ["*a*\r\nb\n\n\nc", "<em>a</em><br />b</p><p>c"],
  ["@a_b_c #a_b @_a_ #_a_ *x*", "{@a_b_c} {#a_b} {@_a_} {#_a_} <em>x</em>"],
  ["**https://a.example/_b_/*c*/~~d~~e**", "<strong>{https://a.example/_b_/*c*/~~d~~e}</strong>"],
  ["`@ann #a https://a.example *b*` `` ` ``", "<code>@ann #a https://a.example *b*</code> <code>`</code>"],
  [
    "**@ann**s _@bob_ **me**@cat **#话题**很好",
    "<strong>{@ann}</strong>s <em>{@bob}</em> <strong>me</strong>@cat <strong>{#话题}</strong>很好"
  ],
  ["\\*a\\* \\@ann \\#a @a\\_b \\n", "*a* @ann #a {@a_b} \\n"],
  ["[*a* @ann](https://b.example/c_(d)_e)", link("<em>a</em> @ann", "https://b.example/c_(d)_e", "b.example")],
  [
    "[https://bank.example](https://bänk.example)",
    link("https://bank.example", "https://bänk.example", "xn--bnk-qla.example")
  ],
  ["![a](https://b.example/p.png) [c]", `!${link("a", "https://b.example/p.png", "b.example")} [c]`],
  ["[a](javascript:b) [c](https://d@e.example)", "[a](javascript:b) [c](https://d@e.example)"],
  ['[a](https://b.example "c")', "[a]({https://b.example} &quot;c&quot;)"],
  ["*a* <b>b</b> &amp; &#64;ann", "<em>a</em> &lt;b&gt;b&lt;/b&gt; &amp;amp; &amp;#64;ann"],
  ["# a *b*\n---\n[c]: d\n42.", "# a <em>b</em><br />---<br />[c]: d<br />42."]
])("%j is read as a paragraph", (text, html) => assert.strictEqual(htmlOf(text), `<p>${html}</p>`))

it.each([
  ["> a\n> > b\n\nc", "<blockquote><p>a</p><blockquote><p>b</p></blockquote></blockquote><p>c</p>", "a\n\nb\n\nc"],
  ["- a\n  1. b\n\n  c\n- d", "<ul><li>a<ol><li>b</li></ol>c</li><li>d</li></ul>", "• a\n1. b\nc\n• d"],
  ["3. a\n3. b\n9. c", '<ol start="3"><li>a</li><li>b</li><li value="9">c</li></ol>', "3. a\n4. b\n9. c"],
  [
    "```JS\na<b\n\n\t@c\n```\nd",
    '<pre><code class="language-js">a&lt;b\n\n\t@c</code></pre><p>d</p>',
    "a&lt;b\n\n\t@c\n\nd"
  ],
  ["> ```my *words*\n> a", "<blockquote><pre><code>my *words*\na</code></pre></blockquote>", "my *words*\na"]
])("%j has blocks, which can be flattened", (text, html, lines) => {
  assert.strictEqual(htmlOf(text), html)
  assert.strictEqual(
    flattened(html).slice(3, -4).replaceAll("</p><p>", "\n\n").replaceAll("<br />", "\n").replaceAll(
      /<\/?code[^<>]*>/g,
      ""
    ),
    lines
  )
})

it("a plain text, and one of marks alone, is read as it is", () => {
  for (
    const source of [{ text: "**a**" }, { text: "**a**", parts: '{"later":{"format":"markdown"}}' }, markdown(">")]
  ) {
    assert.deepStrictEqual(PostText.read(source), Reading.ofPlain(source.text))
  }
  assert.strictEqual(PostText.wordsOf({ text: "**a**", parts: '{"format":"markdown"}' }), "a")
})

const addressed = (text: string) => {
  const { first, unclear } = FormattedAddressing.namesOf({ ...markdown(text), spoiler: "" }, "here.example")
  return first.includes("class") ? "first" : unclear.includes("class") ? "unclear" : "not"
}

const signs = ["*", "**", "***", "_", "__", "~~", "`", "```", "\\", "[", "]", "> ", "- ", "1. ", "# ", " ", "\n"]

it("no marks around a first name hide it (I20)", () => {
  for (const text of ["**@class** a", "_@class_ a", "~~*@Class*: a~~", "@class `a`", "\u200f@class *a*"]) {
    assert.strictEqual(addressed(text), "first", text)
  }
  for (const text of [
    "`@class` a",
    "> @class a",
    "\\@class a",
    "@cl**ass** a",
    "**@class**mates",
    "[@class](https://a.example)"
  ]) {
    assert.strictEqual(addressed(text), "unclear", text)
  }
  for (const text of ["*a* @class", "@class_rep *a*", "**@classes** a"]) {
    assert.strictEqual(addressed(text), "not", text)
  }
  const random = Seeded.make(inject("oracleSeed"))
  const some = (from: ReadonlyArray<string>) => Array.from({ length: random.int(4) }, () => random.pick(from)).join("")
  for (let i = 0; i < 1_000; i++) {
    const before = some(signs)
    // Otherwise the name is `class1` or `class_`.
    const after = some(signs.filter((sign) => sign !== "1. " && (before.includes("_") || !sign.includes("_"))))
    const text = `${before}@class${after} secret`
    assert.notStrictEqual(addressed(text), "not", `${JSON.stringify(text)}, seed ${random.seed}`)
  }
})

const allowedTag =
  /^<(?:\/?(?:p|strong|em|del|code|pre|blockquote|ul|ol|li)|\/a|\/span|br \/|ol start="\d+"|li value="\d+"|code class="language-js"|span class="link-host"|a href="https?:\/\/[^"<> ]*")>$/

const others = [
  ..."()!<>&\"'\t\r\0+=~:\ufeff\u202e中😀",
  ..."\n|\n|\n\n|\n  |\n```js\n|\n~~~|\n> |\n- |\n7) |@ann|#tag|<script>|<!--|-->|&lt;|](javascript:x)|]: |---".split(
    "|"
  ),
  "](https://a.example/)",
  "https://a.example/"
]

it("any Markdown gives only allowed tags, well nested, and loses no word", () => {
  const random = Seeded.make(inject("oracleSeed"))
  for (let i = 0; i < 1_000; i++) {
    const pick = (_: unknown, n: number) =>
      random.chance(0.25) ? `w${n}w` : random.pick(random.chance(0.5) ? signs : others)
    const text = Array.from({ length: 1 + random.int(40) }, pick).join("")
    const about = `${JSON.stringify(text)}, seed ${random.seed}`
    const [html, { tokens, words }] = [htmlOf(text), PostText.read(markdown(text))]
    const open: Array<string> = []
    for (const [tag, slash, name] of html.matchAll(/<(\/?)([a-z]*)[^<>]*>?/g)) {
      assert.match(tag, allowedTag, about)
      if (slash === "/") assert.strictEqual(open.pop(), name, about)
      else if (name !== "br") open.push(name!)
    }
    assert.isEmpty(open, about)
    for (const result of [html.replaceAll(/<span class="link-host">[^<]*/g, ""), words]) {
      assert.deepStrictEqual(result.match(/w\d+w/g), text.match(/w\d+w/g), about)
    }
    for (const { end, kind, start } of tokens) {
      assert.isTrue(kind !== "link" || URL.canParse(words.slice(start, end)), about)
    }
  }
})

it("what makes the parser slow is hidden from it or refused, also in the longest post (I15)", () => {
  const longest = (unit: string) => unit.repeat(10_000 / unit.length)
  for (const unit of ["*a ", "a* ", "_a* ", "~~a ", "[", "]", "[a](", '[a](b "', "![", "<a ", "&a", "``````a"]) {
    assert.notMatch((Masks.of(`a ${longest(unit)}`) as Masks.Masked).forParser, /[*_[\]`<&!]/, unit)
  }
  for (const unit of [">", "- ", ">\n", "- a\n", "*\n", "`a", "\\*", "\\`` ", "[a](http://b)", "*a\u0301\u0301"]) {
    const text = longest(unit).repeat(unit.includes("\u0301") ? 6 : 1)
    assert.isString(PostText.problemOf(markdown(text)), unit)
    assert.isEmpty(PostText.read(markdown(text)).marks, "a stored one is plain")
  }
  const program = `\`\`\`\n${"  if (a[i] * b_c > 0) d(`e\\n`)\n".repeat(320)}\`\`\``
  assert.isUndefined(PostText.problemOf(markdown(program)))
})
