/// <reference lib="webworker" />
/**
 * The service worker. It keeps the app's files, and the last answers of the API. If the network is gone or hangs, the
 * app then starts, and shows what was loaded. It answers from the network whenever it can.
 */
import { handlePush } from "../push/PushEvents.ts"
import { copyHeader, healthPath, outageChannel } from "./Health.ts"
import { isOfApp } from "./ServerPaths.ts"
import { makeStalls } from "./Stalls.ts"
import { caches, copyOf, keyOf, store, updateCopy } from "./WorkerCaches.ts"

const worker = globalThis as unknown as ServiceWorkerGlobalScope

const stalls = makeStalls()
const outages = new BroadcastChannel(outageChannel)
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target.
const reportOutage = (): void => outages.postMessage(null)

/** Returns the stored answer, or loads and stores it. For files that never change. */
const storedFirst = async (name: string, event: FetchEvent, request = event.request): Promise<Response> => {
  const known = await copyOf(name, request.url)
  if (known !== undefined) return known
  const answer = await stalls.withRetries(request)
  if (answer.ok) event.waitUntil(store(name, request.url, answer.clone()))
  return answer
}

const isBusy = (answer: Response | undefined): boolean => answer?.status === 503 && answer.headers.has("retry-after")

/** A proxy's own error says that it cannot reach the server. The server's errors are JSON, or name a time to wait. */
const isFromProxy = (answer: Response): boolean =>
  answer.status >= 502 && !isBusy(answer) && answer.headers.get("content-type")?.includes("json") !== true

const hasReached = (answer: Response | undefined): answer is Response => answer !== undefined && !isFromProxy(answer)

/** For so long after a navigation the app is starting, and waits at most `startWaitMillis` for what has a copy. */
const startMillis = 5_000
const startWaitMillis = 2_000
/** The stored page starts the same app, which can load while the network gets the rest of its time. */
const pageWaitMillis = 1_000
/** The start reads in several steps. After one was too late, the others get only this time. */
const nextWaitMillis = 100

let start = { until: 0, waitMillis: startWaitMillis }

/** Returns undefined if the network fails, stalls, or delays the start. */
const loadInTime = (event: FetchEvent, onAnswer?: (answer: Response) => Response): Promise<Response | undefined> =>
  new Promise((resolve) => {
    const isPage = event.request.mode === "navigate"
    const giveUp = (): void => {
      if (!isPage) start.waitMillis = nextWaitMillis
      resolve(undefined)
    }
    const timer = Date.now() < start.until ? setTimeout(giveUp, isPage ? pageWaitMillis : start.waitMillis) : undefined
    const loading = stalls.unlessStalled(event.request).then((answer) => answer && onAnswer ? onAnswer(answer) : answer)
    event.waitUntil(loading.then(resolve, () => resolve(undefined)).finally(() => clearTimeout(timer)))
  })

const homePath = "/api/v1/timelines/home"

/** Home waits for these, but can open without its marker, further pages and the parents of replies. */
const openingPaths: ReadonlySet<string> = new Set([homePath, "/api/v1/markers", "/api/v1/statuses"])

const withoutCopy = async (request: Request, path: string): Promise<Response> => {
  const answer = openingPaths.has(path)
    ? await stalls.unlessStalled(request)
    : await stalls.withRetries(request, reportOutage)
  if (!hasReached(answer)) reportOutage()
  return answer ?? Response.error()
}

const markCopy = (copy: Response, refusal: Response): Response => {
  const marked = new Response(copy.body, copy)
  marked.headers.set(copyHeader, refusal.headers.get("retry-after")!)
  return marked
}

/** Returns the server's response. Without one, returns the stored copy, unless the request forbids that. */
const answerOrCopy = async (event: FetchEvent, path: string): Promise<Response> => {
  const { request } = event
  const key = await keyOf(request)
  const update = updateCopy(caches.answers, event, key)
  const copy = request.headers.get("cache-control") === "no-cache" ? undefined : await copyOf(caches.answers, key)
  if (copy === undefined) return update(await withoutCopy(request, path))
  const answer = await loadInTime(event, update)
  // The app catches up with home, and says if a busy server does not let it.
  if (hasReached(answer)) return isBusy(answer) && path === homePath ? markCopy(copy, answer) : answer
  reportOutage()
  return copy
}

/** A style sheet that hangs blocks the page. Without a copy, the app has the default look. */
const theme = async (event: FetchEvent): Promise<Response> => {
  const { url } = event.request
  const answer = await loadInTime(event, updateCopy(caches.files, event, url))
  return hasReached(answer) && !isBusy(answer) ? answer : await copyOf(caches.files, url) ?? Response.error()
}

/** The app's start page works for every path, since the app itself chooses what to show. */
const startPage = "/"

/** Without this, a network that is always too slow would keep an old release. The page is useless without its files. */
const refreshStartPage = async (event: FetchEvent): Promise<void> => {
  const answer = await stalls.withRetries(new Request(startPage))
  if (!answer.ok) return
  const [head] = (await answer.clone().text()).split("</head>", 1)
  const paths = new Set(head!.match(/\/assets\/[\w.-]{1,200}/g))
  const files = await Promise.all([...paths].map((path) => storedFirst(caches.files, event, new Request(path))))
  if (files.every(({ ok }) => ok)) await store(caches.pages, startPage, answer)
}

/** Starts the app from its stored copy if the page does not come in time, or if an overloaded server refuses it. */
const page = async (event: FetchEvent, url: URL): Promise<Response> => {
  const update = url.pathname === startPage ? updateCopy(caches.pages, event, startPage) : undefined
  const copy = await copyOf(caches.pages, startPage)
  if (copy === undefined || !isOfApp(url)) return fetch(event.request).then(update, () => copy ?? Response.error())
  start = { until: Date.now() + startMillis, waitMillis: startWaitMillis }
  const answer = await loadInTime(event)
  // After a failure, the next start tries again.
  if (answer === undefined) event.waitUntil(refreshStartPage(event).catch(() => {}))
  return hasReached(answer) && !isBusy(answer) ? update?.(answer) ?? answer : copy
}

const answerTo = (event: FetchEvent): Promise<Response> | undefined => {
  const { request } = event
  const url = new URL(request.url)
  // The worker's Content-Security-Policy forbids other origins, such as that of `MEDIA_URL`.
  if (url.origin !== location.origin) return undefined
  // The app must not find the network back before the worker does.
  if (request.method === "HEAD" && url.pathname === healthPath && stalls.isStalled()) {
    return stalls.check().then((status) => status === undefined ? Response.error() : new Response(null, { status }))
  }
  if (request.method !== "GET") return undefined
  if (request.mode === "navigate") return page(event, url)
  if (url.pathname.startsWith("/assets/")) return storedFirst(caches.files, event)
  if (url.pathname.startsWith("/api/")) return answerOrCopy(event, url.pathname)
  if (url.pathname === "/theme.css") return theme(event)
  return request.destination === "image" && /^\/(?:avatars|emoji|headers|logo|media)\//.test(url.pathname)
    ? storedFirst(caches.pictures, event)
    : undefined
}

worker.addEventListener("install", (event) => {
  // The first visit loaded everything before this worker existed.
  event.waitUntil(
    fetch(startPage).then((answer) => answer.ok ? store(caches.pages, startPage, answer) : undefined).then(() =>
      worker.skipWaiting()
    )
  )
})

worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim()))

worker.addEventListener("message", (event) => {
  if (event.data === "claim") event.waitUntil(worker.clients.claim())
})

worker.addEventListener("fetch", (event) => {
  const answer = answerTo(event)
  if (answer !== undefined) event.respondWith(answer)
})

handlePush(worker, isOfApp)
