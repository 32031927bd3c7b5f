import { assert, it } from "@effect/vitest"
import * as Links from "@rookery/domain/links/Links"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import * as OEmbed from "../../../src/features/links/OEmbed.ts"
import * as PageTags from "../../../src/features/links/PageTags.ts"

const read = (page: string | Buffer, type = "text/html") =>
  PageTags.read(Buffer.from(page), type, new URL("https://site.example/news/a"), "rookery.example")
const latin1 = (text: string) => Buffer.from(text, "latin1")

it("prefers Open Graph, and reads plain HTML too", async () => {
  const plain = `<html lang=de-AT><body><svg><title>Icon</title></svg><TITLE>\n A &amp;  b\u202e\u0007 </TITLE>
    <script>"<meta property='og:title' content='script'>"</script><!-- <meta property=og:title content=comment> -->
    <meta NAME=Description content="Plain"><meta name="fediverse:creator" content="@ann@other.example">`
  assert.deepInclude(await read(plain), {
    title: "A & b",
    description: "Plain",
    language: "de",
    creator: "",
    picture: undefined
  })
  const graph =
    `<base href="/static/"><meta property="og:title" content=" "><meta property="og:title" content="&lt;Graph&gt;">
    <meta property="og:image" content="p.png?a=1&amp;b=2"><meta property="og:image" content="second.png">
    <meta property="og:image:alt" content="A rook"><meta property="og:description" content="${"😀".repeat(400)}">
    <meta property="article:published_time" content="2026-01-02T03:00:00+01:00">
    <meta name="fediverse:creator" content="ann@Rookery.example">`
  assert.deepInclude(await read(graph + plain), {
    title: "<Graph>",
    description: `${"😀".repeat(249)}…`,
    creator: "ann",
    publishedAt: "2026-01-02T02:00:00.000Z",
    picture: { url: "https://site.example/static/p.png?a=1&b=2", description: "A rook" }
  })
  assert.isUndefined(await read("<p>No title"))
  assert.isUndefined(await read(`${"<b>".repeat(300_000)}<title>Too deep</title>`))
})

it("keeps three pictures, and ignores addresses that are too long to request", async () => {
  const picturesOf = async (base, ...sources) => {
    const tags = sources.map((source) => `<meta property="og:image" content="${source}">`).join("")
    const { otherPictures, picture } = await read(`<title>A</title><base href="${base}">${tags}`)
    return [picture, ...otherPictures].map(({ url }) => url.replace("https://site.example", ""))
  }
  assert.deepStrictEqual(await picturesOf("/b/", 1, 1, 2, 3, 4, 5), ["/b/1", "/b/2", "/b/3"])
  // Each of these letters takes six characters in a URL.
  for (const length of [2_000, 450_000]) {
    assert.deepStrictEqual(await picturesOf(`/${"ä".repeat(length)}/`, 1), ["/news/1"])
    assert.deepStrictEqual(await picturesOf("/", "ä".repeat(length), 1), ["/1"])
  }
  const signed = `/a?signature=${"0".repeat(3_000)}`
  assert.deepStrictEqual(await picturesOf("/", signed), [signed])
})

it("reads the encoding that the page declares, wherever it does", async () => {
  const page = (before: string, hex: string) =>
    Buffer.concat([Buffer.from(`${before}<title>`), Buffer.from(hex, "hex"), Buffer.from("</title>")])
  const cases: ReadonlyArray<readonly [string, Buffer, string?]> = [
    ["日本", page("<meta charset=utf-8>", "93fa967b"), 'text/html; charset="Shift_JIS"'],
    ["中文", page("<meta charset='gb2312'>", "d6d0cec4"), "text/html; charset=unknown"],
    ["Мир", page('<meta http-equiv=Content-Type content="text/html; charset=windows-1251">', "cce8f0")],
    ["한", page('<?xml version="1.0" encoding="EUC-KR"?>', "c7d1")],
    ["€ é", page("<meta charset=iso-8859-1>", "8020e9")],
    ["é", Buffer.from("\ufeff<title>é</title>", "utf16le"), "text/html; charset=utf-8"],
    ["é", page("<meta charset=utf-16>", "c3a9")],
    ["é", page("", "c3a9")],
    ["똠방각하", page("<meta charset=euc-kr>", "8c63b9e6b0a2c7cf")],
    ["똠", page("", "8c63"), "text/html;charset=KS_C_5601-1987"],
    ["€😀", page("<meta charset=gbk>", "809439fc36")],
    ["Ê̄", page("<meta charset=big5>", "8862")],
    ["①", page("<meta charset=x-sjis>", "8740")],
    ["日本", page("<meta charset=iso-2022-jp>", "1b2442467c4b5c1b2842")],
    ["ș", page("<meta charset=iso-8859-16>", "ba")],
    ["€", page("<meta charset=x-user-defined>", "80")],
    ["Мир", page(`<meta charset=none><!--${" ".repeat(70_000)}--><meta charset=" cp1251 ">`, "cce8f0")],
    ["Мир", page("<meta charset=cp1251>", "cce8f0"), 'text/html; note="charset=utf-8"'],
    ["Lüneburg", latin1('<title>L\xc3\xbcneburg</title><meta name=description content="Gr\xc3"><p>')],
    [
      "»Gruß« für größere Städte",
      Buffer.from("<title>»Gruß« für größere Städte</title>", "latin1"),
      "text/html; charset=latin1"
    ]
  ]
  const titles = await Promise.all(cases.map(async ([, bytes, type]) => (await read(bytes, type))?.title))
  assert.deepStrictEqual(titles, cases.map(([title]) => title))
})

it("gives no preview of a page that is not in its encoding", async () => {
  for (const { encoding, name, save } of legacyNames) {
    const page = save(`<title>${name}</title>`)
    assert.isUndefined(await read(page), encoding)
    assert.isUndefined(await read(page, "text/html; charset=utf-8"), encoding)
    assert.strictEqual((await read(page, `text/html; charset=${encoding}`))?.title, name)
  }
  assert.isUndefined(await read("<title>A</title>", "text/html; charset=iso-2022-kr"))
})

it("ignores bad bytes that a card does not show", async () => {
  for (const rest of ["<footer>\xa9 2004", "<script>'\0'</script>", "<p>\x1b[0m"]) {
    assert.strictEqual((await read(latin1(`<meta charset=utf-8><title>Hello</title>${rest}`)))?.title, "Hello", rest)
  }
  assert.strictEqual((await read(latin1("<title>\xe4</title><meta property=og:title content=Hello>")))?.title, "Hello")
  for (const rest of ["<body>Weiterleitung l\xe4uft", "<title>Weiterleitung l\xe4uft</title>"]) {
    const page = latin1(`<meta http-equiv=refresh content="0; url=/new">${rest}`)
    assert.strictEqual((await read(page))?.refreshTo, "https://site.example/new", rest)
  }
})

/** A page that has `text` in each field of a card but the title. */
const pageWith = (text: string) =>
  "<meta charset=utf-8><title>Hello</title><meta property=og:image content=/a>" +
  ["description", "author", "og:site_name", "og:image:alt"].map((name) => `<meta name=${name} content="${text}">`)
    .join("")
const onlyTitle = {
  title: "Hello",
  description: "",
  authorName: "",
  siteName: "",
  picture: { url: "https://site.example/a", description: "" }
}

it.each(["Gr\xfc\xdfe", "Gr\xef\xbf\xbde", "Gr&#xfffd;e", "\x1b$BF|K\\\x1b(B"])(
  "gives no preview with the garbled title %j, and leaves out another field with that text",
  async (text) => {
    assert.isUndefined(await read(latin1(`<title>${text}</title>`)))
    assert.isUndefined(await read(latin1(`<meta property=og:title content="${text}">`)))
    const complaint = '<noscript><meta http-equiv=refresh content="0; url=/no-scripts"></noscript>'
    assert.isUndefined(await read(latin1(`<title>${text}</title>${complaint}`)))
    assert.deepInclude(await read(latin1(pageWith(text))), onlyTitle)
  }
)

it("leaves out only the garbled fields of an oEmbed document", async () => {
  const document = latin1('{"title":"Film","author_name":"Zo\xeb","provider_name":"\\ufffd"}')
  const tags = await OEmbed.addTo(await read("<title>Hello</title>"), document, new URL("https://site.example"))
  assert.deepInclude(tags, { title: "Film", authorName: "", siteName: "" })
})

it("shows only what reads alike in the header's encoding and in the page's", async () => {
  const type = "text/html; charset=ISO-8859-1"
  const page = "<meta charset=utf-8><title>Grüße</title>"
  assert.isUndefined(await read(page, type))
  assert.strictEqual((await read(latin1(page), type))?.title, "Grüße")
  assert.strictEqual((await read(page.replace("utf-8", "iso-8859-1"), "text/html; charset=utf-8"))?.title, "Grüße")
  assert.deepInclude(await read(pageWith("Grüße"), type), onlyTitle)
  assert.strictEqual((await read(latin1(page.replace("utf-8", "iso-8859-15")), type))?.title, "Grüße")
  // A byte order mark overrules both.
  assert.strictEqual((await read(`\ufeff${page}`, type))?.title, "Grüße")
})

it("reads a page that the size limit has cut within a character", async () => {
  const [{ name, save }] = legacyNames
  const page = `<title>${name}</title>${name}`
  assert.strictEqual((await read(Buffer.from(page).subarray(0, -1)))?.title, name)
  assert.strictEqual((await read(save(page).subarray(0, -1), "text/html; charset=shift_jis"))?.title, name)
})

it("previews the first link that can have a preview, without its tracking parameters", () => {
  const linkOf = (text: string) => Links.linkOf({ text, media: [] }, "rookery.example")
  assert.deepStrictEqual(
    linkOf("#a https://rookery.example/tags/a (HTTPS://Site.example:443/a?utm_source=x&b=%20#c) https://b.example"),
    { kind: "page", url: "https://site.example/a?b=%20" }
  )
  assert.deepStrictEqual(linkOf("https://rookery.example/users/ann/statuses/12"), { kind: "post", id: 12n })
  assert.deepStrictEqual(linkOf("https://rookery.example/@ann."), { kind: "profile", username: "ann" })
  assert.isUndefined(linkOf(`https://site.example/${"a".repeat(3_000)}`))
  const hosts = ["bücher.example", "blog.bücher.example", "xbücher.example", "bücher.example.other.example"]
  assert.deepStrictEqual(hosts.map((host) => Links.isAttributable(`https://${host}/`, ["bücher.example"])), [
    true,
    true,
    false,
    false
  ])
})
