/** What the app reads after it has missed events, and what hidden tabs poll. */
import { QueryClient } from "@tanstack/react-query"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { changePost, loadedPosts, startWith } from "../src/api/Cache.ts"
import { home } from "../src/api/Queries.ts"
import { startRevalidation } from "../src/streaming/Revalidation.ts"
import { shareCount } from "../src/streaming/SharedCount.ts"
import { addNewestPage, showWaiting } from "../src/timelines/Waiting.ts"

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const post = (id, more = {}) => ({ id: String(id), content: "old", favourited: false, ...more })
const downFrom = (newest, length) => Array.from({ length }, (_, i) => post(newest - i))
const response = (data, headers = {}) => ({ data, headers: new Headers(headers) })

const afterGap = (posts) => {
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
  startWith(queries, home, posts)
  const read = vi.fn<(params) => Promise<object>>(async ({ id }) =>
    response(id.map((one) => post(one, { content: "new" })))
  )
  let shown
  const revalidate = startRevalidation({ v1: { statuses: { fetch: { $raw: read } } } }, queries, () => shown)
  const look = (...ids) => {
    shown = new Set(ids.map(String))
    return revalidate()
  }
  return { queries, read, look, loaded: () => loadedPosts(queries, home) }
}

test("scrolling through 200 stale posts takes ten requests, and reads none before it is near", async () => {
  const { loaded, look, read } = afterGap(downFrom(7_200, 200))
  await look(7_200, 7_199)
  expect(read).toHaveBeenCalledTimes(1)
  for (const { id } of loaded()) await look(id)
  expect(read).toHaveBeenCalledTimes(10)
  expect(loaded().map(({ content }) => content)).toEqual(Array(200).fill("new"))
})

test("a like during the request stays, and an invalidated list stays invalidated", async () => {
  const { loaded, look, queries } = afterGap([post(7_301)])
  const looking = look(7_301)
  changePost(queries, "7301", (one) => ({ ...one, favourited: true }))
  void queries.invalidateQueries()
  await looking
  expect(loaded()).toEqual([post(7_301, { content: "new", favourited: true })])
  expect(queries.getQueryState(["posts", home]).isInvalidated).toBe(true)
})

test("an undone repost goes, and its original stays", async () => {
  const { loaded, look, read } = afterGap([post(7_402, { reblog: post(7_401) }), post(7_401)])
  read.mockResolvedValueOnce(response([post(7_401)]))
  await look(7_401)
  expect(loaded()).toEqual([post(7_401)])
})

test("neither a refusal nor a silent datacenter removes a post, and both are asked again", async () => {
  const { loaded, look, read } = afterGap([post(7_501)])
  const cause = new Response(null, { status: 503, headers: { "retry-after": "20" } })
  read.mockRejectedValueOnce(new Error("busy", { cause }))
  read.mockResolvedValueOnce(response([], { "x-rookery-partial": "true" }))
  await look(7_501)
  await vi.advanceTimersByTimeAsync(19_000)
  await look(7_501)
  expect(read).toHaveBeenCalledTimes(1)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(loaded()).toEqual([post(7_501, { content: "new" })])
})

test.each([3, 50])("a post that was written above a stored copy hides none of the %i missed ones", (missed) => {
  const all = downFrom(7_700, missed + 2)
  const { loaded, queries } = afterGap([all[0], all.at(-1)])
  addNewestPage(queries, home, all.slice(0, 40), true)
  showWaiting(queries, home)
  expect(loaded()).toEqual(all.slice(0, 40))
})

test("ten tabs poll only while all are hidden, as often as one, and for a day", async () => {
  const poll = vi.fn<() => Promise<number>>(async () => 2)
  const tabs = Array.from({ length: 10 }, (_, i) => ({ isHidden: i > 0, count: 0, receive: undefined }))
  const shares = tabs.map((tab) =>
    shareCount(
      {
        addEventListener: (_, listener) => tab.receive = listener,
        postMessage: (data) => tabs.forEach((other) => other !== tab && other.receive?.({ data })),
        close: () => tab.receive = undefined
      },
      { isHidden: () => tab.isHidden, known: () => 1, poll, show: (count) => tab.count = count }
    )
  )
  await vi.advanceTimersByTimeAsync(600_000)
  expect(poll).not.toHaveBeenCalled()
  shares[0].stop()
  await vi.advanceTimersByTimeAsync(45_000)
  expect(tabs.slice(1).map(({ count }) => count)).toEqual(Array(9).fill(2))
  await vi.advanceTimersByTimeAsync(555_000)
  expect(poll.mock.calls.length).toBeLessThanOrEqual(20)
  vi.setSystemTime(Date.now() + 86_400_000)
  poll.mockClear()
  await vi.advanceTimersByTimeAsync(600_000)
  expect(poll).not.toHaveBeenCalled()
})
