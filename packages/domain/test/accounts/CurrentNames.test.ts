import { assert, it } from "@effect/vitest"
import * as CurrentNames from "../../src/accounts/CurrentNames.ts"
import { AccountId } from "../../src/ids/Ids.ts"

const people = [["ada", "zoe"], ["a_b", "ab"], ["cat", null]] as const
const mentions = people.map(([username], i) => ({ id: AccountId.make(BigInt(i + 1)), username }))
const current = new Map(mentions.map(({ id }, i) => [id, people[i][1]]))

it.each([
  ["_@ada_ __@cat__ **@Ada**s", "_@zoe_ __cat__ **@zoe**s"],
  ["_for you, @ada_", "_for you, @zoe_"],
  ["_@ada@here.example_ @ada@other.example @ada_", "_@zoe_ @ada@other.example @ada_"],
  ["`@ada` \\@ada me@ada @a\\_b!", "`@ada` \\@ada me@ada @ab!"],
  [" \r\n```@ada\r\nx```\r\n> _@ada_", " \r\n```@ada\r\nx```\r\n> _@zoe_"],
  ['[@ada](https://a.example/@ada "@ada") _@ada_', '[@ada](https://a.example/@ada "@ada") _@zoe_'],
  ["a|b|@ada\n-|-|-\n1|2|3\n4|_@cat_|6", "a|b|@zoe\n-|-|-\n1|2|3\n4|_cat_|6"]
])("exactly the mentions of Markdown get their current names: %j", (text, expected) => {
  assert.strictEqual(CurrentNames.inText({ text, format: "markdown" }, mentions, current, "here.example"), expected)
})

it("a plain text has no marks", () => {
  const text = "_@ada_ `@ada` ＠cat"
  assert.strictEqual(CurrentNames.inText({ text }, mentions, current, "here.example"), "_@ada_ `@zoe` cat")
})

it("a text of many mentions takes linear time, since an import replaces them before it checks the length", () => {
  const started = performance.now()
  const text = CurrentNames.inText({ text: "@ada ".repeat(120_000) }, mentions, current, "here.example")
  assert.isBelow(performance.now() - started, 2_000)
  assert.isTrue(text === "@zoe ".repeat(120_000))
})
