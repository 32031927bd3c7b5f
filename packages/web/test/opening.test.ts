/** What happens while home is opening. Each test chooses when the server's responses arrive. */
import { QueryClient, QueryObserver } from "@tanstack/react-query"
import { setImmediate } from "node:timers/promises"
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { loadedPosts } from "../src/api/Cache.ts"
import { home, timelineQuery } from "../src/api/Queries.ts"
import { catchUpWithFollow } from "../src/timelines/Followees.ts"
import { openingQuery, reopenHome } from "../src/timelines/Opening.ts"
import { addOwnPost } from "../src/timelines/OwnPosts.ts"

afterEach(() => void vi.unstubAllGlobals())

const post = (id) => ({ id, account: { id: "1" }, visibility: "public", createdAt: new Date().toISOString() })

/** Home begins to open below the composer. */
const startOpening = () => {
  vi.stubGlobal("localStorage", { getItem: () => null })
  vi.stubGlobal("location", { pathname: "/write" })
  vi.stubGlobal("window", { scrollTo: () => {} })
  const reads = []
  const $raw = () => new Promise((resolve) => reads.push(resolve))
  const api = { v1: { markers: { fetch: async () => ({}) }, timelines: { home: { list: { $raw } } } } }
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
  onTestFinished(new QueryObserver(queries, openingQuery(api, "1")).subscribe(() => {}))
  /** Answers a read of home, by its number. All that follows is done in microtasks. */
  const answer = (read, ...ids) => {
    reads[read]({ data: ids.map(post), headers: new Headers() })
    return setImmediate()
  }
  return { api, queries, reads, answer, shown: () => loadedPosts(queries, home)?.map(({ id }) => id) }
}

test("an own post shows although the response of home lacks it", async () => {
  const { answer, queries, shown } = startOpening()
  void addOwnPost(queries, post("8102"))
  await answer(0, "8101")
  expect(shown()).toEqual(["8102", "8101"])
})

test("an own post stays when an opening that was replaced ends last", async () => {
  const { answer, queries, shown } = startOpening()
  reopenHome(queries)
  await answer(1, "8101")
  await addOwnPost(queries, post("8102"))
  await answer(0, "8101")
  expect(shown()).toEqual(["8102", "8101"])
})

test("an own post waits for the opening that replaces the first", async () => {
  const { answer, queries, shown } = startOpening()
  void addOwnPost(queries, post("8102"))
  reopenHome(queries)
  await setImmediate()
  // A stored copy can be older than the post.
  await answer(1, "8101")
  expect(shown()).toEqual(["8102", "8101"])
})

test("a follow brings its posts although home was read before it", async () => {
  const { answer, api, queries, reads, shown } = startOpening()
  catchUpWithFollow(api, queries)
  await answer(0)
  const showing = queries.fetchInfiniteQuery(timelineQuery(api, home))
  expect(reads).toHaveLength(2)
  await answer(1, "8101")
  await showing
  expect(shown()).toEqual(["8101"])
})

test("a follow keeps the posts of a home that the reader can have scrolled", async () => {
  const { answer, api, queries, shown } = startOpening()
  const ids = Array.from({ length: 37 }, (_, i) => String(8_200 - i))
  await answer(0, ...ids)
  queries.setQueryData(["posts", home], { pages: [{ items: ids.map(post) }], pageParams: [undefined] })
  catchUpWithFollow(api, queries)
  await setImmediate()
  expect(shown()).toEqual(ids)
})
