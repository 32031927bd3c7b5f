/** Serves the files of reported posts and profiles, also after their deletion. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as FileName from "@rookery/domain/files/FileName"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { ReportStore } from "@rookery/store/moderation/reports/ReportStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import { notFound } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import { core, documented, open, type Request, type Route, route, withRateClass } from "../../../http/Route.ts"
import * as MediaFileRoutes from "../../media/MediaFileRoutes.ts"
import * as MediaSchemas from "../../media/MediaSchemas.ts"
import * as EvidenceLinks from "./EvidenceLinks.ts"

const readLink = Input.tokens("report", "until", "signature")

const decodeFile = Input.decoder(
  Schema.Struct({ format: Schema.optionalKey(Input.Text), name: Schema.optionalKey(Input.Text) })
)

/** An attached file has its name in the URL. Whatever that says, the download gets an ending that nothing runs. */
const fileOf = (request: Request) =>
  Effect.map(decodeFile(request.fields), (sent) => {
    const format = FileFormats.all.find((one) => one === sent.format) ?? "bin"
    return { file: { key: request.params.join("/"), format, name: FileName.of(sent.name ?? "", format) }, isOpen: true }
  })

interface Needs extends Pick<Deps, "groups" | "settings"> {
  readonly moderation: ReportStore
  readonly objects: MediaStore["Service"]
}

const doc = {
  summary: "A file of a reported post or profile. Reports contain these URLs, which are valid for 30 to 60 minutes",
  input: [readLink, decodeFile],
  answer: MediaSchemas.storedFile
}

export const routes = ({ groups, moderation, objects, settings }: Needs): ReadonlyArray<Route> => {
  // The route of ordinary files does ranges and limits the open streams.
  const [files] = MediaFileRoutes.routes({
    groups,
    settings,
    objects,
    mediaAccess: { readersOf: () => Effect.succeed("anybody") },
    findFile: (_, request) => fileOf(request)
  })
  const read = route("GET", EvidenceLinks.path, open, (request) =>
    Effect.gen(function*() {
      const link = readLink(request.fields)
      const [key, report] = [request.params.join("/"), Snowflake.parse(link.report)]
      const file = report === undefined || !Media.isKey(key) ? undefined : yield* moderation.reportedFile(report, key)
      if (file === undefined || !EvidenceLinks.isValid(file.secret, link.until, link.signature)) {
        return yield* Effect.fail(notFound())
      }
      // The sweep writes the copy before it deletes the original.
      const answer = yield* Effect.catchTag(
        files!.handle(request),
        "ApiError",
        (error) => file.copy === null ? Effect.fail(error) : files!.handle({ ...request, params: file.copy.split("/") })
      )
      // These headers would name the copy, whose key a CDN in front of the bucket serves to anybody.
      const headers = (answer.headers ?? []).map((text) => text.replace(file.copy?.slice(3) ?? key, key.slice(3)))
      return { ...answer, headers, cache: "private, no-store" }
    }))
  return [documented(core(withRateClass("file", read)), doc)]
}
