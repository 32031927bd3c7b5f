/** What the app reads after it has missed events, and what hidden tabs poll. */
import { focusManager, QueryClient, QueryObserver } from "@tanstack/react-query"
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest"
import { changePost, loadedPosts, startWith } from "../src/api/Cache.ts"
import { countUnread, readMarkerQuery } from "../src/api/NotificationQueries.ts"
import { home } from "../src/api/Queries.ts"
import { markPostsStale } from "../src/api/Staleness.ts"
import { repeatRefused, showsOld } from "../src/offline/Busy.ts"
import { gap } from "../src/streaming/Gaps.ts"
import { makeRevalidation } from "../src/streaming/Revalidation.ts"
import { shareCount } from "../src/streaming/SharedCount.ts"
import { catchUpLater, listen } from "../src/streaming/Stream.ts"
import { catchUpWithStream } from "../src/timelines/CatchUp.ts"
import { addNewestPage, showWaiting } from "../src/timelines/Waiting.ts"

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers().unstubAllGlobals())

const post = (id, more = {}) => ({ id: String(id), content: "old", favourited: false, filtered: [], ...more })
const downFrom = (newest, length) => Array.from({ length }, (_, i) => post(newest - i))
const response = (data, headers = {}) => ({ data, headers: new Headers(headers) })

const busy = new Error("busy", { cause: new Response(null, { status: 503, headers: { "retry-after": "20" } }) })

/** `list` has the options of another query on the screen. */
const afterGap = (posts, list?, readContext?) => {
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
  startWith(queries, home, posts)
  if (list) onTestFinished(new QueryObserver(queries, { staleTime: Infinity, ...list }).subscribe(() => {}))
  const read = vi.fn<(params) => Promise<object>>(async ({ id }) =>
    response(id.map((one) => post(one, { content: "new" })))
  )
  let shown
  const statuses = { fetch: { $raw: read }, $select: () => ({ context: { fetch: { $raw: readContext } } }) }
  markPostsStale(queries)
  const revalidate = makeRevalidation({ v1: { statuses } }, queries, () => shown)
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
  read.mockRejectedValueOnce(busy)
  read.mockResolvedValueOnce(response([], { "x-rookery-partial": "true" }))
  await look(7_501)
  await vi.advanceTimersByTimeAsync(19_000)
  await look(7_501)
  expect(read).toHaveBeenCalledTimes(1)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(loaded()).toEqual([post(7_501, { content: "new" })])
})

test("a response without viewer state changes and removes nothing, and is asked again", async () => {
  const liked = [post(7_602, { favourited: true }), post(7_601)]
  const { loaded, look, read } = afterGap(liked)
  read.mockResolvedValueOnce(response([post(7_602)], { "x-rookery-degraded": "database" }))
  await look(7_602)
  expect(loaded()).toEqual(liked)
  await vi.advanceTimersByTimeAsync(2_000)
  expect(loaded().map(({ content }) => content)).toEqual(["new", "new"])
})

test.each([
  [{ "x-rookery-partial": "true" }, "partial"],
  [{ "x-rookery-degraded": "database" }, "failed"],
  [{ "x-rookery-degraded": "saving" }, "complete"]
])("catching up with a home with %o is %s", async (headers, result) => {
  onTestFinished(() => void (gap.isOpen = gap.isDegraded = false))
  const { queries } = afterGap([post(7_651)])
  const api = { v1: { timelines: { home: { list: { $raw: async () => response(downFrom(7_652, 2), headers) } } } } }
  const catchingUp = catchUpWithStream(api, queries, "reconnection")
  expect(await catchingUp.then((isPartial) => isPartial ? "partial" : "complete", () => "failed")).toBe(result)
  expect(queries.getQueryData(["posts", home, "waiting"]).items).toEqual([post(7_652)])
})

test.each([3, 50])("a post that was written above a stored copy hides none of the %i missed ones", (missed) => {
  const all = downFrom(7_700, missed + 2)
  const { loaded, queries } = afterGap([all[0], all.at(-1)])
  addNewestPage(queries, home, all.slice(0, 40), true)
  showWaiting(queries, home)
  expect(loaded()).toEqual(all.slice(0, 40))
})

test("a reply below the last loaded post hides no missed post", () => {
  const { loaded, queries } = afterGap([post(7_801), post(7_804)])
  addNewestPage(queries, home, downFrom(7_804, 4), true)
  showWaiting(queries, home)
  expect(loaded()).toEqual(downFrom(7_804, 4))
})

test("a batch counts no views", async () => {
  const { look, read } = afterGap([post(7_851)])
  await look(7_851)
  expect(read).toHaveBeenCalledWith({ id: ["7851"], countViews: false })
})

test("a refused chat keeps its note and its retry through a batch", async () => {
  vi.stubGlobal("document", { hidden: false })
  const queryKey = ["posts", "messages"]
  const queryFn = vi.fn<() => Promise<object>>(async () => downFrom(7_902, 2)).mockRejectedValueOnce(busy)
  const { look, queries } = afterGap([], { queryKey, queryFn, initialData: [post(7_901)] })
  onTestFinished(repeatRefused(queries))
  await queries.invalidateQueries({ queryKey })
  await look(7_901)
  await vi.advanceTimersByTimeAsync(19_000)
  expect(showsOld(queries)).toBe(true)
  await vi.advanceTimersByTimeAsync(2_000)
  expect(queries.getQueryData(queryKey)).toEqual(downFrom(7_902, 2))
})

test("a quote that the author may not read stays in the list of quotes", async () => {
  const [queryKey, quotes] = [["posts", "quotes", "8000"], [post(8_001, { content: "" })]]
  const { look, queries, read } = afterGap([], { queryKey, initialData: quotes })
  read.mockResolvedValue(response([]))
  await look(8_001)
  expect(read).toHaveBeenCalledOnce()
  expect(queries.getQueryData(queryKey)).toEqual(quotes)
})

test("a partial thread shows what came, and is read again", async () => {
  const queryKey = ["posts", "thread", "8100"]
  const thread = (...ids) => ({ ancestors: [], descendants: ids.map((id) => post(id, { inReplyToId: "8100" })) })
  const readContext = vi.fn<() => Promise<object>>(async () => response(thread(8_101, 8_102)))
    .mockResolvedValueOnce(response(thread(8_101), { "x-rookery-partial": "true" }))
  const { look, queries } = afterGap([], { queryKey, initialData: thread() }, readContext)
  await look(8_100)
  expect(queries.getQueryData(queryKey)).toEqual(thread(8_101))
  await vi.advanceTimersByTimeAsync(2_000)
  expect(queries.getQueryData(queryKey)).toEqual(thread(8_101, 8_102))
})

test("catching up is repeated although no socket opens, until the app stops listening", async () => {
  vi.stubGlobal("location", { origin: "http://localhost" })
  vi.stubGlobal(
    "WebSocket",
    class extends EventTarget {
      static OPEN = 1
      close() {}
    }
  )
  const loadMissed = vi.fn<() => Promise<void>>().mockRejectedValue(busy)
  const stop = listen("token", loadMissed, () => {})
  catchUpLater(20)
  await vi.advanceTimersByTimeAsync(45_000)
  stop()
  catchUpLater(0)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(loadMissed.mock.calls).toEqual([[true], [true]])
})

test("ten tabs poll only while all are hidden, as often as one, and for a day", async () => {
  const poll = vi.fn<() => Promise<object>>(async () => ({ count: 2, isCut: true }))
  const tabs = Array.from({ length: 10 }, (_, i) => ({ isHidden: i > 0, shown: undefined, receive: undefined }))
  const shares = tabs.map((tab) =>
    shareCount(
      {
        addEventListener: (_, listener) => tab.receive = listener,
        postMessage: (data) => tabs.forEach((other) => other !== tab && other.receive?.({ data })),
        close: () => tab.receive = undefined
      },
      { isHidden: () => tab.isHidden, known: () => ({ count: 1 }), poll, show: (shown) => tab.shown = shown }
    )
  )
  await vi.advanceTimersByTimeAsync(600_000)
  expect(poll).not.toHaveBeenCalled()
  shares[0].stop()
  await vi.advanceTimersByTimeAsync(45_000)
  expect(tabs.slice(1).map(({ shown }) => shown)).toEqual(tabs.slice(1).map(() => ({ count: 2, isCut: true })))
  await vi.advanceTimersByTimeAsync(555_000)
  expect(poll.mock.calls.length).toBeLessThanOrEqual(20)
  vi.setSystemTime(Date.now() + 86_400_000)
  poll.mockClear()
  await vi.advanceTimersByTimeAsync(600_000)
  expect(poll).not.toHaveBeenCalled()
})

test("a hidden tab counts again after reads of its marker have failed", async () => {
  focusManager.setFocused(false)
  onTestFinished(() => focusManager.setFocused(undefined))
  const queries = new QueryClient({ defaultOptions: { queries: { retry: 1 } } })
  const markers = { fetch: vi.fn<() => Promise<object>>().mockRejectedValue(busy) }
  const notifications = {
    unreadCount: { fetch: async () => ({ count: 1 }) },
    list: async () => ({ accounts: [], statuses: [], notificationGroups: [] })
  }
  const [api, results] = [{ v1: { markers }, v2: { notifications } }, []]
  onTestFinished(new QueryObserver(queries, readMarkerQuery(api)).subscribe(() => {}))
  await vi.advanceTimersByTimeAsync(45_000)
  for (let poll = 0; poll < 2; poll++) {
    void countUnread(api, queries).catch((error) => error).then((result) => results.push(result))
    await vi.advanceTimersByTimeAsync(45_000)
    markers.fetch.mockResolvedValue({})
  }
  expect(results).toEqual([busy, 1])
})
