/// <reference lib="webworker" />
/** The caches of the service worker. */

/** `files` has names with hashes, which never change. The others are copies for times without a network. */
export const caches = { files: "files", pages: "pages", answers: "answers", pictures: "pictures" } as const

/** Maximum entries of each cache. The oldest are removed first. */
const entriesMax: Readonly<Record<string, number>> = {
  [caches.files]: 200,
  [caches.pages]: 1,
  [caches.answers]: 400,
  [caches.pictures]: 400
}

const openCache = (name: string): Promise<Cache> => globalThis.caches.open(name)

export const store = async (name: string, key: string, answer: Response): Promise<void> => {
  const cache = await openCache(name)
  await cache.put(key, answer)
  const keys = await cache.keys()
  await Promise.all(keys.slice(0, Math.max(0, keys.length - entriesMax[name]!)).map((old) => cache.delete(old)))
}

const digits = (bytes: ArrayBuffer): string =>
  [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, "0")).join("")

/** Each account has its own copies. The key contains a hash of the token, not the token. */
export const keyOf = async (request: Request): Promise<string> => {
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

export const copyOf = async (name: string, key: string): Promise<Response | undefined> =>
  (await openCache(name)).match(key)

/** Returns a function that stores a response, or deletes the copy after a refusal. */
export const updateCopy = (name: string, event: FetchEvent, key: string) => (answer: Response): Response => {
  // The reader does not wait for the copy, and a full disk fails no request. Caches refuse a 206.
  if (answer.status === 200) event.waitUntil(store(name, key, answer.clone()))
  else if (refusals.has(answer.status)) event.waitUntil(openCache(name).then((cache) => cache.delete(key)))
  return answer
}
