/** What writes, live events and time make stale, and how many requests it takes to read that again. */
import { InfiniteQueryObserver, QueryClient, QueryObserver } from "@tanstack/react-query"
import { expect, onTestFinished, test, vi } from "vitest"
import { logQuery } from "../src/api/Admin.ts"
import { makeApi } from "../src/api/ApiContext.ts"
import { loadedPosts } from "../src/api/Cache.ts"
import { report } from "../src/api/Causes.ts"
import { listsQuery } from "../src/api/ListQueries.ts"
import { newestNotificationsQuery, notificationsQuery } from "../src/api/NotificationQueries.ts"
import { itemsOf } from "../src/api/Pages.ts"
import { home, relationshipQuery, timelineQuery } from "../src/api/Queries.ts"
import { keepFresh } from "../src/api/Reloading.ts"
import { historyQuery } from "../src/conversations/History.ts"
import { reactionsQuery } from "../src/posts/Reactions.ts"
import { track } from "../src/reactions/OnScreen.ts"
import { keptRows } from "../src/relations/KeptRows.ts"
import { peopleQuery } from "../src/relations/PeopleLists.ts"
import { markStaleAfter } from "../src/streaming/EventChanges.ts"
import { revalidateScreen } from "../src/streaming/useRevalidation.ts"
import { awayKey } from "../src/timelines/Away.ts"
import { parentsKey, setParents } from "../src/timelines/Parents.ts"
import { waitingOf } from "../src/timelines/Waiting.ts"

const seconds = (count) => vi.advanceTimersByTimeAsync(count * 1_000)
const post = (id) => ({ id: String(id), account: { id: "1" }, visibility: "public", repliesCount: 0, filtered: [] })
const downFrom = (newest, length) => Array.from({ length }, (_, i) => newest - i)
const idsOf = (items) => items.map(({ id }) => Number(id))

let reportEntries

/** A visible tab with Home on the screen. `server.reads` has the paths of all reads since. */
const openTab = async (ids, shown = ids.slice(0, 3)) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  const server = { home: ids, hidden: [], reads: [], headers: {}, status: 200, delay: 0, answers: {} }
  const answer = ({ pathname, searchParams }) => {
    if (pathname === "/api/v1/statuses") {
      const found = searchParams.getAll("id[]").map(Number).filter((id) => !server.hidden.includes(id))
      return [found.map((id) => ({ ...post(id), filtered: server.filtered?.[id] ?? [] }))]
    }
    if (!pathname.endsWith("/home")) return [server.answers[pathname] ?? []]
    const page = server.home.filter((id) => id < Number(searchParams.get("max_id") ?? Infinity)).slice(0, 40)
    return [page.map(post), page.length > 0 && { link: `<http://localhost/?max_id=${page.at(-1)}>; rel="next"` }]
  }
  vi.stubGlobal("fetch", async ({ method, url }) => {
    if (method !== "GET" && server.hangs) {
      return new Promise((resolve) => onTestFinished(() => resolve(Response.json({}))))
    }
    if (method !== "GET") return Response.json({}, { status: server.status })
    server.reads.push(new URL(url).pathname.split("/").slice(3).join("/"))
    const [body, headers] = answer(new URL(url))
    if (server.delay > 0) await new Promise((resolve) => setTimeout(resolve, server.delay))
    return Response.json(body, { headers: { ...headers, ...server.headers } })
  })
  const globals = {
    navigator: { onLine: true },
    window: new EventTarget(),
    document: { hidden: false },
    location: { origin: "http://localhost" },
    WebSocket: { OPEN: 1 },
    IntersectionObserver: class {
      constructor(listener) {
        reportEntries = listener
      }
      observe() {}
      unobserve() {}
    }
  }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity, staleTime: 30_000 } } })
  const api = makeApi("token")
  onTestFinished(keepFresh(queries, crypto.randomUUID(), (event) => markStaleAfter(queries, event)))
  onTestFinished(revalidateScreen(queries, "token"))
  const show = async (options) => {
    const observer = new (options.getNextPageParam ? InfiniteQueryObserver : QueryObserver)(queries, options)
    const hide = observer.subscribe(() => {})
    onTestFinished(hide)
    await seconds(1)
    return { hide, observer, data: () => observer.getCurrentResult().data }
  }
  const look = (some) => {
    const targets = some.map((_, i) => ({ isConnected: true, getBoundingClientRect: () => ({ bottom: 200 + i }) }))
    targets.forEach((target, i) => onTestFinished(track(target, String(some[i]))))
    reportEntries(targets.map((target) => ({ target, isIntersecting: true })))
  }
  const timeline = await show(timelineQuery(api, home))
  look(shown)
  /** The reads that `act` causes. */
  const readsOf = async (act, wait = 2) => {
    server.reads.length = 0
    await act()
    await seconds(wait)
    return server.reads.toSorted((a, b) => a < b ? -1 : 1)
  }
  const setHidden = (hidden) => {
    globals.document.hidden = hidden
    globals.window.dispatchEvent(new Event("visibilitychange"))
  }
  const receive = (event, payload?) => report({ event, payload, stream: ["user"] })
  const loaded = () => idsOf(loadedPosts(queries, home))
  return { api, loaded, look, queries, readsOf, receive, server, setHidden, show, timeline }
}

const unknownWrite = (api) => api.x.somethingNew.create({})

test.each([200, 404])(
  "writes that declare nothing (%i) share one read of all that is on the screen",
  async (status) => {
    const { api, readsOf, server, show } = await openTab(downFrom(1_030, 30))
    await show(listsQuery(api))
    const { hide } = await show(peopleQuery(api, { kind: "blocks" }))
    hide()
    server.status = status
    const reads = await readsOf(() => Promise.allSettled([unknownWrite(api), unknownWrite(api), unknownWrite(api)]))
    expect(reads).toEqual(["lists", "statuses", "timelines/home"])
    expect(await readsOf(() => show({ ...peopleQuery(api, { kind: "blocks" }), staleTime: Infinity }))).toEqual([
      "blocks"
    ])
  }
)

test("a like, a marker, invalid input and a request that the server has shed cause no read", async () => {
  const { api, readsOf, server, show } = await openTab(downFrom(2_030, 30))
  await show(listsQuery(api))
  expect(await readsOf(() => api.v1.statuses.$select("2030").favourite())).toEqual([])
  expect(await readsOf(() => api.v1.markers.create({ home: { lastReadId: "2030" } }))).toEqual([])
  for (const status of [422, 429]) {
    server.status = status
    expect(await readsOf(() => unknownWrite(api).catch(() => {}))).toEqual([])
  }
})

test("an idle tab reads once a minute however many posts it shows, and a hidden one never", async () => {
  const ids = downFrom(3_040, 40)
  const { api, readsOf, receive, setHidden, show } = await openTab(ids, ids)
  await show(listsQuery(api))
  expect(await readsOf(() => receive("pong"), 600)).toEqual(Array(10).fill("statuses"))
  setHidden(true)
  expect(await readsOf(() => unknownWrite(api), 600)).toEqual([])
  expect(await readsOf(() => setHidden(false))).toContain("lists")
})

test("a post that the viewer may no longer see goes within a minute, and can return", async () => {
  const { api, loaded, server } = await openTab([4_003, 4_002, 4_001])
  server.hidden = [4_002]
  await seconds(61)
  expect(loaded()).toEqual([4_003, 4_001])
  server.hidden = []
  await unknownWrite(api)
  await seconds(2)
  expect(loaded()).toEqual([4_003, 4_002, 4_001])
})

test("home loses and gains posts in place as far as the reader looks, and newer ones wait", async () => {
  const all = downFrom(5_200, 200)
  const [even, thirds] = [2, 3].map((step) => all.filter((id) => id % step === 0))
  const { api, loaded, look, queries, readsOf, server, timeline } = await openTab(even)
  await timeline.observer.fetchNextPage()
  server.home = [5_300, ...thirds]
  expect(await readsOf(() => unknownWrite(api))).toEqual(["statuses", "timelines/home"])
  expect(loaded().slice(0, 39)).toEqual(thirds.slice(0, 39))
  expect(idsOf(waitingOf(queries, home).items)).toEqual([5_300])
  await readsOf(() => look([5_050]))
  await readsOf(() => look(loaded()))
  expect(loaded()).toEqual(thirds.filter((id) => id >= 5_042))
})

test("changed filters reach the posts that stand above replies in home, and the summary of a break", async () => {
  const { queries, readsOf, receive, server } = await openTab(downFrom(5_530, 30), [5_401, 5_402, 5_403])
  const match = (filterAction) => [{ filter: { title: "x", context: ["home"], filterAction } }]
  setParents(queries, [post(5_401), post(5_402)])
  queries.setQueryData(awayKey, { items: [post(5_403)] })
  server.filtered = { 5_401: match("hide"), 5_402: match("warn"), 5_403: match("hide") }
  await readsOf(() => receive("filters_changed"))
  expect(queries.getQueryData(parentsKey)).toMatchObject([{ id: "5402", filtered: match("warn") }])
  expect(queries.getQueryData(awayKey).items).toMatchObject([{ filtered: match("hide") }])
})

test("a new filter reaches a ranking, which is never read again", async () => {
  const { queries, readsOf, receive, server } = await openTab([5_652, 5_651])
  const key = ["posts", { kind: "popular" }]
  queries.setQueryData(key, { pages: [{ items: [post(5_652), post(5_651)] }], pageParams: [undefined] })
  const match = (filterAction) => [{ filter: { title: "x", context: ["public"], filterAction } }]
  server.filtered = { 5_652: match("hide"), 5_651: match("warn") }
  await readsOf(() => receive("filters_changed"))
  expect(queries.getQueryData(key).pages[0].items).toMatchObject([{ id: "5651", filtered: match("warn") }])
})

test("a filter that hides a quoted post does not make it look deleted above a reply", async () => {
  const { queries, readsOf, receive, server } = await openTab([5_602, 5_601])
  setParents(queries, [{ ...post(5_590), quote: { state: "accepted", quotedStatus: post(5_601) } }])
  server.filtered = { 5_601: [{ filter: { title: "x", context: ["home"], filterAction: "hide" } }] }
  await readsOf(() => receive("filters_changed"))
  expect(queries.getQueryData(parentsKey)[0].quote).toMatchObject({
    quotedStatus: { filtered: server.filtered[5_601] }
  })
})

test("a like on another device reads the posts again, but not home", async () => {
  const { readsOf, receive } = await openTab([5_701])
  expect(await readsOf(() => receive("interactions_changed"))).toEqual(["statuses"])
})

test("a partial response takes no post out of home", async () => {
  const { api, loaded, readsOf, server } = await openTab([6_002, 6_001])
  Object.assign(server, { home: [6_001], headers: { "x-rookery-partial": "true" } })
  await readsOf(() => unknownWrite(api))
  expect(loaded()).toEqual([6_002, 6_001])
})

test("a read that began before a write is repeated", async () => {
  const { api, server, show } = await openTab([7_001])
  server.delay = 3_000
  const { data } = await show(listsQuery(api))
  server.answers["/api/v1/lists"] = [{ id: "1" }]
  await unknownWrite(api)
  await seconds(10)
  expect(data()).toEqual([{ id: "1" }])
})

test("a flood of events stays far below the rate limit, and the last one is not lost", async () => {
  const { api, readsOf, receive, server, show } = await openTab([8_001])
  server.answers["/api/v1/accounts/relationships"] = [{ id: "7", requestedBy: false }]
  const { data } = await show(relationshipQuery(api, "7"))
  const reads = await readsOf(async () => {
    for (let second = 0; second < 300; second++) {
      server.answers["/api/v1/accounts/relationships"] = [{ id: "7", requestedBy: second === 299 }]
      receive("notification", { type: "follow_request" })
      await seconds(1)
    }
  }, 16)
  expect(reads.filter((path) => path !== "statuses").length).toBeLessThanOrEqual(41)
  expect(data().requestedBy).toBe(true)
})

test("near the rate limit, what does not change is read less often", async () => {
  const { api, readsOf, server, show } = await openTab([9_001])
  server.headers = { "x-ratelimit-limit": "300", "x-ratelimit-remaining": "100" }
  await show(listsQuery(api))
  const reads = await readsOf(async () => {
    for (let second = 0; second < 10; second++) await unknownWrite(api).then(() => seconds(1))
  }, 30)
  expect(reads.filter((path) => path === "lists")).toHaveLength(2)
})

test("an undone notification leaves the list, and a new one stays out of it", async () => {
  const { api, readsOf, receive, server, show } = await openTab([10_001])
  const answer = (...groups) =>
    server.answers["/api/v2/notifications"] = {
      accounts: [{ id: "7" }],
      statuses: [],
      notificationGroups: groups.map(([groupKey, pageMaxId]) => (
        { groupKey, pageMaxId, type: "follow", sampleAccountIds: ["7"], notificationsCount: 1 }
      ))
    }
  answer(["a", "9"], ["b", "8"], ["c", "7"])
  const { data } = await show(notificationsQuery(api, "all"))
  answer(["new", "10"], ["c", "7"], ["a", "6"])
  receive("notifications_changed")
  await seconds(2)
  expect(itemsOf(data()).map(({ id }) => id)).toEqual(["c", "a"])

  await show(newestNotificationsQuery(api, "all"))
  answer(["new", "10"], ["a", "6"])
  expect(await readsOf(() => receive("notifications_changed"))).toEqual(["notifications", "statuses"])
  expect(itemsOf(data()).map(({ id }) => id)).toEqual(["a"])
})

test("the row of a person whom the viewer has unmuted keeps its place, and other rows follow the server", async () => {
  const { api, readsOf, server, show } = await openTab([11_001])
  server.answers["/api/v1/mutes"] = [{ id: "1" }, { id: "2", muteExpiresAt: "soon" }, { id: "3" }]
  const { data } = await show(peopleQuery(api, { kind: "mutes" }))
  keptRows.add("2")
  onTestFinished(() => keptRows.clear())
  for (const rows of [[{ id: "1" }], [{ id: "2", muteExpiresAt: null }, { id: "1" }]]) {
    server.answers["/api/v1/mutes"] = rows
    await readsOf(() => unknownWrite(api))
    expect(itemsOf(data())).toEqual([{ id: "1" }, { id: "2", muteExpiresAt: null }])
  }
})

test.each(["measures", "retention"])("the chart of %s, which reads with POST, does not reload itself", async (name) => {
  const { api, readsOf, show } = await openTab([12_001])
  const queryFn = vi.fn<() => unknown>(() => api.v1.admin[name].create({}))
  expect(await readsOf(() => show({ queryKey: ["admin", name], queryFn }))).toEqual([])
  expect(queryFn).toHaveBeenCalledOnce()
})

test("a failure to mark a chat as read does not reload the chat, which would mark it again", async () => {
  const { api, readsOf, server, show } = await openTab([13_001])
  await show(historyQuery(api, [{ id: "7", acct: "ada" }]))
  server.status = 500
  expect(await readsOf(() => api.v1.conversations.$select("1").read().catch(() => {}))).toEqual([])
})

test("a slow request that marks a chat as read does not hold back its next message", async () => {
  const { api, readsOf, receive, server, show } = await openTab([13_101])
  await show(historyQuery(api, [{ id: "7", acct: "ada" }]))
  server.hangs = true
  void api.v1.conversations.$select("1").read()
  const message = { type: "mention", account: { id: "7", acct: "ada" }, status: { visibility: "direct" } }
  expect(await readsOf(() => receive("notification", message))).toEqual(["conversations/statuses"])
})

test.each([
  ["bookmarks", (api) => timelineQuery(api, { kind: "bookmarks" })],
  ["accounts/1/following", (api) => peopleQuery(api, { kind: "following", id: "1" })],
  ["admin/log", (api) => logQuery((_method, _path, params) => api.x.admin.log.fetch.$raw(params))]
])("%s is not read again once the reader has loaded many of its pages", async (path, queryOf) => {
  const { api, readsOf, server, show } = await openTab([14_001])
  let next = 14_000
  Object.defineProperty(server.headers, "link", {
    enumerable: true,
    get: () => `<http://localhost/?max_id=${next--}>; rel="next"`
  })
  const { observer } = await show(queryOf(api))
  const reloads = async () => (await readsOf(() => unknownWrite(api))).filter((read) => read === path).length
  for (let page = 1; page < 3; page++) await observer.fetchNextPage()
  expect(await reloads()).toBe(3)
  await observer.fetchNextPage()
  expect(await reloads()).toBe(0)
})

test("the people who liked a post are read from the same path each time", async () => {
  const { api, readsOf, show } = await openTab([16_001])
  await show(reactionsQuery(api, "16001", "likes"))
  expect(await readsOf(() => unknownWrite(api))).toContain("statuses/16001/favourited_by")
})

test("a partial response takes no post out of the bookmarks", async () => {
  const { api, readsOf, server, show } = await openTab([15_001])
  server.answers["/api/v1/bookmarks"] = [post(2), post(1)]
  const { data } = await show(timelineQuery(api, { kind: "bookmarks" }))
  server.answers["/api/v1/bookmarks"] = [post(1)]
  for (const [headers, ids] of [[{ "x-rookery-partial": "true" }, [2, 1]], [{}, [1]]]) {
    server.headers = headers
    await readsOf(() => unknownWrite(api))
    expect(idsOf(itemsOf(data()))).toEqual(ids)
  }
})

test("a new mail server reloads the viewer's account, which says whether there is mail", async () => {
  const { api, readsOf, show } = await openTab([16_001])
  await show({ queryKey: ["own account"], queryFn: () => api.v1.ownAccount.fetch() })
  expect(await readsOf(() => api.x.admin.mail.update({}))).toContain("own_account")
})

test("a page that is left before its first read has ended stays stale", async () => {
  const { api, readsOf, server, show } = await openTab([])
  server.delay = 3_000
  const { hide } = await show(listsQuery(api))
  await readsOf(() => unknownWrite(api), 1)
  hide()
  await seconds(10)
  expect(await readsOf(() => show(listsQuery(api)))).toEqual(["lists"])
})
