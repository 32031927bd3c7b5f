/** The time limits of the service worker and the socket, with a fake clock. `test/web/train` has a real browser. */
import { readFileSync } from "node:fs"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { isOfApp } from "../src/offline/ServerPaths.ts"
import { makeStalls } from "../src/offline/Stalls.ts"
import { resubscribe } from "../src/push/Subscription.ts"
import { listen } from "../src/streaming/Stream.ts"

const pass = (millis) => vi.advanceTimersByTimeAsync(millis)

beforeEach(() => {
  vi.useFakeTimers()
  vi.spyOn(AbortSignal, "timeout").mockImplementation((millis) => {
    const controller = new AbortController()
    setTimeout(() => controller.abort(), millis)
    return controller.signal
  })
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** `millis` has the time that each path takes. Other paths hang. */
const onNetwork = (millis) => {
  const open = new Set()
  vi.stubGlobal("fetch", (path, { signal }) =>
    new Promise((resolve, reject) => {
      open.add(signal)
      if (path in millis) setTimeout(() => resolve(new Response()), millis[path])
      signal.addEventListener("abort", () => reject(signal.reason))
    }).finally(() => open.delete(signal)))
  const stalls = makeStalls()
  const results = []
  const read = (path) => void stalls.unlessStalled(path).then((answer) => results.push(answer?.status ?? "copy"))
  return { open, read, results, stalls }
}

test("a network that hangs costs two seconds once, and waiting requests go on when it is back", async () => {
  const millis = {}
  const { open, read, results, stalls } = onNetwork(millis)
  const waiting = stalls.withRetries("/script")
  read("/")
  await pass(2_000)
  read("/home")
  await pass(0)
  expect(results).toEqual(["copy", "copy"])
  await pass(20_000)
  expect(open.size, "only a health check holds a connection").toBe(1)
  Object.assign(millis, { "/health": 50, "/script": 50 })
  await pass(10_000)
  expect([(await waiting).status, stalls.isStalled()]).toEqual([200, false])
})

test("a slow request is no outage, and a slow network is one only once", async () => {
  const millis = { "/health": 50, "/search": 9_000 }
  const { read, results } = onNetwork(millis)
  for (const health of [50, 3_000, 3_000]) {
    millis["/health"] = health
    read("/search")
    await pass(10_000)
  }
  expect(results).toEqual([200, "copy", 200])
})

test("the stored app stands in for no slow page of the server", () => {
  const names = readFileSync(new URL("../../../test/releases/names.txt", import.meta.url), "utf8").split("\n")
  const paths = names.filter((name) => name.startsWith("route GET ")).map((name) => name.split(" ")[2])
  expect(paths.filter((pathname) => isOfApp({ pathname }) && !pathname.startsWith("/*")))
    .toEqual(["/", "/favicon.ico", "/signed-in", "/theme.css"])
})

test("a socket that has died silently or never opens is replaced within a minute, and a quiet one stays", async () => {
  const sockets = []
  let isAlive = true
  vi.stubGlobal("location", { origin: "http://localhost" })
  vi.stubGlobal(
    "WebSocket",
    class extends EventTarget {
      static OPEN = 1
      readyState = isAlive ? 1 : 0
      number = sockets.push(this)
      send() {
        if (isAlive) {
          setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: '{"event":"pong"}' })), 100)
        }
      }
      close() {
        this.readyState = 2
      }
    }
  )
  const stop = listen("token", async () => {}, () => {})
  const statesAfter = (millis) => pass(millis).then(() => sockets.map(({ readyState }) => readyState))
  expect(await statesAfter(302_000)).toEqual([1])
  isAlive = false
  expect(await statesAfter(50_000)).toEqual([2, 0])
  expect(await statesAfter(50_000)).toEqual([2, 2, 0])
  stop()
  expect(await statesAfter(300_000)).toEqual([2, 2, 2])
})

test.each([true, false])("after a renewal, a lost push endpoint is replaced if push was on: %s", async (wasOn) => {
  const data = { alerts: { mention: true }, policy: "followed" }
  const pushManager = {
    getSubscription: async () => null,
    subscribe: async () => ({ toJSON: () => ({ endpoint: "new" }) })
  }
  const sent = []
  vi.stubGlobal("window", { PushManager: {}, Notification: {} })
  vi.stubGlobal("Notification", { permission: "granted" })
  vi.stubGlobal("document", { documentElement: { lang: "en" } })
  vi.stubGlobal("navigator", {
    serviceWorker: { getRegistration: () => {}, register: () => {}, ready: { pushManager } }
  })
  vi.stubGlobal("fetch", async (_, { body }) => {
    if (body !== undefined) sent.push(JSON.parse(body))
    return {
      ok: wasOn,
      status: wasOn ? 200 : 404,
      json: async () => ({ ...data, endpoint: "old", server_key: "AAAA" })
    }
  })
  await resubscribe("token")
  expect(sent).toMatchObject(wasOn ? [{ subscription: { endpoint: "new" }, data }] : [])
})
