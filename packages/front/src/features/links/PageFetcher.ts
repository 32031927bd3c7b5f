/** Fetches a page and its picture, stores the picture, and caches the preview for all fronts. */
import type { CardPicture } from "@rookery/domain/links/Card"
import * as Media from "@rookery/domain/media/Media"
import * as Disk from "@rookery/observe/Disk"
import * as Metrics from "@rookery/observe/Metrics"
import type { FetchedPage, LinkStore } from "@rookery/store/links/LinkStore"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Duration, Effect, Semaphore } from "effect"
import { hostOf } from "../../http/Addresses.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as GuardedClient from "../../outgoing/GuardedClient.ts"
import type { FrontSettings } from "../../Settings.ts"
import { type MediaUpload, newStem } from "../media/MediaUpload.ts"
import * as Picture from "../media/pictures/Picture.ts"
import * as PageTags from "./PageTags.ts"
import * as PageVisit from "./PageVisit.ts"

export interface Needs {
  readonly attachments: AttachmentStore["Service"]
  readonly links: LinkStore["Service"]
  readonly mediaUpload: MediaUpload
  readonly objects: MediaStore["Service"]
  readonly settings: FrontSettings
}

/** `busy`: the host is at its limit, or this front is fetching the page for another post. */
export type PageFetcher = (url: string) => Effect.Effect<FetchedPage | "busy", ApiError | StoreError>

const pictureBytesMax = 8 * 1024 * 1024
const pixelsMax = 25_000_000
/** With less time left, a request would only be cancelled. */
const attemptMillisMin = 100

/** How long results are cached, in milliseconds. */
const [failedMillis, incompleteMillis, completeMillis] = [30_000, 3_600_000, 86_400_000]

export const make = ({ attachments, links, mediaUpload, objects, settings }: Needs): PageFetcher => {
  const client = GuardedClient.make(settings.outgoing, PageVisit.limits)
  const ownHost = hostOf(settings.publicUrl)
  const agent = {
    "user-agent": `Rookery/${settings.version} (link preview bot; +${new URL(settings.publicUrl).origin})`
  }
  const encoder = Semaphore.makeUnsafe(1)
  const underWay = new Set<string>()

  const download = (url: string) =>
    client.send({
      url,
      headers: { ...agent, accept: "image/webp, image/jpeg, image/png, image/*;q=0.5" },
      bytesMax: pictureBytesMax,
      wantsBody: (head) => head.status === 200
    })

  /** Undefined if none of the pictures can be fetched and decoded. */
  const firstUsable = Effect.fnUntraced(function*(pictures: ReadonlyArray<PageTags.PagePicture>) {
    const orNext = Effect.catch(PageVisit.orWithout("a picture"))
    let millisLeft = PageVisit.limits.millisMax
    for (const { description, url } of pictures.slice(0, PageTags.picturesMax)) {
      const [took, response] = yield* download(url).pipe(PageVisit.within(millisLeft), orNext, Effect.timed)
      const still = response && (yield* orNext(encoder.withPermits(1)(Picture.still(response.body, pixelsMax))))
      if (still !== undefined) return { ...still, description }
      millisLeft -= Duration.toMillis(took)
      if (millisLeft < attemptMillisMin) break
    }
    return undefined
  })

  const storePicture = Effect.fnUntraced(function*(pictures: ReadonlyArray<PageTags.PagePicture>) {
    const picture = yield* firstUsable(pictures)
    if (picture === undefined) return undefined
    const { blurhash, bytes, description, size } = picture
    const id = yield* mediaUpload.newId(null)
    const key = Media.keyOf(newStem(id), "small", "webp")
    yield* links.reservePicture(id, key)
    const failure = yield* Effect.match(objects.put(key, bytes), {
      onSuccess: () => undefined,
      onFailure: (error) => error
    })
    // On a full disk, the preview has no picture.
    if (failure !== undefined) return Disk.isCauseOf(failure) ? undefined : yield* failure
    yield* attachments.markStored(id)
    return { key, ...size, blurhash, description } satisfies CardPicture
  })

  /** Returns the result, and how long it holds. */
  const fetchPage = Effect.fnUntraced(function*(link: string) {
    const page = yield* PageVisit.visit({ client, headers: agent, ownHost }, link)
    if (typeof page === "string") return [page, page === "failed" ? failedMillis : incompleteMillis] as const
    const { authorName, creator, description, language, picture: source, publishedAt, siteName, title } = page.tags
    const picture = source && (yield* storePicture([source, ...page.tags.otherPictures]))
    const texts = { authorName, creator, description, language, publishedAt, siteName, title }
    const isComplete = page.isComplete && (source === undefined || picture !== undefined)
    return [
      { url: page.url, ...texts, ...picture && { picture } },
      isComplete ? completeMillis : incompleteMillis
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
