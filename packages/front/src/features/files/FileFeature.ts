/** Attached files. Their routes are those of pictures, in the folder `media`. */
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type { MediaUpload } from "../media/MediaUpload.ts"
import * as FileUpload from "./FileUpload.ts"

export interface Shared {
  /** Files count towards the same limit of unused uploads as pictures. */
  readonly makeFileUpload: (mediaUpload: MediaUpload) => FileUpload.FileUpload
}

export const make = (
  { settings }: Pick<Deps, "settings">
): Effect.Effect<Feature & { readonly shared: Shared }, never, AttachmentStore | MediaStore> =>
  Effect.gen(function*() {
    const needs = { attachments: yield* AttachmentStore, objects: yield* MediaStore, settings }
    return { shared: { makeFileUpload: (mediaUpload) => FileUpload.make({ ...needs, mediaUpload }) } }
  })
