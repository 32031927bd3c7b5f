/** Serves the pages and files of the web app. */
import { Effect } from "effect"
import * as ClientQueues from "../../admission/ClientQueues.ts"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { networkOf } from "../../http/ClientAddress.ts"
import * as Compression from "../../http/Compression.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import { ApiError, notFound } from "../../http/Errors.ts"
import { core, entrance, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as SecurityHeaders from "../../http/SecurityHeaders.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as Theme from "../community/Theme.ts"
import type { Instance } from "../instance/Instance.ts"
import { wantsPage } from "./Html.ts"
import * as SharedPages from "./SharedPages.ts"
import type { PublicAnswer, ReadPublic, WebApp, WebFile, WebPage } from "./WebApp.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly instance?: Pick<Instance, "awaitsOwner"> | undefined
}

const year = 31_536_000

/** Browsers ask again each time for files whose names stay the same, and mostly get a 304. */
const cacheOf = ({ isHashed }: WebFile): string =>
  isHashed ? `public, max-age=${year}, immutable` : "public, max-age=0, must-revalidate"

const fileAnswer = (file: WebFile, policy: ReadonlyArray<string>): Answer => ({
  status: 200,
  type: file.type,
  body: file.body,
  cache: cacheOf(file),
  headers: [
    ...policy,
    "vary",
    "Accept-Encoding",
    ...(file.encoding === undefined ? [] : ["content-encoding", file.encoding])
  ]
})

const manifestPath = "/manifest.webmanifest"

/** Gives the installed app the server's name and logo. */
const manifestOf = (file: WebFile, settings: FrontSettings): WebFile => {
  const { description, title } = settings
  const icons = Theme.iconsOf(settings)
  const manifest = {
    ...JSON.parse(new TextDecoder().decode(file.body)),
    name: title,
    short_name: title,
    description,
    ...icons.length > 0 && { icons }
  }
  return { ...file, body: new TextEncoder().encode(JSON.stringify(manifest)) }
}

const originOf = (url: string): string => new URL(url).origin

/**
 * Returns the headers of all pages of the app. They load scripts, styles and fonts only from this server, and media
 * also from where the API says that they are. React sets styles from scripts, which `style-src` does not restrict.
 */
const policyOf = ({ mediaUrl, pictureUrls = [], publicUrl }: FrontSettings): ReadonlyArray<string> => {
  const pictures = [...new Set([publicUrl, mediaUrl ?? publicUrl, ...pictureUrls].map(originOf))].join(" ")
  const rules = [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "font-src 'self'",
    `img-src 'self' ${pictures} blob: data:`,
    `media-src 'self' ${pictures} blob:`,
    "connect-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "form-action 'self'",
    "base-uri 'none'",
    "frame-ancestors 'none'"
  ]
  return [SecurityHeaders.policyName, rules.join("; "), "x-frame-options", "DENY", "referrer-policy", "same-origin"]
}

const missing = new ApiError({ status: 404, error: notFound("Not found").error, headers: ["vary", "Accept"] })

/** The path of a page has at most three segments, as in `/@ada/123/edits`. The `uri` of a post leads to its page. */
const patterns = ["/:a", "/:a/:b", "/:a/:b/:c", "/users/:name/statuses/:id"]

/** An overloaded front refuses these pages last. `/` starts the app, and `/signed-in` completes a log-in. */
const corePaths = ["/", "/signed-in"]

/**
 * A page leaves out longer answers of the API, and the app loads them in the browser.
 */
const readLengthMax = 1024 * 1024
const tooLarge: PublicAnswer = {
  status: 503,
  body: JSON.stringify({ error: "This is too large for a page" }),
  link: undefined
}

/** One thread renders all pages. It takes several at a time, since they also wait for the API. */
const renderBounds: FairQueue.Bounds = { atOnce: 16, waitingMax: 512, waitingPerKey: 128 }

/** Returns a function that renders a page when it is the client's turn. */
const makeRender = (web: WebApp, settings: FrontSettings, reader: (request: Request) => ReadPublic) => {
  const thread = FairQueue.make(renderBounds)
  const pages = SharedPages.make<WebPage | undefined>()
  // Rendering is slow, so a client pauses after every page: 2 ms for each kB that the page read from the API, and a
  // tenth of that if it was rendered already.
  const clients = ClientQueues.make(({ bytesRead, isShared }: SharedPages.Rendered<WebPage | undefined>) =>
    ClientQueues.largeBytes + (isShared ? 0.2 : 2) * bytesRead
  )
  return (request: Request, awaitsOwner: boolean) => {
    const { path, rawQuery } = request
    const network = networkOf(request.address())
    const render = Effect.promise(() => {
      const { description, publicUrl, registrationsOpen, title } = settings
      const theme = Theme.linksOf(settings)
      const server = { description, publicUrl, registrationsOpen, title, theme, ...awaitsOwner && { awaitsOwner } }
      return pages(
        JSON.stringify([path, rawQuery, server]),
        reader(request),
        (read) =>
          web.page(path, rawQuery, server, async (address) => {
            const answer = await read(address)
            return answer.body.length <= readLengthMax ? answer : tooLarge
          })
      )
    })
    const inTurn = thread(network, render, request.isGone)
    return request.isExempt === true
      ? inTurn
      : clients(`${corePaths.includes(request.path) ? "core" : "normal"} ${network}`, inTurn)
  }
}

/** `reader` makes the app's access to the public API, for one request. */
export const routes = (
  { instance, settings }: Needs,
  web: WebApp,
  reader: (request: Request) => ReadPublic
): ReadonlyArray<Route> => {
  const policy = policyOf(settings)
  const render = makeRender(web, settings, reader)
  const pageAt = (request: Request) =>
    Effect.gen(function*() {
      const awaitsOwner = request.path === "/" && instance !== undefined && (yield* instance.awaitsOwner)
      const { page } = yield* render(request, awaitsOwner)
      // Clients of the API expect errors as JSON, also for unknown paths.
      if (page === undefined || (page.status === 404 && !wantsPage(request))) return yield* Effect.fail(missing)
      const { body, location, status, type } = page
      const headers = [...policy, ...(location === undefined ? [] : ["location", location])]
      return EdgeCaching.cacheable(
        request,
        settings.limits,
        yield* Compression.gzipped(request, { status, type, body, headers }, page)
      )
    })
  const fileAt = (request: Request) =>
    Effect.suspend(() => {
      const isManifest = request.path === manifestPath
      const file = web.file(request.path, isManifest ? "" : Compression.accepted(request, ["br", "gzip"]).join())
      if (file === undefined) return Effect.fail(missing)
      return Effect.succeed(fileAnswer(isManifest ? manifestOf(file, settings) : file, policy))
    })
  const pageRoute = (pattern: string) => route("GET", pattern, open, pageAt)
  const pages = [
    ...corePaths.map((path) => core(path === "/" ? pageRoute(path) : entrance(pageRoute(path)))),
    ...patterns.map(pageRoute)
  ]
  return [...pages, ...web.files.map((path) => core(withRateClass("file", route("GET", path, open, fileAt))))]
}
