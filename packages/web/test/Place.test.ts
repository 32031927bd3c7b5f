import { expect, test } from "vitest"
import { placeOf, visibilityIn } from "../src/groups/Place.ts"
import { empty, mentionsOf } from "../src/write/drafts/Draft.ts"

const inClass = { visibility: "private", group: { id: "1", acct: "class" } }
const inClub = { visibility: "public", group: { id: "2", acct: "club" } }

test.each([
  ["an ordinary post", {}, undefined],
  ["a post that begins with a group's name", { named: "1" }, "1"],
  ["such a post, although it is marked as a message", { named: "1", draft: { visibility: "direct" } }, "1"],
  ["a post for one group that names another", { named: "2", draft: { group: "1" } }, "1"],
  ["a reply in a group", { parent: inClass }, "1"],
  ["a message in answer to a group's post", { parent: inClass, draft: { visibility: "direct" } }, undefined],
  ["such a message with the group's name", { parent: inClass, named: "1", draft: { visibility: "direct" } }, "1"],
  ["a reply outside of groups that names one", { parent: { visibility: "public" }, named: "1" }, undefined],
  ["a quote of a private group's post", { quoted: inClass }, "1"],
  ["a quote of a public group's post", { quoted: inClub }, undefined],
  ["an edit that names a group", { isPublished: true, named: "1" }, undefined],
  ["the rest of a thread", { draft: { group: "2", published: { count: 1, last: "9" } } }, "2"]
])("the group of %s", (_, facts, expected) => {
  expect(placeOf({ isPublished: false, ...facts, draft: { ...empty, ...facts.draft } }).id).toBe(expected)
})

test("a draft gets a visibility that its group allows", () => {
  const wanted = ["public", "unlisted", "private", "direct"] as const
  const given = (group) => wanted.map((one) => visibilityIn(group, one))
  expect(given(inClub)).toEqual(["public", "unlisted", "unlisted", "unlisted"])
  expect(given(inClass)).toEqual(["private", "private", "private", "private"])
})

test("a reply does not begin with the name of its group", () => {
  const parent = { ...inClass, account: { acct: "ada" }, mentions: [{ acct: "class" }, { acct: "sam" }] }
  expect(mentionsOf(parent, "ada")).toBe("@sam ")
})
