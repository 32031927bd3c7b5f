/**
 * Serves pictures, clips and attached files. Those of profiles and open posts have permanent URLs, and a CDN may keep
 * them, except for attached files. Those of private groups need a ticket (GroupMedia.ts), and all others a signed URL.
 */
import type { MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import type { ByteRange, MediaObject, MediaStore, Suffix } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, notFound, unavailable } from "../../http/Errors.ts"
import { core, documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as FileDownload from "../files/FileDownload.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import type { MediaAccess, Readers } from "./MediaAccess.ts"
import { path } from "./MediaJson.ts"
import * as MediaSchemas from "./MediaSchemas.ts"

interface Needs extends Pick<Deps, "groups" | "settings"> {
  readonly mediaAccess: MediaAccess
  readonly objects: Pick<MediaStore["Service"], "get">
  /** Without it, no attached files are served. */
  readonly findFile?: (id: MediaId, request: Request) => Effect.Effect<FoundFile | undefined, ApiError | StoreError>
}

interface FoundFile {
  readonly file: FileDownload.Named & { readonly key: string }
  readonly isOpen: boolean
}

/** Parses a single range. The answer is the whole file for other ranges, and for a client that has a part of another. */
const rangeOf = (request: Request, tag: string): ByteRange | Suffix | undefined => {
  if ((request.headers["if-range"] ?? tag) !== tag) return undefined
  const [, start, end] = /^bytes=(\d{0,12})-(\d{0,12})$/.exec(request.headers.range ?? "") ?? []
  if (start === "") return Number(end) > 0 ? { last: Number(end) } : undefined
  if (start === undefined || (end !== "" && Number(end) < Number(start))) return undefined
  return { start: Number(start), ...(end === "" ? {} : { end: Number(end) }) }
}

/** The `ETag`. The name is enough, because an object never changes. */
const tagOf = (name: string): string => `"${name}"`

const isUnchanged = (request: Request, tag: string): boolean =>
  (request.headers["if-none-match"] ?? "").split(",").some((one) => one.trim().replace(/^W\//, "") === tag)

const headersOf = (name: string, file?: FileDownload.Named): ReadonlyArray<string> => [
  "etag",
  tagOf(name),
  "accept-ranges",
  "bytes",
  "content-disposition",
  file ? FileDownload.dispositionOf(file) : `inline; filename="${name}"`,
  "cross-origin-resource-policy",
  "cross-origin"
]

const answerOf = (
  name: string,
  file: FileDownload.Named | undefined,
  { bytes, end, start, total }: MediaObject,
  wanted?: ByteRange | Suffix
): Answer => {
  const size = end - start + 1
  // Players ask for `bytes=0-` first, and learn from a 206 that they can seek.
  const isRangeOfClip = !Media.isPicture(name) && wanted !== undefined && ("last" in wanted ? 0 : wanted.start) < total
  const isWhole = size === total && !isRangeOfClip
  const range = isWhole ? [] : ["content-range", `bytes ${start}-${end}/${total}`]
  return {
    status: isWhole ? 200 : 206,
    body: "",
    stream: { size, bytes },
    type: file ? FileDownload.typeOf(file) : Media.typeOf(name),
    cache: Media.cacheControl,
    headers: [...headersOf(name, file), ...range]
  }
}

const isSigned = ({ settings }: Needs, request: Request, key: string): boolean =>
  (settings.fileLinks?.secondsLeft(key, request.fields) ?? 0) > 0

const isAmong = (deps: Needs, request: Request, key: string, readers: Readers) => {
  if (typeof readers === "bigint") return GroupMedia.opens(deps, readers, request.fields)
  return Effect.succeed(
    typeof readers === "string" || deps.settings.fileLinks?.opens(key, request.fields, readers) === true
  )
}

/** Returns the attached file with this key, if the request may load it. `isProven`: its ticket or signature was accepted. */
const fileOf = Effect.fnUntraced(function*(deps: Needs, request: Request, key: string, isProven: boolean) {
  const found = deps.findFile && (yield* deps.findFile(Media.idOf(key), request))
  const isAllowed = found?.file.key === key &&
    (found.isOpen || isProven || isSigned(deps, request, key))
  return isAllowed ? found.file : yield* Effect.fail(notFound())
})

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
            if (!Media.isKey(key)) return yield* Effect.fail(notFound())
            const readers = yield* deps.mediaAccess.readersOf(Media.idOf(key))
            if (readers === undefined || !(yield* isAmong(deps, request, key, readers))) {
              return yield* Effect.fail(notFound())
            }
            const isProven = typeof readers !== "string"
            const file = Media.isAsUploaded(key) ? yield* fileOf(deps, request, key, isProven) : undefined
            // A reader's device asks again each time, since access can end. No proxy keeps a deleted document.
            const cache = readers === "anybody" && file === undefined ? Media.cacheControl : "private, no-cache"
            if (isUnchanged(request, tagOf(name!))) {
              return { status: 304, body: "", cache, headers: headersOf(name!, file) }
            }
            const [kind, range] = [Media.isPicture(key) ? pictures : clips, rangeOf(request, tagOf(name!))]
            if (kind.streams >= streamsMax) return yield* Effect.fail(unavailable())
            const found = yield* deps.objects.get(key, range)
            if (found === undefined) return yield* Effect.fail(notFound())
            kind.streams++
            found.bytes.once("close", () => void kind.streams--)
            return { ...answerOf(name!, file, found, range), cache }
          }))
      )),
      {
        summary: "A picture, a clip or a file. Its URL is in the entity that shows it",
        answer: MediaSchemas.storedFile
      }
    )
  ]
}
