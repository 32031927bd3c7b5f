/**
 * Serves pictures and clips to browsers and to a CDN in front of this server. URLs cannot be guessed, so anybody who
 * knows one may load the picture. Pictures of suspended accounts and deleted posts are not served. Those of
 * private groups need a ticket (GroupMedia.ts).
 */
import * as Media from "@rookery/domain/internal/media/Media"
import type { ByteRange, MediaObject, MediaStore, Suffix } from "@rookery/store/internal/media/MediaStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { notFound, unavailable } from "../../http/Errors.ts"
import { core, documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import type { MediaAccess } from "./MediaAccess.ts"
import { path } from "./MediaJson.ts"
import * as MediaSchemas from "./MediaSchemas.ts"

interface Needs extends Pick<Deps, "groups" | "settings"> {
  readonly mediaAccess: MediaAccess
  readonly objects: Pick<MediaStore["Service"], "get">
}

/** Parses a single range. For other ranges the answer is the whole file, as HTTP allows. */
const rangeOf = (request: Request): ByteRange | Suffix | undefined => {
  const [, start, end] = /^bytes=(\d{0,12})-(\d{0,12})$/.exec(request.headers.range ?? "") ?? []
  if (start === "") return Number(end) > 0 ? { last: Number(end) } : undefined
  if (start === undefined || (end !== "" && Number(end) < Number(start))) return undefined
  return { start: Number(start), ...(end === "" ? {} : { end: Number(end) }) }
}

/** The `ETag`. The name is enough, because an object never changes. */
const tagOf = (name: string): string => `"${name}"`

const isUnchanged = (request: Request, tag: string): boolean =>
  (request.headers["if-none-match"] ?? "").split(",").some((one) => one.trim().replace(/^W\//, "") === tag)

const headersOf = (name: string): ReadonlyArray<string> => [
  "etag",
  tagOf(name),
  "accept-ranges",
  "bytes",
  "content-disposition",
  `inline; filename="${name}"`,
  "cross-origin-resource-policy",
  "cross-origin"
]

const answerOf = (name: string, { bytes, end, start, total }: MediaObject, wanted?: ByteRange | Suffix): Answer => {
  const size = end - start + 1
  // Players ask for `bytes=0-` first, and learn from a 206 that they can seek.
  const isRangeOfClip = !Media.isPicture(name) && wanted !== undefined && ("last" in wanted || wanted.start < total)
  const isWhole = size === total && !isRangeOfClip
  const range = isWhole ? [] : ["content-range", `bytes ${start}-${end}/${total}`]
  return {
    status: isWhole ? 200 : 206,
    body: "",
    stream: { size, bytes },
    type: Media.typeOf(name),
    cache: Media.cacheControl,
    headers: [...headersOf(name), ...range]
  }
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const streamsMax = deps.settings.limits.pictureStreamsMax
  // Players keep their streams for minutes, and must leave places for pictures.
  const [pictures, clips] = [{ streams: 0 }, { streams: 0 }]
  return [
    // Pictures are a part of the home timeline.
    documented(
      core(withRateClass(
        "file",
        route("GET", path, open, (request) =>
          Effect.gen(function*() {
            const [folder, name] = request.params
            const key = `${folder}/${name}`
            if (!Media.isKey(key) || Media.isUnconverted(key)) return yield* Effect.fail(notFound())
            const readers = yield* (deps.mediaAccess.readersOf ?? deps.mediaAccess.isAllowed)(Media.idOf(key))
            const isAllowed = typeof readers === "boolean"
              ? readers
              : yield* GroupMedia.opens(deps, readers, request.fields)
            if (!isAllowed) return yield* Effect.fail(notFound())
            // A member's device asks again each time, since they may have left.
            const cache = readers === true ? Media.cacheControl : "private, no-cache"
            if (isUnchanged(request, tagOf(name!))) {
              return { status: 304, body: "", cache, headers: headersOf(name!) }
            }
            const [kind, range] = [Media.isPicture(key) ? pictures : clips, rangeOf(request)]
            if (kind.streams >= streamsMax) return yield* Effect.fail(unavailable())
            const found = yield* deps.objects.get(key, range)
            if (found === undefined) return yield* Effect.fail(notFound())
            kind.streams++
            found.bytes.once("close", () => void kind.streams--)
            return { ...answerOf(name!, found, range), cache }
          }))
      )),
      { summary: "A picture or a clip. Its URL is in the entity that shows it", answer: MediaSchemas.storedFile }
    )
  ]
}
