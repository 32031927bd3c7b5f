/** What posts may do with their clips. */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import type { MediaEdit } from "@rookery/domain/media/Media"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import type { ClipUpload } from "./ClipUpload.ts"

export interface Needs {
  readonly attachments: AttachmentStore["Service"]
  /** Without it, previews cannot be changed. */
  readonly clipUpload: ClipUpload | undefined
}

const notAlone = invalid("Validation failed: A video or an audio file must be the only attachment of its post")

/** Fails if a clip with sound is one of several attachments. Publishing checks whether they can be used. */
export const check = (
  { attachments }: Pick<Needs, "attachments">,
  account: AccountId,
  ids: ReadonlyArray<MediaId>
): Effect.Effect<void, ApiError | StoreError> =>
  Effect.forEach(ids.length > 1 ? ids : [], (id) =>
    Effect.flatMap(attachments.findOwned(account, id), (own) => {
      const type = own?.media.clip?.type
      return type === "video" || type === "audio" ? Effect.fail(notAlone) : Effect.void
    }), { discard: true })

/** Checks the attachments of an edited post. Stores the new previews of its clips, and adds them to the edits. */
export const edited = Effect.fnUntraced(function*(
  needs: Needs,
  account: AccountId,
  edits: ReadonlyArray<MediaEdit>,
  thumbnails: ReadonlyMap<bigint, Uint8Array>
) {
  const { attachments, clipUpload } = needs
  yield* check(needs, account, edits.map(({ id }) => id))
  return yield* Effect.forEach(
    edits,
    Effect.fnUntraced(function*(edit) {
      const thumbnail = thumbnails.get(edit.id)
      if (thumbnail === undefined || clipUpload === undefined) return edit
      if ((yield* attachments.findOwned(account, edit.id))?.media.clip === undefined) return edit
      return { ...edit, preview: yield* clipUpload.addPreview(account, edit.id, thumbnail) }
    })
  )
})
