/** Serves the web app from its sources with Vite, for `npm run dev`. All other requests go on to a front. */
import react from "@vitejs/plugin-react"
import { readdirSync } from "node:fs"
import type { IncomingMessage } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { createServer, type Plugin, type ViteDevServer } from "vite"
import type { Json } from "./api/Api.ts"
import type { Assets, ReadPublic, RenderPage, WebPage } from "./server/Renderer.ts"

const root = join(import.meta.dirname, "..")

/** Vite's own addresses start with this. It is no path of the front or of the app. */
const base = "/_vite/"

const assets: Assets = { boot: "/src/boot.ts", script: "/src/browser.ts", styles: [], preloads: [], fonts: [] }

const readerOf = (front: string): ReadPublic => async (address) => {
  const response = await fetch(front + address)
  return { status: response.status, body: await response.text(), link: response.headers.get("link") ?? undefined }
}

const renderPage = async (vite: ViteDevServer, url: URL, front: string): Promise<WebPage | undefined> => {
  const read = readerOf(front)
  const { description, title } = JSON.parse((await read("/api/v2/instance")).body) as Json<"GET", "/api/v2/instance">
  const { makeRenderer } = await vite.ssrLoadModule("/src/server.tsx")
  const render = (makeRenderer as (assets: Assets) => RenderPage)(assets)
  const server = { title, description, publicUrl: url.origin }
  const page = await render(url.pathname, url.search.slice(1), server, read)
  if (page?.type.startsWith("text/html") !== true) return page
  // Only a build makes a script of `boot.ts` that needs no imports.
  const body = page.body.replace(`<script src="${assets.boot}"`, `<script type="module" src="${assets.boot}"`)
  return { ...page, body: await vite.transformIndexHtml("/", body) }
}

const mayBePage = ({ method, url = "" }: IncomingMessage): boolean =>
  method === "GET" && !url.startsWith(base) && !url.startsWith("/api/")

/**
 * Answers what a front answers from a build. The front gets the pages that the app does not know, such as the log-in.
 */
const pagesPlugin = (front: string): Plugin => ({
  name: "pages",
  configureServer: (vite) => {
    const files = new Set(readdirSync(join(root, "public")))
    vite.middlewares.use((request, response, next) => {
      if (!mayBePage(request)) return next()
      const url = new URL(request.url!, `http://${request.headers.host}`)
      if (files.has(url.pathname.slice(1))) {
        request.url = base + url.pathname.slice(1)
        return next()
      }
      renderPage(vite, url, front).then((page) => {
        if (page === undefined || page.status === 404) return next()
        const { body, location, status, type } = page
        response.writeHead(status, { "content-type": type, ...(location !== undefined && { location }) }).end(body)
      }, next)
    })
  }
})

export interface DevServer {
  readonly url: string
  readonly close: () => Promise<void>
}

/** Listens on `port` of loopback. `front` is the address of a front, which need not run yet. */
export const start = async (port: number, front: string): Promise<DevServer> => {
  const vite = await createServer({
    root,
    base,
    appType: "custom",
    logLevel: "warn",
    plugins: [react(), pagesPlugin(front)],
    // Otherwise Vite finds the libraries of each page only when it is opened, and then reloads it.
    optimizeDeps: { entries: ["src/browser.ts"] },
    server: { host: "127.0.0.1", port, strictPort: true, proxy: { [`^(?!${base})`]: { target: front, ws: true } } }
  })
  await vite.listen()
  return { url: `http://localhost:${(vite.httpServer!.address() as AddressInfo).port}`, close: () => vite.close() }
}
