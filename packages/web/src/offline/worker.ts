/// <reference lib="webworker" />
/**
 * The service worker. It keeps the app's files, and the last answers of the API. Without a network, the app then
 * starts, and shows what was loaded. It answers from the network whenever it can.
 */
import { handlePush } from "../push/PushEvents.ts"

const worker = globalThis as unknown as ServiceWorkerGlobalScope

/** `files` has names with hashes, which never change. The others are copies for times without a network. */
const caches = { files: "files", pages: "pages", answers: "answers", pictures: "pictures" } as const

/** Maximum entries of each cache. The oldest are removed first. */
const entriesMax: Readonly<Record<string, number>> = {
  [caches.files]: 200,
  [caches.pages]: 1,
  [caches.answers]: 400,
  [caches.pictures]: 400
}

const openCache = (name: string): Promise<Cache> => worker.caches.open(name)

const store = async (name: string, key: string, answer: Response): Promise<void> => {
  const cache = await openCache(name)
  await cache.put(key, answer)
  const keys = await cache.keys()
  await Promise.all(keys.slice(0, Math.max(0, keys.length - entriesMax[name]!)).map((old) => cache.delete(old)))
}

/** Returns the stored answer, or loads and stores it. For files that never change. */
const storedFirst = async (name: string, event: FetchEvent): Promise<Response> => {
  const { request } = event
  const known = await (await openCache(name)).match(request.url)
  if (known !== undefined) return known
  const answer = await fetch(request)
  if (answer.ok) event.waitUntil(store(name, request.url, answer.clone()))
  return answer
}

const digits = (bytes: ArrayBuffer): string =>
  [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, "0")).join("")

/** Each account has its own copies. The key contains a hash of the token, not the token. */
const keyOf = async (request: Request): Promise<string> => {
  const token = new TextEncoder().encode(request.headers.get("authorization") ?? "")
  const url = new URL(request.url)
  url.searchParams.set("account", digits(await crypto.subtle.digest("SHA-256", token)).slice(0, 16))
  return url.href
}

/**
 * These statuses say that the reader may no longer see something, or that it is gone. Its copy must not come back
 * offline.
 */
const refusals: ReadonlySet<number> = new Set([401, 403, 404, 410])

const isBusy = (answer: Response | undefined): boolean => answer?.status === 503 && answer.headers.has("retry-after")

/** Only for the API: a browser may add this header to pages and styles by itself, and the app must still start. */
const forbidsCopy = (name: string, { headers }: Request): boolean =>
  name === caches.answers && headers.get("cache-control") === "no-cache"

/** A copy of these also stands in while the server is busy. The app then catches up with home, and says if it cannot. */
const startPaths: ReadonlySet<string> = new Set(["/", "/theme.css", "/api/v1/timelines/home"])

/** Returns the answer from the network. Without one, returns the stored copy, unless the request forbids that. */
const networkFirst = async (name: string, event: FetchEvent, key: string): Promise<Response> => {
  const copy = async () => forbidsCopy(name, event.request) ? undefined : (await openCache(name)).match(key)
  try {
    const answer = await fetch(event.request)
    // The reader does not wait for the copy, and a full disk fails no request. Caches refuse a 206.
    if (answer.status === 200) event.waitUntil(store(name, key, answer.clone()))
    else if (refusals.has(answer.status)) event.waitUntil(openCache(name).then((cache) => cache.delete(key)))
    return isBusy(answer) && startPaths.has(new URL(event.request.url).pathname) ? await copy() ?? answer : answer
  } catch (error) {
    const known = await copy()
    if (known !== undefined) return known
    throw error
  }
}

/** The app's start page works for every path, since the app itself chooses what to show. */
const startPage = "/"

/** Paths that only the server can answer. The app would say that they do not exist. */
const serverPaths =
  /^\/(?:api|archive|confirm-email|forgot-password|invite|log-in|media|oauth|reported-media|reset-password|sign-up)(?:\/|$)/
const isOfApp = ({ pathname }: URL): boolean => !serverPaths.test(pathname) && !pathname.endsWith(".rss")

/** Starts the app from its stored copy if there is no network, or if an overloaded server refuses the page. */
const pageOrStart = async (request: Request): Promise<Response> => {
  const answer = await fetch(request).catch(() => undefined)
  const isRefused = isBusy(answer) && isOfApp(new URL(request.url))
  if (answer !== undefined && !isRefused) return answer
  return await (await openCache(caches.pages)).match(startPage) ?? answer ?? Response.error()
}

const answerTo = (event: FetchEvent): Promise<Response> | undefined => {
  const { request } = event
  const url = new URL(request.url)
  if (request.method !== "GET") return undefined
  if (request.mode === "navigate") {
    return url.pathname === startPage ? networkFirst(caches.pages, event, startPage) : pageOrStart(request)
  }
  if (url.origin === location.origin && url.pathname.startsWith("/assets/")) return storedFirst(caches.files, event)
  if (url.origin === location.origin && url.pathname.startsWith("/api/")) {
    return keyOf(request).then((key) => networkFirst(caches.answers, event, key))
  }
  if (url.pathname === "/theme.css") return networkFirst(caches.files, event, url.href)
  return request.destination === "image" && /^\/(?:emoji|logo|media)\//.test(url.pathname)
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

worker.addEventListener("fetch", (event) => {
  const answer = answerTo(event)
  if (answer !== undefined) event.respondWith(answer)
})

handlePush(worker, isOfApp)
