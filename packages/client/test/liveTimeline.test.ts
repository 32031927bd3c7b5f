/** The races and limits of a live timeline, against a server whose pages and events the test controls. */
import { afterEach, assert, beforeEach, it, onTestFinished, vi } from "@effect/vitest"
import { createClient } from "../src/Main.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }))
afterEach(() => void vi.useRealTimers())

/** Bodies are read in real turns of the event loop. */
const pass = async (millis = 0) => {
  for (let left = millis; left >= 0; left -= 1_000) {
    await vi.advanceTimersByTimeAsync(Math.min(left, 1_000))
    for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate)
  }
}

const postOf = (id, more = {}) => ({ id: String(id), reblog: null, edited_at: null, ...more })

const setUp = async (ids, options = {}) => {
  const server = {
    ids,
    cursors: [],
    open: 0,
    refusal: undefined,
    hold: Promise.resolve(),
    reads: 0,
    fields: {},
    onWrite: () => Response.json({}),
    headers: {},
    stream: undefined
  }
  const fetch = async (request) => {
    const { pathname, searchParams: query } = new URL(request.url)
    if (pathname === "/api/x/stream") {
      server.cursors.push(query.get("cursor"))
      const status = server.refusal?.(query.get("cursor"))
      if (status) return Response.json({ error: "No" }, { status })
      server.open++
      return new Response(new ReadableStream({ start: (one) => server.stream = one, cancel: () => void server.open-- }))
    }
    if (request.method !== "GET") return server.onWrite()
    server.reads++
    const { fields } = server
    const page = server.ids.filter((id) => id < Number(query.get("max_id") ?? Infinity)).slice(0, +query.get("limit"))
    await server.hold
    const link = page.length > 0 && { link: `<https://rookery.example/?max_id=${page.at(-1)}>; rel="next"` }
    return Response.json(page.map((id) => postOf(id, fields)), { headers: { ...server.headers, ...link } })
  }
  const client = createClient({ url: "https://rookery.example", fetch })
  const home = client.liveHome({ pageSize: 2, ...options })
  const write = (text) => server.stream.enqueue(new TextEncoder().encode(text))
  const unsubscribe = home.subscribe(() => {})
  onTestFinished(unsubscribe)
  await pass()
  write("id: first\n\n")
  await pass()
  return {
    server,
    client,
    home,
    write,
    unsubscribe,
    shows: (...all) => assert.deepStrictEqual(home.getSnapshot().posts.map(({ id }) => Number(id)), all),
    emit: (event, data) => {
      write(`id: last\nevent: ${event}\ndata: ${JSON.stringify(data)}\n\n`)
      return pass()
    }
  }
}

it("sorts by id, takes a post once, leaves older ones to their page, and ignores unknown events", async () => {
  const { emit, home, shows, write } = await setUp([99, 90, 80])
  for (const id of [100, 95, 100, 70]) await emit("update", postOf(id))
  shows(100, 99, 95, 90)
  const before = home.getSnapshot()
  write("event: of.a.later.version\ndata: no JSON\n\n")
  await emit("status.update", postOf(70))
  assert.strictEqual(home.getSnapshot(), before)
})

it("edits and deletes inside reposts, and keeps the newer of two versions", async () => {
  const { emit, home, shows } = await setUp([9])
  await emit("update", postOf(10, { reblog: postOf(3) }))
  for (const edited_at of ["2026-02", "2026-01"]) await emit("status.update", postOf(3, { edited_at }))
  assert.strictEqual(home.getSnapshot().posts[0].reblog.edited_at, "2026-02")
  await emit("delete", 3)
  shows(9)
})

it("applies what happened while a page was on its way, and keeps a deleted post out of a stale page", async () => {
  const { emit, home, server, shows } = await setUp([9, 8, 7, 6, 5])
  await emit("delete", 7)
  const { promise, resolve } = Promise.withResolvers()
  server.hold = promise
  void home.loadMore()
  await emit("status.update", postOf(6, { edited_at: "2026" }))
  assert.isTrue(home.getSnapshot().isLoadingMore)
  resolve()
  await pass()
  shows(9, 8, 6, 5)
  assert.strictEqual(home.getSnapshot().posts[2].edited_at, "2026")
})

it("finds posts that were still being delivered when the stream began, or that a partial page lacked", async () => {
  const { emit, server, shows, write } = await setUp([9, 4])
  await emit("update", postOf(10))
  server.ids = [9, 8, 4]
  await pass(6_000)
  shows(10, 9, 8, 4)
  Object.assign(server, { ids: [9, 8, 7, 4], headers: { "x-rookery-partial": "true" } })
  await pass(30_000)
  shows(10, 9, 8, 7, 4)
  write(":thump\n")
  server.ids = [9, 8, 7, 6, 4]
  await pass(31_000)
  shows(10, 9, 8, 7, 6, 4)
  assert.lengthOf(server.cursors, 1, "the stream stays open meanwhile")
})

it("drops within a minute what has left the timeline without an event, but trusts no partial page", async () => {
  const { emit, home, server, shows } = await setUp([9, 8, 7, 6], { pageSize: 3 })
  await pass(200_000)
  const [kept] = home.getSnapshot().posts
  Object.assign(server, { ids: [9, 6], headers: { "x-rookery-partial": "true" } })
  await pass(60_000)
  shows(9, 8, 7)
  server.headers = {}
  await emit("update", postOf(10))
  await pass(60_000)
  shows(9, 6)
  assert.strictEqual(home.getSnapshot().posts[0], kept)
})

it("holds no more than its limit, and pages without a gap when there is room again", async () => {
  const { emit, home, server, shows } = await setUp([9, 8, 7], { postsMax: 3 })
  for (const id of [10, 11]) await emit("update", postOf(id))
  shows(11, 10, 9)
  assert.isFalse(home.getSnapshot().hasMore)
  server.ids = [10, 9, 8, 7]
  await emit("delete", 11)
  await home.loadMore()
  shows(10, 9, 8)
})

it("resumes a silent stream by the cursor of its last whole event, and closes the stream at the end", async () => {
  const { emit, server, shows, unsubscribe, write } = await setUp([9])
  server.ids = [10, 9]
  await emit("update", postOf(10))
  write('id: cut\nevent: update\ndata: {"id":')
  await pass(78_000)
  assert.deepStrictEqual([server.cursors, server.open], [[null, "last"], 1])
  shows(10, 9)
  unsubscribe()
  await pass()
  assert.deepStrictEqual([server.open, vi.getTimerCount()], [0, 0])
})

it.each([[503, 4], [403, 2]])("gives up after %i, until it is reloaded", async (status, connections) => {
  const { home, server, shows } = await setUp([9], { reconnectsMax: 3 })
  server.refusal = () => status
  server.stream.close()
  await pass(60_000)
  assert.lengthOf(server.cursors, connections)
  assert.deepNestedInclude(home.getSnapshot(), { "state": "failed", "error.status": status })
  Object.assign(server, { ids: [10], refusal: undefined })
  home.reload()
  await pass()
  assert.deepInclude(home.getSnapshot(), { state: "live", error: undefined })
  shows(10)
})

it("stays live when the server ends a stream, as for an expired token, and shows no error for a lost cursor", async () => {
  const { home, server } = await setUp([9])
  const seen = []
  onTestFinished(home.subscribe(({ error, state }) => void seen.push([state, error])))
  for (const refusal of [undefined, (cursor) => cursor && 410]) {
    assert.isEmpty(seen)
    await pass(20_000)
    server.refusal = refusal
    server.stream.close()
    await pass(10_000)
  }
  assert.deepStrictEqual(server.cursors, [null, "first", "first", null])
  assert.deepStrictEqual(seen, [["reconnecting", undefined], ["live", undefined]])
})

it("has the counts within a minute, but keeps its posts while the server lacks the reader's likes", async () => {
  const { home, server } = await setUp([9, 8])
  await pass(40_000)
  for (const [count, headers, shown] of [[1, {}, 1], [2, { "x-rookery-degraded": "database" }, 1], [3, {}, 3]]) {
    Object.assign(server, { fields: { favourites_count: count }, headers })
    await pass(46_000)
    assert.strictEqual(home.getSnapshot().posts[1].favourites_count, shown)
  }
})

it("reads again after any write but a like, also after one without a response", async () => {
  const { client, server, shows } = await setUp([9, 8])
  const writes = async (path, onWrite, ids, ...shown) => {
    Object.assign(server, { ids, onWrite })
    await Promise.allSettled([client.post(path)])
    await pass()
    shows(...shown)
  }
  await writes("/api/v1/statuses/9/favourite", () => Response.json(postOf(9)), [7, 6], 9, 8)
  await writes("/api/x/invalid", () => Response.json({}, { status: 422 }), [7, 6], 9, 8)
  await writes("/api/x/of/a/later/version", () => Response.json({}), [7, 6], 7, 6)
  await writes("/api/x/lost", () => Promise.reject(new Error("lost")), [5, 4], 5, 4)
  assert.lengthOf(server.cursors, 1)
})

it("shows the reader's new post in its feed, although the event is lost", async () => {
  const { client, server } = await setUp([9, 8])
  const feed = client.liveFeed("soup", { pageSize: 2 })
  onTestFinished(feed.subscribe(() => {}))
  await pass(3_000)
  const post = postOf(10, { account: { id: "1" }, feeds: ["soup"] })
  Object.assign(server, { ids: [10, 9, 8], onWrite: () => Response.json(post) })
  await client.publish({ status: "new" })
  await pass()
  assert.deepStrictEqual(feed.getSnapshot().posts.map(({ id }) => id), ["10", "9", "8"])
})

it("keeps a like that has overtaken a read", async () => {
  const { client, home, server } = await setUp([9, 8])
  const { promise, resolve } = Promise.withResolvers()
  Object.assign(server, { hold: promise, onWrite: () => Response.json(postOf(9, { favourited: true })) })
  home.reload()
  await pass()
  await client.post("/api/v1/statuses/{id}/favourite", { path: { id: "9" } })
  assert.isTrue(home.getSnapshot().posts[0].favourited)
  resolve()
  await pass()
  assert.isTrue(home.getSnapshot().posts[0].favourited)
})

it("shares one connection and one rate limit among many lists, and reads each of them in a flood", async () => {
  const { client, server, write } = await setUp([9, 8])
  const lists = Array.from({ length: 20 }, () => client.liveHome({ pageSize: 2 }))
  for (const list of lists) onTestFinished(list.subscribe(() => {}))
  for (let second = 0; second < 300; second++) {
    if (second === 200) server.fields = { favourites_count: 1 }
    write("event: of.a.later.version\ndata: {}\n\n")
    await pass(1_000)
  }
  assert.lengthOf(server.cursors, 1)
  assert.isAtMost(server.reads, 240)
  for (const list of lists) assert.strictEqual(list.getSnapshot().posts[0].favourites_count, 1)
})

it("refreshes a quiet list beside a busy one", async () => {
  const { client, home, server, write } = await setUp([9, 8])
  onTestFinished(client.liveFeed("soup", { pageSize: 2 }).subscribe(() => {}))
  await pass(1_000)
  // An edit of an unknown post makes only the feed stale.
  const event = { stream: ["feed", "soup"], event: "status.update", payload: JSON.stringify(postOf(20)) }
  for (let second = 0; second < 300; second++) {
    if (second === 240) server.fields = { favourites_count: 1 }
    write(`event: watched\ndata: ${JSON.stringify(event)}\n\n`)
    await pass(1_000)
  }
  assert.strictEqual(home.getSnapshot().posts[0].favourites_count, 1)
})

it("shows a like on a repost and its original, but not in custom fields that look like a post", async () => {
  const { client, emit, home, server } = await setUp([9])
  await emit("update", postOf(10, { reblog: postOf(3), custom: postOf(3) }))
  server.onWrite = () => Response.json(postOf(3, { favourited: true }))
  await client.post("/api/v1/statuses/{id}/favourite", { path: { id: "3" } })
  const { custom, favourited, reblog } = home.getSnapshot().posts[0]
  assert.deepStrictEqual([favourited, reblog.favourited, custom], [true, true, postOf(3)])
})
