import { Effect } from "effect"
import { expect, test } from "vitest"
import { toHtml } from "../../../src/features/community/AnnouncementMarkdown.ts"

const htmlOf = async (text) =>
  (await Effect.runPromise(toHtml(text, "https://r.example")))
    .replaceAll(' rel="nofollow noopener noreferrer" target="_blank"', "").replaceAll(/<\/?span[^<>]*>/g, "")

test.each([
  ["**bold**\n*next* line\n\nmore", "<p><strong>bold</strong><br /><em>next</em> line</p><p>more</p>"],
  [
    "Bring:\n- tea\n  - green\n- :party_rook:",
    "<p>Bring:</p><ul><li>tea<ul><li>green</li></ul></li><li>:party_rook:</li></ul>"
  ],
  ["#party", '<p><a href="https://r.example/tags/party" class="mention hashtag" rel="tag">#party</a></p>'],
  [
    "https://a.example/__init__.py?a=1&b",
    '<p><a href="https://a.example/__init__.py?a=1&amp;b">https://a.example/__init__.py?a=1&amp;b</a></p>'
  ],
  ["**https://a.example/x**", '<p><strong><a href="https://a.example/x">https://a.example/x</a></strong></p>'],
  ["[the #rules](/about) `#code`", '<p><a href="https://r.example/about">the #rules</a> <code>#code</code></p>'],
  ["<img src=x onerror=y> &amp;lt; it's", "<p>&lt;img src=x onerror=y&gt; &amp;lt; it&#39;s</p>"],
  ["[a](javascript:alert(1)) ![b](https://a.example/b.png)", '<p><a>a</a> !<a href="https://a.example/b.png">b</a></p>']
])("%j", async (text, html) => {
  expect(await htmlOf(text)).toBe(html)
})
