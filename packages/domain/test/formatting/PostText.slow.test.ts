import { assert, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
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
  [`[a](https://b.example 'c" @ann')`, link("a", 'https://b.example" title="c&quot; @ann', "b.example")],
  ['[a](https://b.example "c")', link("a", 'https://b.example" title="c', "b.example")],
  ["[Apple](https://b.example/Apple_Inc.)", link("Apple", "https://b.example/Apple_Inc.", "b.example")],
  [":_a_b: :c__d_: _:e_f:_ :_g_:", ":_a_b: :c__d_: <em>:e_f:</em> :_g_:"],
  ["_(┐「ε:)_ _(aside)_", "_(┐「ε:)_ <em>(aside)</em>"],
  ["_only for you, @bob_", "<em>only for you, {@bob}</em>"],
  [
    "__in the #garden__ _at https://a.example/b_",
    "<strong>in the {#garden}</strong> <em>at {https://a.example/b}</em>"
  ],
  ["_a_ @bob_ _b @bob__ _@_bob_", "<em>a</em> {@bob_} <em>b {@bob_}</em> <em>{@_bob}</em>"],
  ["_see https://a.example/b_ now_", "<em>see {https://a.example/b_} now</em>"],
  ["_good ^_^ night_ **C:\\a\\@types\\**", "<em>good ^_^ night</em> <strong>C:\\a\\@types\\</strong>"],
  ["\\> a\n\\- b\n1\\. c\n\\# d", "&gt; a<br />- b<br />1. c<br /># d"],
  ["## 1. **C#** #tag\nb\n\n---\n\nc", "<strong>1. C# {#tag}</strong></p><p>b</p><p>———</p><p>c"],
  ["*a* <b>b</b> &amp; &#64;ann", "<em>a</em> &lt;b&gt;b&lt;/b&gt; &amp;amp; &amp;#64;ann"],
  ["# a *b*\n---\n[c]: d\n42.", "<strong>a <em>b</em></strong></p><p>---<br />[c]: d<br />42."]
])("%j is read as a paragraph", (text, html) => assert.strictEqual(htmlOf(text), `<p>${html}</p>`))

it.each([
  ["> a\n> > b\n\nc", "<blockquote><p>a</p><blockquote><p>b</p></blockquote></blockquote><p>c</p>", "“a\n\n“b””\n\nc"],
  ["- a\n  1. b\n\n  c\n- d", "<ul><li>a<ol><li>b</li></ol>c</li><li>d</li></ul>", "• a\n1. b\nc\n• d"],
  ["3. a\n3. b\n9. c", '<ol start="3"><li>a</li><li>b</li><li value="9">c</li></ol>', "3. a\n4. b\n9. c"],
  [
    "```JS\na<b\n\n\t@c\n```\nd",
    '<pre><code class="language-js">a&lt;b\n\n\t@c</code></pre><p>d</p>',
    "a&lt;b\n\n\t@c\n\nd"
  ],
  ["> ```my *words*\n> a", "<blockquote><pre><code>my *words*\na</code></pre></blockquote>", "“my *words*\na”"],
  [
    "a | b\n-|-\nc<br>d | `<br>`",
    "<p><strong>a · b</strong></p><ul><li>c<br />d · <code>&lt;br&gt;</code></li></ul>",
    "<strong>a · b</strong>\n\n• c\nd · &lt;br&gt;"
  ],
  ["is ~~not~~ on", "<p>is <del>not</del> on</p>", "is ~~not~~ on"],
  ["```bicep\n# a\n+ b\n- c\n```", '<pre><code class="language-bicep"># a\n+ b\n- c</code></pre>', "# a\n+ b\n- c"],
  ["```js\u00a0\na\n```", '<pre><code class="language-js">a</code></pre>', "a"],
  ["```terraform\na```\n@b", '<pre><code class="language-terraform">a</code></pre><p>{@b}</p>', "a\n\n{@b}"],
  ["```milk\neggs```", "<pre><code>milk\neggs</code></pre>", "milk\neggs"],
  ["```\ntype ```\n@b\n```", "<pre><code>type ```\n@b</code></pre>", "type ```\n@b"],
  ["~~~\n@b\n~~~", "<pre><code>@b</code></pre>", "@b"],
  [
    "| Day | **Who** | Cups |\n|:--|---|--:|\n| Mon | @ann | |\nbye",
    "<p><strong>Day · Who · Cups</strong></p><ul><li>Mon · Who: {@ann} · Cups: –</li></ul><p>bye</p>",
    "<strong>Day · Who · Cups</strong>\n\n• Mon · Who: {@ann} · Cups: –\n\nbye"
  ],
  [
    "x\na | b\n--- | ---\n`c|d` | e\\|f",
    "<p>x<br /><strong>a · b</strong></p><ul><li><code>c|d</code> · e|f</li></ul>",
    "x\n<strong>a · b</strong>\n\n• c|d · e|f"
  ]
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

it("words without markup keep their meaning", () =>
  assert.strictEqual(PostText.shownOf(markdown("> **on**?\n\n- ~~not~~ on\n1. b")), "“on?”\n• ~~not~~ on\n1. b"))

it.each([
  ["_only for you, @bob_", "bob", ""],
  ["_@ann_ and _@bob_, `_a` @cat_", "ann bob cat_", ""],
  ["my _id is wrong, @bob_ look", "bob", "bob_"],
  ["_user_id is wrong, @bob_", "bob", "bob_"],
  ["_hi @bob_ and bye_", "bob_", "bob"],
  ["_a\n\nfor @bob_", "bob_", "bob"],
  ["**@ann**a", "ann", "anna"]
])("%j mentions %j, and may mean %j", (text, names, unclear) =>
  assert.deepStrictEqual(
    [PostText.namesOf(markdown(text), "").join(" "), PostText.unclearNamesOf(markdown(text), "", false).join(" ")],
    [names, unclear]
  ))

it("an edit keeps the recipients of a message that 0.5 read otherwise", () => {
  for (const [text, username] of [["_for you, @bob_", "bob_"], ["@ann\n```\na```\n@bob", "ann"]] as const) {
    const before = { ...markdown(text), visibility: "direct", mentions: [{ username }] }
    assert.deepStrictEqual(PostText.namesAfterEdit(markdown(`${text} now`), "", before), [username])
    assert.sameMembers([...PostText.namesAfterEdit(markdown(`${text} and @bob`), "", before)], [username, "bob"])
  }
})

const addressed = (text: string, format: "markdown" | "plain" = "markdown") => {
  const { first, unclear } = FormattedAddressing.namesOf({ text, format, spoiler: "" }, "here.example")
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
  for (const text of ["- [x] @class a", "<p>@class</p>a", "[b]@class[/b]", "• @class", "## @class", "```js\n@class"]) {
    assert.deepStrictEqual([addressed(text), addressed(text, "plain")], ["unclear", "unclear"], text)
  }
  for (const text of [".@class a", "2 @class trips"]) assert.strictEqual(addressed(text, "plain"), "not", text)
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
    assert.notInclude(
      [addressed(text), addressed(text, "plain")],
      "not",
      `${JSON.stringify(text)}, seed ${random.seed}`
    )
  }
})

it("words after a fence are shown, unless they name a known language", () => {
  for (const first of ["milk", "Milk", "to-do", "no.", "room12", "notes.txt", "js milk", "牛奶"]) {
    for (const form of ["```%\neggs\n```", "``` %\neggs", "~~~%\neggs\n~~~", "> ````%\n> eggs", "- ```%\n  eggs```"]) {
      const text = form.replace("%", first)
      for (const shown of [htmlOf(text), flattened(htmlOf(text)), PostText.wordsOf(markdown(text))]) {
        assert.include(shown.replaceAll("<br />", "\n"), `${first}\neggs`, text)
      }
    }
  }
})

it("an unknown language does not hide a first name (I20)", () => {
  for (const start of ["```zed", "```vue.js", "``` zed", "~~~zed "]) {
    assert.strictEqual(addressed(`${start}\n@class a\n${start.slice(0, 3)}`), "unclear", start)
  }
})

const allowedTag =
  /^<(?:\/?(?:p|strong|em|del|code|pre|blockquote|ul|ol|li)|\/a|\/span|br \/|ol start="\d+"|li value="\d+"|code class="language-js"|span class="link-host"|a href="https?:\/\/[^"<> ]*")>$/

const others = [
  ..."()!<>&\"'\t\r\0+=~:\ufeff\u202e中😀",
  ..."\n|\n|\n\n|\n  |\n```js\n|\n~~~|\n> |\n- |\n7) |@ann|#tag|<script>|<!--|-->|&lt;|](javascript:x)|]: |---".split(
    "|"
  ),
  "|",
  "\n|a|b|\n|-|-|\n|",
  "\n\n---\n",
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
