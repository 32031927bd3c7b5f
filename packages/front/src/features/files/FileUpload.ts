/** Accepts documents, text and archives. Each is stored as it came, beside a placeholder picture. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as FileName from "@rookery/domain/files/FileName"
import * as Placeholder from "@rookery/domain/files/Placeholder"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, invalid, notFound, withCode } from "../../http/Errors.ts"
import { exceeds, type KindLimit } from "../../http/input/Upload.ts"
import * as FileKind from "../media/FileKind.ts"
import { bytesOf, type MediaUpload, newStem, putAll, type Stores } from "../media/MediaUpload.ts"
import * as AcceptedFiles from "./AcceptedFiles.ts"
import * as Recognition from "./Recognition.ts"

export interface FileUpload {
  readonly limit?: KindLimit
  /** Continues a refusal that has named the accepted pictures and clips. Empty if no files are accepted. */
  readonly accepted: () => string
  /** Returns undefined if no files are accepted, or if this one has no format of theirs. It may then be a picture. */
  readonly add: (
    account: AccountId,
    bytes: Buffer,
    name: string,
    description: string | null
  ) => Effect.Effect<Media.Media | undefined, ApiError | StoreError>
}

interface Needs extends Pick<Deps, "settings">, Pick<Stores, "attachments" | "objects"> {
  readonly mediaUpload: MediaUpload
}

const kindNames: Readonly<Record<FileFormats.Kind, readonly [one: string, many: string]>> = {
  pdf: ["a PDF document", "PDF documents"],
  office: ["an office document", "office documents"],
  text: ["text", "text"],
  zip: ["a ZIP archive", "ZIP archives"]
}

const placeholder = Buffer.from(Placeholder.base64, "base64")

const refusal = (reason: string) =>
  Effect.fail(withCode(invalid(`Validation failed: File: ${reason}`), "unusable_file"))

export const make = ({ attachments, mediaUpload, objects, settings }: Needs): FileUpload => {
  const listed = (): string =>
    new Intl.ListFormat("en-GB").format(AcceptedFiles.kinds(settings).map((kind) => kindNames[kind][1]))

  const store = Effect.fnUntraced(function*(
    account: AccountId,
    bytes: Buffer,
    facts: Omit<Media.File, "key">,
    description: string | null
  ) {
    const id = yield* mediaUpload.newId(account)
    const picture = Placeholder.pictureAt(newStem(id))
    // A CDN serves the placeholder, whose key must not lead to the file's.
    const key = Media.keyOf(newStem(id), "original", "bin")
    const media: Media.Media = { id, ...picture, description, focus: null, file: { key, ...facts } }
    const files = new Map([
      [Media.keyOf(picture.stem, "original", picture.extension), placeholder],
      [Media.keyOf(picture.stem, "small", picture.extension), placeholder],
      [key, bytes]
    ])
    const row = { id, account, purpose: "post", objects: [...files.keys()], bytes: bytesOf(files), media } as const
    yield* mediaUpload.reserveAnd(row, putAll(objects, files))
    return (yield* attachments.markStored(id)) ? media : yield* Effect.fail(notFound())
  })

  return {
    limit: {
      kinds: "documents, text and archives",
      bytesMax: () => AcceptedFiles.kinds(settings).length === 0 ? Infinity : AcceptedFiles.bytesMax(settings),
      appliesTo: (head) => FileKind.unlessPicture(head) !== undefined
    },
    accepted: () => AcceptedFiles.kinds(settings).length === 0 ? "" : `. As files, it accepts ${listed()}`,
    add: Effect.fnUntraced(function*(account, bytes, name, description) {
      const kinds = AcceptedFiles.kinds(settings)
      const format = kinds.length === 0 ? undefined : Recognition.formatOf(bytes, name)
      if (format === undefined && kinds.includes("office") && Recognition.isCompound(bytes)) {
        return yield* refusal("The file is an installer, or a document in a format that this server does not know")
      }
      if (format === undefined) return undefined
      if (format === "cut off") return yield* refusal("The file is a ZIP archive or a document whose end is missing")
      const { kind } = FileFormats.formats[format]
      if (!kinds.includes(kind)) {
        return yield* refusal(`The file is ${kindNames[kind][0]}. As files, this server accepts only ${listed()}`)
      }
      const bytesMax = AcceptedFiles.bytesMax(settings)
      if (bytes.length > bytesMax) return yield* Effect.fail(exceeds("The file is", bytesMax))
      return yield* store(account, bytes, { name: FileName.of(name, format), format, size: bytes.length }, description)
    })
  }
}
