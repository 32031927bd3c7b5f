import { expect, test } from "vitest"
import { contextOf, covering, filterOf } from "../src/filters/Contexts.ts"

const matching = (...filters) => ({
  filtered: filters.map(([filterAction, ...context]) => ({ filter: { title: filterAction, filterAction, context } }))
})

test("a timeline's kind counts before its page", () => {
  expect([contextOf("popular", "start"), contextOf(undefined, "post"), contextOf("search", "group")])
    .toEqual(["public", "thread", undefined])
})

test("a filter applies with its own action in its own contexts", () => {
  const post = matching(["blur", "home"], ["hide", "thread"])
  expect([filterOf(post, "home", covering), filterOf(post, "home", ["blur"]), filterOf(post, "thread", covering)])
    .toEqual([undefined, "blur", "hide"])
})

test("a place without a context covers what is filtered in all contexts", () => {
  const some = ["warn", "home", "notifications", "public"]
  expect(filterOf(matching(some), undefined, covering)).toBeUndefined()
  expect(filterOf(matching(some, ["hide", "thread", "account"]), undefined, covering)).toBe("warn")
})
