import { assert, it } from "@effect/vitest"
import { QueryClient } from "@tanstack/react-query"
import type { Post } from "../src/api/Api.ts"
import { removeIfHidden } from "../src/api/Cache.ts"

it("a post that a filter hides after an update leaves home with its reposts, but not quotes or profiles", () => {
  const post = { id: "1" }
  const items = [post, { id: "2", reblog: post }, { id: "3", quote: { state: "accepted", quotedStatus: post } }]
  const keys = [["posts", { kind: "home" }, "waiting"], ["posts", { kind: "account", id: "7" }]]
  const after = (filterAction: string, context: string) => {
    const queries = new QueryClient()
    for (const key of keys) queries.setQueryData(key, { items })
    removeIfHidden(
      queries,
      { ...post, filtered: [{ filter: { title: "x", filterAction, context: [context] } }] } as unknown as Post
    )
    return keys.map((key) => queries.getQueryData<{ items: unknown }>(key)!.items)
  }
  assert.deepStrictEqual(after("hide", "home"), [[items[2]], items])
  assert.deepStrictEqual([after("warn", "home"), after("hide", "public")], [[items, items], [items, items]])
})
