import { assert, describe, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import * as TextTokens from "../../src/text/TextTokens.ts"

/** Texts from public bug reports, with the links and hashtags that readers expect in them. */
const cases: {
  readonly links: ReadonlyArray<readonly [string, ReadonlyArray<string>]>
  readonly hashtags: ReadonlyArray<readonly [string, ReadonlyArray<string>]>
} = JSON.parse(readFileSync(new URL("../cases/text.json", import.meta.url), "utf8"))

const host = "rookery.example"
const linksIn = (text: string) =>
  TextTokens.parse(text).filter(({ kind }) => kind === "link").map(({ end, start }) => text.slice(start, end))
const shown = (text: string) => TextTokens.parse(text).map((part) => `${part.kind}:${text.slice(part.start, part.end)}`)

describe("PostParts", () => {
  it("finds local people by name, with or without our host, and nobody on other hosts", () => {
    const text = "hi @Ann, @bob_2! (@carl.x) @ann@Rookery.example and @dora@elsewhere.example; mail me@eve.example"
    assert.deepStrictEqual(TextTokens.namesOf(text, host), ["ann", "bob_2", "carl.x"])
  })

  it("finds hashtags with at least one letter, and normalizes them", () => {
    assert.deepStrictEqual(TextTokens.tagsOf("#Cats #cats #ＣＡＴＳ #2026 #a1 #день #x·y· a#no /#no &#39;"), [
      "cats",
      "a1",
      "день",
      "x·y"
    ])
  })

  it("finds no parts inside a URL, and leaves punctuation at the end out of it", () => {
    assert.deepStrictEqual(shown("see https://a.example/@ann#cats, (https://b.example/x)."), [
      "link:https://a.example/@ann#cats",
      "link:https://b.example/x"
    ])
  })

  it("leaves a dot after a name out of the mention", () => {
    assert.deepStrictEqual(shown("@ann. @bob@c.example."), ["mention:@ann", "mention:@bob@c.example"])
  })

  it("finds at most `tagsMax` tags", () => {
    assert.lengthOf(TextTokens.tagsOf(Array.from({ length: 200 }, (_, i) => `#t${i}`).join(" ")), TextTokens.tagsMax)
  })

  it("takes only the part before a dot if the whole is not a valid mention", () => {
    assert.deepStrictEqual(shown("@ann.bob@ @ann@x.y_ @ann@ -@ann_b@"), ["mention:@ann", "mention:@ann@x"])
  })

  it("leaves out joining characters at the end of a tag, and closing brackets that a URL did not open", () => {
    assert.deepStrictEqual(shown("#a\u00b7b\u00b7\u200c https://a.example/(b)) https://a.example/b))."), [
      "tag:#a\u00b7b",
      "link:https://a.example/(b)",
      "link:https://a.example/b"
    ])
  })

  it("finds the links and hashtags of the collected cases", () => {
    for (const [text, links] of cases.links) assert.deepStrictEqual(linksIn(text), links, text)
    for (const [text, hashtags] of cases.hashtags) assert.deepStrictEqual(TextTokens.tagsOf(text), hashtags, text)
  })

  it("ends a link where the address ends, in every script and inside any markup", () => {
    const whole = [
      "https://en.example/wiki/Bose\u2013Einstein_condensate",
      "https://ja.example/wiki/\u30b9\u30bf\u30fc\u30fb\u30a6\u30a9\u30fc\u30ba",
      "https://fa.example/wiki/\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645",
      "https://my_site.example/x",
      "https://b\u00fccher.example/\u00fc",
      "http://localhost:3000/x",
      "https://[::1]:8080/x",
      "https://site.example?x=1",
      "https://site.example#top",
      "https://site.example/a[0]=1&b={2}",
      "https://site.example/x==",
      "https://site.example/watch-_",
      "https://site.example/\ud83d\udc26",
      "https://site.example/a|b^c"
    ]
    for (const url of whole) {
      const around = [
        url,
        `${url}.`,
        `(${url})`,
        `[${url}]`,
        `[x](${url})y`,
        `**${url}**`,
        `\`${url}\``,
        `"${url}"`,
        `'${url}'`,
        `\u201c${url}\u201d`,
        `\u2067${url}\u2069`,
        `${url}\u3002\u6b21`,
        `${url}\u2026`,
        `${url}\u2014and`,
        `${url}(see this)`
      ]
      for (const text of around) assert.deepStrictEqual(linksIn(text), [url], text)
    }
  })

  it("finds no link with a name before its host, and no mention in it", () => {
    for (const text of [
      "https://bank.example:80@evil.example/x",
      "https://ann:secret@evil.example",
      "https://@ann",
      "https://",
      "https://.",
      "https:///x",
      "http://["
    ]) {
      assert.deepStrictEqual(shown(text), [], text)
    }
    assert.deepStrictEqual(shown("https://bank.example/@ann, https://bank.example\\@evil.example"), [
      "link:https://bank.example/@ann",
      "link:https://bank.example",
      "mention:@evil.example"
    ])
  })

  it("finds names and tags with a slash between them, but none in a path", () => {
    assert.deepStrictEqual(shown("@ann/@bob/#one/#two a/#no site.example/@no /@no x=#no"), [
      "mention:@ann",
      "mention:@bob",
      "tag:#one",
      "tag:#two"
    ])
  })

  it("finds tags after emoji and direction marks, but not after a letter with an accent", () => {
    assert.deepStrictEqual(
      TextTokens.tagsOf("1\ufe0f\u20e3#one \u2764\ufe0f#two \u200f#three e\u0301#no #\ufe0f\u20e3no"),
      ["one", "two", "three"]
    )
  })

  it("gives a tag the same name with and without accents, in scripts where an accent is not another letter", () => {
    const same = [
      ["Caf\u00e9", "cafe\u0301", "CAFE"],
      ["\u0141\u00f3d\u017a", "lodz"],
      ["stra\u00dfe", "STRASSE"],
      ["\u0395\u03bb\u03bb\u03ac\u03b4\u03b1\u03c2", "\u03b5\u03bb\u03bb\u03b1\u03b4\u03b1\u03c3"],
      ["\u0451\u043b\u043a\u0430", "\u0435\u043b\u043a\u0430"],
      ["\u0130zm\u0131r", "izmir"]
    ]
    for (const names of same) {
      assert.lengthOf(TextTokens.tagsOf(names.map((name) => `#${name}`).join(" ")), 1, names.join(" "))
    }
    // May, the month, and the institute MAI; "ga" and "ka".
    assert.deepStrictEqual(TextTokens.tagsOf("#\u043c\u0430\u0439 #\u041c\u0410\u0418 #\u304c #\u304b #\ud55c\uad6d"), [
      "\u043c\u0430\u0439",
      "\u043c\u0430\u0438",
      "\u304c",
      "\u304b",
      "\ud55c\uad6d"
    ])
  })

  it("ignores a tag that is too long", () => {
    assert.deepStrictEqual(TextTokens.tagsOf(`#${"a".repeat(101)} #${"b".repeat(100)}`), ["b".repeat(100)])
  })
})
