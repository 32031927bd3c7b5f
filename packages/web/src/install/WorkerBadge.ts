/// <reference lib="webworker" />
/** While the app is closed, the service worker adds push messages to the last unread count that the app has sent. */

export interface Badge {
  /** The id of the current account. Undefined after logging out. */
  readonly account: string | undefined
  readonly count: number
}

/** The name of the cache, of its only entry, and of the lock. A worker loses its variables between messages. */
const name = "badge"

export const saveBadge = async (worker: ServiceWorkerGlobalScope, badge: Badge): Promise<void> =>
  (await worker.caches.open(name)).put(name, new Response(JSON.stringify(badge)))

export const raiseBadge = async (worker: ServiceWorkerGlobalScope, account: string): Promise<void> => {
  if (!("setAppBadge" in worker.navigator)) return
  await worker.navigator.locks.request(name, async () => {
    const saved = await (await worker.caches.open(name)).match(name)
    const badge = await saved?.json() as Badge | undefined
    if (badge?.account !== account) return
    const count = badge.count + 1
    await saveBadge(worker, { account, count })
    await worker.navigator.setAppBadge(count)
  })
}
