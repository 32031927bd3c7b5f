/** What a tab reads and says while Postgres or another datacenter is unavailable. */
import { QueryClient, QueryObserver } from "@tanstack/react-query"
import { expect, onTestFinished, test, vi } from "vitest"
import { makeApi } from "../src/api/ApiContext.ts"
import { findPost, loadedPosts, startWith } from "../src/api/Cache.ts"
import { causes } from "../src/api/Causes.ts"
import { newestNotificationsQuery } from "../src/api/NotificationQueries.ts"
import { isComplete, readPage } from "../src/api/Pages.ts"
import { home, timelineQuery } from "../src/api/Queries.ts"
import { staleOf } from "../src/api/Staleness.ts"
import { showsOld } from "../src/offline/Busy.ts"
import { reloadPoll } from "../src/polls/Polls.ts"
import { markStaleAfter } from "../src/streaming/EventChanges.ts"
import { gap } from "../src/streaming/Gaps.ts"
import { makeRevalidation } from "../src/streaming/Revalidation.ts"
import { startLive } from "../src/streaming/useLive.ts"
import { openingQuery } from "../src/timelines/Opening.ts"

const partial = { "x-rookery-partial": "true" }
const degraded = { "x-rookery-degraded": "database" }
const tag = { kind: "tag", tag: "birds" }
const minutes = (count) => vi.advanceTimersByTimeAsync(count * 60_000)

const post = (id, more = {}) => ({
  id,
  account: { id: "1" },
  visibility: "public",
  favouritesCount: 1,
  filtered: [],
  ...more
})

/** A visible tab with an open socket. `server.headers` go with each response, and `lines` has each change of the note. */
const openTab = async () => {
  vi.useFakeTimers()
  onTestFinished(() => {
    vi.useRealTimers().unstubAllGlobals()
    gap.isOpen = gap.isDegraded = false
  })
  const server = { headers: {}, paths: [], answer: (_path) => [post("9001", { favourited: isLikeKnown() })] }
  const isLikeKnown = () => server.headers !== degraded
  vi.stubGlobal("fetch", async ({ url }) => {
    const { pathname } = new URL(url)
    server.paths.push(pathname)
    return Response.json(server.answer(pathname), { headers: server.headers })
  })
  const sockets = []
  class Socket extends EventTarget {
    static OPEN = 1
    readyState = 1
    constructor() {
      super()
      sockets.push(this)
      setTimeout(() => this.dispatchEvent(new Event("open")))
    }
    send() {
      setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: "{}" })))
    }
    close() {}
  }
  const navigator = { onLine: true }
  const window = new EventTarget()
  const globals = { navigator, window, WebSocket: Socket, document: {}, localStorage: { getItem: () => null } }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  vi.stubGlobal("location", { origin: "http://localhost" })

  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
  const lines = []
  const api = makeApi("token")
  const revalidate = makeRevalidation(api, queries, () => new Set(["9001"]))
  causes.onCause = (event) => markStaleAfter(queries, event)
  staleOf(queries).listeners.add(() => setTimeout(() => void revalidate()))
  const unsubscribe = queries.getQueryCache().subscribe(() => {
    if (showsOld(queries) !== (lines.at(-1) ?? false)) lines.push(showsOld(queries))
  })
  onTestFinished(unsubscribe)
  onTestFinished(startLive(queries, "token"))
  await vi.advanceTimersByTimeAsync(100)
  const setOnline = (onLine) => {
    navigator.onLine = onLine
    window.dispatchEvent(new Event("visibilitychange"))
  }
  const show = (options) => {
    onTestFinished(new QueryObserver(queries, { staleTime: Infinity, ...options }).subscribe(() => {}))
    return vi.advanceTimersByTimeAsync(100)
  }
  const showTag = async () => {
    const options = timelineQuery(api, tag)
    await queries.fetchInfiniteQuery(options)
    await show(options)
  }
  return { api, lines, queries, server, setOnline, show, showTag, sockets }
}

test("a partial home ends the note, and is read again for a few minutes only", async () => {
  const { lines, queries, server, setOnline, sockets } = await openTab()
  startWith(queries, home, [post("9001")])
  server.headers = partial
  setOnline(false)
  setOnline(true)
  await minutes(10)
  expect(lines.at(-1) ?? false).toBe(false)
  expect(server.paths.filter((path) => path.endsWith("/home")).length).toBeGreaterThan(1)
  server.paths.length = 0
  await minutes(60)
  expect(server.paths).toEqual([])

  for (let drop = 0; drop < 10; drop++) {
    const { length } = sockets
    sockets.at(-1).dispatchEvent(new Event("close"))
    await vi.advanceTimersByTimeAsync(2_100)
    expect(sockets).toHaveLength(length + 1)
  }
})

test("the posts of a datacenter that returns soon are found below newer ones", async () => {
  const { queries, server, setOnline } = await openTab()
  startWith(queries, home, [post("9003"), post("9001")])
  Object.assign(server, { headers: partial, answer: () => [post("9003"), post("9001")] })
  setOnline(true)
  await vi.advanceTimersByTimeAsync(10_000)
  Object.assign(server, { headers: {}, answer: () => [post("9003"), post("9002"), post("9001")] })
  await minutes(1)
  expect(queries.getQueryData(["posts", home, "waiting"]).items).toEqual([post("9002")])
})

test.each([true, false])(
  "without Postgres, reads back off and the note stays (home is loaded: %s)",
  async (hasHome) => {
    const { lines, queries, server, setOnline, showTag } = await openTab()
    if (hasHome) startWith(queries, home, [post("9000")])
    server.headers = degraded
    await showTag()
    setOnline(true)
    await minutes(10)
    server.paths.length = 0
    await minutes(10)
    expect(server.paths.length).toBeLessThanOrEqual(20)
    expect(lines).toEqual([true])

    server.headers = {}
    await minutes(1.1)
    expect(lines).toEqual([true, false])
    expect(loadedPosts(queries, tag)[0].favourited).toBe(true)
    server.paths.length = 0
    await minutes(10)
    expect(server.paths).toEqual([])
  }
)

test("a poll keeps the viewer's vote until a response knows it", async () => {
  const { api, queries, server } = await openTab()
  const [voted, ended] = [{ id: "5", expired: false, ownVotes: [1] }, { id: "5", expired: true, ownVotes: [1] }]
  startWith(queries, home, [post("9001", { poll: voted })])
  Object.assign(server, { headers: degraded, answer: () => ({ ...ended, ownVotes: [] }) })
  await reloadPoll(api, queries, "9001", "5")
  expect(findPost(queries, "9001").poll).toEqual(voted)
  Object.assign(server, { headers: {}, answer: () => ended })
  await reloadPoll(api, queries, "9001", "5")
  expect(findPost(queries, "9001").poll).toEqual(ended)
})

test("the parent of a reply keeps its like when home opens again without Postgres", async () => {
  const { api, queries, server } = await openTab()
  const reply = post("9002", { inReplyToId: "9001" })
  const parents = server.answer
  server.answer = (path) => path.endsWith("/home") ? [reply] : path.endsWith("/markers") ? {} : parents(path)
  await queries.fetchQuery(openingQuery(api, "1"))
  server.headers = degraded
  await queries.fetchQuery({ ...openingQuery(api, "1"), staleTime: 0 })
  expect(server.paths.filter((path) => path === "/api/v1/statuses")).toHaveLength(2)
  expect(findPost(queries, "9001").favourited).toBe(true)
})

test("the post of a notification keeps its like without Postgres", async () => {
  const { api, queries, server } = await openTab()
  const posts = server.answer
  server.answer = () => ({ accounts: [], notificationGroups: [], statuses: posts() })
  await queries.fetchQuery(newestNotificationsQuery(api, "all", "first"))
  server.headers = degraded
  await queries.fetchQuery(newestNotificationsQuery(api, "all", "second"))
  expect(findPost(queries, "9001").favourited).toBe(true)
})

test("lists that were empty during an outage are complete after it", async () => {
  const { api, queries, server, show, showTag } = await openTab()
  Object.assign(server, { headers: degraded, answer: () => [] })
  await showTag()
  const read = () => readPage(api.v1.accounts.$select("1").followers.list.$raw, undefined)
  await show({ queryKey: ["followers"], queryFn: async () => ({ pages: [await read()] }) })
  const areComplete = () => [["posts", tag], ["followers"]].map((key) => isComplete(queries.getQueryData(key).pages))
  expect(areComplete()).toEqual([false, false])
  server.headers = {}
  await minutes(1)
  expect(areComplete()).toEqual([true, true])
})
