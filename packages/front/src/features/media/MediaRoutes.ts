/** Uploads, reads, describes and deletes pictures, clips and files before they are posted. */
import { MediaId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { AttachmentStore, OwnMedia } from "@rookery/store/media/AttachmentStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Fields from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import { cutShort } from "../../http/input/UploadErrors.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route, withFiles, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import type { FileUpload } from "../files/FileUpload.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import type { ClipUpload } from "../video/ClipUpload.ts"
import { About, aboutOf } from "./MediaInput.ts"
import * as MediaJson from "./MediaJson.ts"
import * as MediaSchemas from "./MediaSchemas.ts"
import type { MediaUpload } from "./MediaUpload.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly attachments: AttachmentStore["Service"]
  readonly mediaUpload: MediaUpload
  /** Without these, only pictures are accepted. */
  readonly clipUpload: ClipUpload | undefined
  readonly fileUpload: FileUpload | undefined
}

const decodeAbout = Input.decoder(Schema.Struct(About))

const idOf = (request: Request) => {
  const id = Snowflake.parse(request.params[0]!)
  return id === undefined ? Effect.fail(notFound()) : Effect.succeed(MediaId.make(id))
}

/** How long the first version of the upload route waits for a clip, and how often it looks; in milliseconds. */
const conversionMillisMax = 90_000
const lookMillis = 250

/**
 * Returns the caller's attachment if no post uses it yet, else 404. A clip may be pending; one that failed gets 422.
 */
const unattached = Effect.fnUntraced(function*(deps: Needs, me: Account, id: MediaId) {
  const own = yield* deps.attachments.findOwned(me.id, id)
  if (own === undefined || own.postId !== null || (!own.isStored && own.media.clip === undefined)) {
    return yield* Effect.fail(notFound())
  }
  return own.failure === undefined
    ? own
    : yield* Effect.fail(withCode(invalid(`Validation failed: File: ${own.failure}`), "unusable_file"))
})

/** A clip that is not converted yet has no URL, and the status `pending`. */
const answerOf = (deps: Needs, me: Account, { group, isStored, media }: Omit<OwnMedia, "postId">, pending: number) => {
  const entity = MediaJson.entity(media, GroupMedia.addressesIn(deps.settings, me, group))
  return isStored ? Answer.json(entity) : Answer.json({ ...entity, url: null }, pending)
}

/** Forms send an empty file if none was chosen. */
const fileOf = (request: Request, name: string): Buffer | undefined => {
  const file = request.files.get(name)
  return file?.length === 0 ? undefined : file
}

/** Stops a conversion whose client has left, since nobody would learn the attachment's id. */
const whileConnected = <A, E>(request: Request, work: Effect.Effect<A, E>) => {
  const left = Effect.repeat(Effect.sleep(lookMillis), { until: () => request.isGone() })
  return Effect.raceFirst(work, Effect.andThen(left, Effect.fail(cutShort)))
}

/** Pictures are ready within a second or two. Clients of the first version expect that of clips too. */
const add = (deps: Needs, version: 1 | 2) => {
  const { clipUpload, fileUpload } = deps
  const route = personal("POST", `/api/v${version}/media`, "write:media", (request, me) =>
    Effect.gen(function*() {
      // masto.js uploads a missing description as the word "undefined".
      const given = yield* aboutOf(yield* decodeAbout(Fields.without(request.fields, Fields.placeholders)))
      const about = { description: null, focus: null, ...given }
      if (request.spooled !== undefined && clipUpload !== undefined) {
        const media = yield* clipUpload.add(me.id, request.spooled, fileOf(request, "thumbnail"), about)
        if (version === 2) return answerOf(deps, me, { isStored: false, media }, 202)
        const look = Effect.delay(unattached(deps, me, media.id), lookMillis)
        const until = performance.now() + conversionMillisMax
        const own = yield* Effect.repeat(look, {
          while: ({ isStored }): boolean => !isStored && !request.isGone() && performance.now() < until
        })
        return answerOf(deps, me, own, 202)
      }
      const [sent, name = ""] = [request.files.get("file"), request.fileNames?.get("file")]
      const attached = sent && fileUpload && (yield* fileUpload.add(me.id, sent, name, about.description))
      if (attached !== undefined) return Answer.json(MediaJson.entity(attached, deps.settings))
      const file = fileOf(request, "file")
      if (file === undefined) return yield* Effect.fail(invalid("Validation failed: File can't be blank"))
      const accepted = clipUpload && clipUpload.accepted + (fileUpload?.accepted() ?? "")
      const media = yield* whileConnected(request, deps.mediaUpload.add(me.id, file, about, accepted))
      return Answer.json(MediaJson.entity(media, deps.settings))
    }))
  const spool = clipUpload?.spool
  const limited = fileUpload?.limit === undefined ? route : { ...route, kindLimit: fileUpload.limit }
  return spool === undefined ? withFiles(["file"], limited) : { ...withFiles(["file", "thumbnail"], limited), spool }
}

const read = (deps: Needs) =>
  personal("GET", "/api/v1/media/:id", "write:media", (request, me) =>
    Effect.gen(function*() {
      return answerOf(deps, me, yield* unattached(deps, me, yield* idOf(request)), 206)
    }))

const describe = (deps: Needs) =>
  withFiles(
    ["thumbnail"],
    personal("PUT", "/api/v1/media/:id", "write:media", (request, me) =>
      Effect.gen(function*() {
        const id = yield* idOf(request)
        const about = yield* aboutOf(yield* decodeAbout(request.fields))
        const own = yield* unattached(deps, me, id)
        const thumbnail = own.media.clip && fileOf(request, "thumbnail")
        const preview = thumbnail && deps.clipUpload && (yield* deps.clipUpload.addPreview(me.id, id, thumbnail))
        const media = yield* deps.attachments.updateDetails(me.id, id, { ...about, ...(preview && { preview }) })
        if (media === undefined) return yield* Effect.fail(notFound())
        return answerOf(deps, me, { ...own, media }, 200)
      }))
  )

const remove = (deps: Needs) =>
  personal("DELETE", "/api/v1/media/:id", "write:media", (request, me) =>
    Effect.gen(function*() {
      const id = yield* idOf(request)
      const own = yield* deps.attachments.findOwned(me.id, id)
      if (own === undefined) return yield* Effect.fail(notFound())
      const released = yield* deps.attachments.discardUnused(me.id, [id])
      if (released === 0) {
        return yield* Effect.fail(invalid("Validation failed: Media attachment is in use by a status"))
      }
      return Answer.json({})
    }))

const fields = {
  description: "For people who cannot see or hear it",
  focus: "The point to keep in a cropped picture, such as `0.5,-1`"
}

const uploading = (summary: string) => ({
  summary,
  input: decodeAbout,
  fields,
  required: ["file"],
  answer: [
    MediaSchemas.MediaAttachment,
    Output.json(MediaSchemas.MediaAttachment, "A clip that is not converted yet", 202)
  ],
  errors: { 413: "The file is too large", 507: "The server's disk is too full" }
})

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("upload", add(deps, 1)), uploading("Upload a file for a post, and wait for its conversion")),
  documented(withRateClass("upload", add(deps, 2)), uploading("Upload a file for a post")),
  documented(read(deps), {
    summary: "An upload that no post uses yet",
    answer: [
      MediaSchemas.MediaAttachment,
      Output.json(MediaSchemas.MediaAttachment, "A clip that is not converted yet", 206)
    ],
    errors: { 422: "Its conversion has failed" }
  }),
  documented(describe(deps), {
    summary: "Describe an upload that no post uses yet",
    input: decodeAbout,
    fields,
    answer: MediaSchemas.MediaAttachment
  }),
  documented(remove(deps), { summary: "Delete an upload", answer: Output.empty, errors: { 422: "A post uses it" } })
]
