import * as PostParts from "@rookery/domain/text/TextTokens"
import { expect, test } from "vitest"
import type { Conversation } from "../src/api/Api.ts"
import { addressed, chatsOf, pathOfChat, withoutAddress } from "../src/conversations/Chats.ts"
import { withoutMentions } from "../src/conversations/Recipients.ts"

const host = "rookery.example"
const named = (...names: ReadonlyArray<string>) => names.map((acct) => ({ acct }))

test.each([
  ["Between us, @carol is annoying", "Between us, carol is annoying"],
  ["@Carol and @CAROL@rookery.example, says @ada", "Carol and CAROL@rookery.example, says @ada"],
  [
    "@caroline, @carol@other.example, https://a.example/@carol",
    "@caroline, @carol@other.example, https://a.example/@carol"
  ],
  ["👩🏽‍🚀 (@carol)\n@carol.", "👩🏽‍🚀 (carol)\ncarol."]
])("leaving Carol out of %j takes only her @ away", (text, expected) => {
  expect(withoutMentions("_@carol_ _hi @carol_", named("Carol"), host)).toBe("_carol_ _hi carol_")
  const rest = withoutMentions(text, named("Carol"), host)
  expect(rest).toBe(expected)
  expect(PostParts.namesOf(addressed(named("ada"), rest), host)).not.toContain("carol")
})

const mention = (name: string): string =>
  `<span class="h-card" translate="no">` +
  `<a href="https://${host}/@${name}" class="u-url mention">@<span>${name}</span></a></span>`

test.each([
  [`<p>${mention("ada")} ${mention("bob")} Hello</p>`, "<p>Hello</p>"],
  [`<p>${mention("ada")} ${mention("Ada")} is you</p>`, `<p>${mention("Ada")} is you</p>`],
  [`<p>${mention("ada")}, hello</p>`, `<p>${mention("ada")}, hello</p>`],
  [`<p>${mention("ada")}</p><p>Hello ${mention("bob")}</p>`, `<p>Hello ${mention("bob")}</p>`],
  [`<p>${mention("ada")}</p>`, ""]
])("a message loses the names that address it, and no others: %#", (html, expected) => {
  expect(withoutAddress(html)).toBe(expected)
})

test("a chat with people who are gone stays apart from the chat of those who remain", () => {
  const pair = { accounts: named("ann"), lastStatus: { id: "1" } } as unknown as Conversation
  const ended = ["a", "b", "a"].map((chatId) => ({ ...pair, chatId, goneCount: 1 }))
  expect(chatsOf([...ended, pair]).map(({ key }) => key)).toEqual(["a", "b", "ann"])
})

test("threads with the same people are one chat, which is unread if one of them is", () => {
  const conversation = (id: string, unread: boolean, ...names: ReadonlyArray<string>) =>
    ({ id, unread, accounts: named(...names), lastStatus: { id } }) as unknown as Conversation
  const chats = chatsOf([
    conversation("4", false, "bob", "Ada"),
    conversation("3", false, "Ada"),
    conversation("2", true, "Ada", "bob"),
    conversation("1", false, "Ada", "bob")
  ])
  const rows = chats.map((
    { conversations, isUnread, last, people }
  ) => [pathOfChat(people), last.id, conversations.length, isUnread])
  expect(rows).toEqual([
    ["/conversations/@ada,bob", "4", 3, true],
    ["/conversations/@ada", "3", 1, false]
  ])
})
