import { expect, test } from "vitest"
import { isNewer } from "../src/api/Ids.ts"
import type { Page } from "../src/api/Pages.ts"
import { freshCount, type Group, type GroupPages, withNewest } from "../src/notifications/Groups.ts"

const group = (id: string, newestId: string): Group => ({
  id,
  kind: "favourite",
  count: 1,
  people: [],
  postId: undefined,
  newestId,
  at: ""
})
const page = (groups: ReadonlyArray<readonly [id: string, newestId: string]>, next?: string): Page<Group> => ({
  items: groups.map(([id, newestId]) => group(id, newestId)),
  next: next === undefined ? undefined : { max_id: next }
})
const list = (...pages: ReadonlyArray<Page<Group>>): GroupPages => ({
  pages: [...pages],
  pageParams: pages.map(() => undefined)
})
const idsOf = ({ pages }: GroupPages): ReadonlyArray<ReadonlyArray<string>> =>
  pages.map(({ items }) => items.map(({ id }) => id))

test("ids are compared as numbers", () => {
  expect(isNewer("100", "99")).toBe(true)
  expect(isNewer("99", "100")).toBe(false)
  expect(isNewer("99", "99")).toBe(false)
  expect(isNewer("1", "")).toBe(true)
})

test("new groups come first, and a group that grew moves up from an older page", () => {
  const before = list(page([["b", "20"], ["c", "15"]], "15"), page([["d", "10"], ["e", "5"]]))
  const newest = page([["d", "31"], ["a", "30"], ["b", "20"]], "20")
  expect(freshCount(before, newest)).toBe(2)
  const after = withNewest(before, newest)
  expect(idsOf(after)).toEqual([["d", "a", "b", "c"], ["e"]])
  expect(after.pages.map(({ next }) => next)).toEqual([{ max_id: "15" }, undefined])
  expect(freshCount(after, newest)).toBe(0)
})

test("the list begins anew if notifications may be missing in between", () => {
  const before = list(page([["c", "10"]]))
  expect(idsOf(withNewest(before, page([["a", "40"], ["b", "30"]], "30")))).toEqual([["a", "b"]])
  // The newest page is also the last one, so nothing is missing.
  expect(idsOf(withNewest(before, page([["a", "40"], ["b", "30"]])))).toEqual([["a", "b", "c"]])
})
