/**
 * Preloaded into a server, so that hours pass in seconds: each request sets the clock of the front's caches by a
 * header. Jobs, runners and the age of the change log's last read keep the real time. It works for releases too.
 */
import { subscribe } from "node:diagnostics_channel"
import type { IncomingMessage } from "node:http"
import { registerHooks } from "node:module"

const clock = { millis: 0, offset: 0 }
Object.assign(globalThis, { cacheClock: clock })

subscribe("http.server.request.start", (message) => {
  const millis = (message as { request: IncomingMessage }).request.headers["x-cache-clock"]
  if (millis === undefined) return
  clock.millis = Number(millis)
  clock.offset = Math.max(clock.offset, clock.millis - performance.now())
})

const modules = ["LoadingCache", "SharedCache", "RenderedAccounts", "Tokens", "TokenCache", "SharedReads"]

registerHooks({
  load: (url, context, next) => {
    const loaded = next(url, context)
    const name = url.includes("/packages/front/src/") && modules.find((one) => url.endsWith(`/${one}.ts`))
    if (!name) return loaded
    const source = Buffer.from(loaded.source as Uint8Array).toString()
      .replaceAll("performance.now()", "(performance.now() + cacheClock.offset)")
      .replaceAll(".renewedAt", ".renewedAt + cacheClock.offset")
    return { ...loaded, source: name === "TokenCache" ? source.replaceAll("Date.now()", "cacheClock.millis") : source }
  }
})
