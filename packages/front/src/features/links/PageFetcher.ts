/** Fetches a page and its picture, stores the picture, and caches the preview for all fronts. */
import type { CardPicture } from "@rookery/domain/links/Card"
import * as Links from "@rookery/domain/links/Links"
import * as Media from "@rookery/domain/media/Media"
import * as Metrics from "@rookery/observe/Metrics"
import type { FetchedPage, LinkStore } from "@rookery/store/links/LinkStore"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Semaphore } from "effect"
import { hostOf } from "../../http/Addresses.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { Head } from "../../outgoing/Exchange.ts"
import * as GuardedClient from "../../outgoing/GuardedClient.ts"
import type { FrontSettings } from "../../Settings.ts"
import { type MediaUpload, newStem } from "../media/MediaUpload.ts"
import * as Picture from "../media/pictures/Picture.ts"
import * as PageTags from "./PageTags.ts"

export interface Needs {
  readonly attachments: AttachmentStore["Service"]
  readonly links: LinkStore["Service"]
  readonly mediaUpload: MediaUpload
  readonly objects: MediaStore["Service"]
  readonly settings: FrontSettings
}

/** `busy`: the host is at its limit, or this front is fetching the page for another post. */
export type PageFetcher = (url: string) => Effect.Effect<FetchedPage | "busy", ApiError | StoreError>

const limits: GuardedClient.Limits = { millisMax: 15_000, redirectsMax: 5, perHostAtOnce: 4, perHostPerMinute: 60 }
const pageBytesMax = 1024 * 1024
const pictureBytesMax = 8 * 1024 * 1024
const pixelsMax = 25_000_000

/** How long results are cached, in milliseconds. */
const [failedMillis, incompleteMillis, completeMillis] = [30_000, 3_600_000, 86_400_000]

const isPage = ({ headers, status }: Head): boolean =>
  status === 200 && /^(?:text\/html|application\/xhtml\+xml)/i.test(headers["content-type"] ?? "")

export const make = ({ attachments, links, mediaUpload, objects, settings }: Needs): PageFetcher => {
  const client = GuardedClient.make(settings.outgoing, limits)
  const ownHost = hostOf(settings.publicUrl)
  const agent = {
    "user-agent": `Rookery/${settings.version} (link preview bot; +${new URL(settings.publicUrl).origin})`
  }
  const encoder = Semaphore.makeUnsafe(1)
  const underWay = new Set<string>()

  const storePicture = Effect.fnUntraced(function*({ description, url }: NonNullable<PageTags.PageTags["picture"]>) {
    const headers = { ...agent, accept: "image/webp, image/jpeg, image/png, image/*;q=0.5" }
    const { body } = yield* client.send({
      url,
      headers,
      bytesMax: pictureBytesMax,
      wantsBody: (head) => head.status === 200
    })
    const { blurhash, bytes, size } = yield* encoder.withPermits(1)(Picture.still(body, pixelsMax))
    const id = yield* mediaUpload.newId
    const key = Media.keyOf(newStem(id), "small", "webp")
    yield* links.reservePicture(id, key)
    yield* objects.put(key, bytes)
    yield* attachments.markStored(id)
    return { key, ...size, blurhash, description } satisfies CardPicture
  })

  /** Returns the result, and how long it holds. */
  const fetchPage = Effect.fnUntraced(function*(link: string) {
    const headers = { ...agent, accept: "text/html, application/xhtml+xml" }
    const page = yield* client.send({ url: link, headers, bytesMax: pageBytesMax, cutsBody: true, wantsBody: isPage })
    if (page.status >= 500 || page.status === 429) return ["failed", failedMillis] as const
    // A stored copy of one of our own posts would outlive its deletion.
    const url = isPage(page) && page.url.host !== ownHost ? Links.normalised(page.url) : undefined
    const type = page.headers["content-type"] ?? ""
    const tags = url && (yield* Effect.promise(() => PageTags.read(page.body, type, page.url, ownHost)))
    if (!url || !tags) return ["none", incompleteMillis] as const
    const { picture: source, ...texts } = tags
    if (source === undefined) return [{ url, ...texts }, completeMillis] as const
    const picture = yield* storePicture(source).pipe(
      Effect.catchTag(
        ["NotAPicture", "RequestFailed"],
        (error) =>
          error._tag === "RequestFailed" && error.reason === "busy"
            ? Effect.fail(error)
            : Effect.as(Effect.logDebug("the picture of a link preview is left out", error), undefined)
      )
    )
    return [
      { url, ...texts, ...picture && { picture } },
      picture === undefined ? incompleteMillis : completeMillis
    ] as const
  })

  const fetchAndCache = Effect.fnUntraced(function*(url: string) {
    const [page, millis] = yield* Effect.catchTag(fetchPage(url), "RequestFailed", (error) => {
      const isPassing = error.reason === "timeout" || error.reason === "unreachable"
      const result = isPassing ? ["failed", failedMillis] as const : ["none", incompleteMillis] as const
      return Effect.as(
        Effect.logDebug("a link has no preview", error),
        error.reason === "busy" ? ["busy", 0] as const : result
      )
    })
    Metrics.linkPreviews.at(typeof page === "string" ? page : "fetched").value++
    if (page !== "busy") yield* links.cache(url, page, millis)
    return page
  })

  const cachedOr = (otherwise: PageFetcher): PageFetcher => (url) =>
    Effect.flatMap(links.cached(url), (page) => page === undefined ? otherwise(url) : Effect.succeed(page))

  return cachedOr((url) => {
    if (underWay.has(url)) return Effect.succeed("busy")
    underWay.add(url)
    // Another fetch may have ended while the cache was read.
    return Effect.ensuring(cachedOr(fetchAndCache)(url), Effect.sync(() => underWay.delete(url)))
  })
}
