/** Uploads, reads, describes and deletes pictures before they are posted. */
import { MediaId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound } from "../../http/Errors.ts"
import * as Fields from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import { personal, type Request, type Route, withFiles, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { About, aboutOf } from "./MediaInput.ts"
import * as MediaJson from "./MediaJson.ts"
import type { MediaUpload } from "./MediaUpload.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly attachments: AttachmentStore["Service"]
  readonly mediaUpload: MediaUpload
}

const decodeAbout = Input.decoder(Schema.Struct(About))

const idOf = (request: Request) => {
  const id = Snowflake.parse(request.params[0]!)
  return id === undefined ? Effect.fail(notFound()) : Effect.succeed(MediaId.make(id))
}

/** Both versions of this route answer when the picture is ready, within a second or two. */
const add = (deps: Needs, path: string) =>
  withFiles(
    ["file"],
    personal("POST", path, "write:media", (request, me) =>
      Effect.gen(function*() {
        // masto.js uploads a missing description as the word "undefined".
        const about = yield* aboutOf(yield* decodeAbout(Fields.without(request.fields, Fields.placeholders)))
        const file = request.files.get("file")
        if (file === undefined || file.length === 0) {
          return yield* Effect.fail(invalid("Validation failed: File can't be blank"))
        }
        const media = yield* deps.mediaUpload.add(me.id, file, { description: null, focus: null, ...about })
        return Answer.json(MediaJson.entity(media, deps.settings))
      }))
  )

/** Returns the caller's picture if no post uses it yet, else 404. */
const unattached = (deps: Needs, me: Account, id: MediaId) =>
  Effect.flatMap(
    deps.attachments.findOwned(me.id, id),
    (own) =>
      own === undefined || !own.isStored || own.postId !== null ? Effect.fail(notFound()) : Effect.succeed(own.media)
  )

const read = (deps: Needs) =>
  personal("GET", "/api/v1/media/:id", "write:media", (request, me) =>
    Effect.gen(function*() {
      return Answer.json(MediaJson.entity(yield* unattached(deps, me, yield* idOf(request)), deps.settings))
    }))

const describe = (deps: Needs) =>
  withFiles(
    [],
    personal("PUT", "/api/v1/media/:id", "write:media", (request, me) =>
      Effect.gen(function*() {
        const id = yield* idOf(request)
        const about = yield* aboutOf(yield* decodeAbout(request.fields))
        yield* unattached(deps, me, id)
        const media = yield* deps.attachments.updateDetails(me.id, id, about)
        if (media === undefined) return yield* Effect.fail(notFound())
        return Answer.json(MediaJson.entity(media, deps.settings))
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

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  withRateClass("upload", add(deps, "/api/v1/media")),
  withRateClass("upload", add(deps, "/api/v2/media")),
  read(deps),
  describe(deps),
  remove(deps)
]
