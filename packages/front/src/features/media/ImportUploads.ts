/**
 * Stores the pictures of an import as uploads, so that they pass the same checks. No quota applies, since an exported
 * account may have uploaded its pictures before the owner lowered the quota.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as Disk from "@rookery/observe/Disk"
import { IdSource } from "@rookery/store/ids/IdSource"
import { AttachmentStore, type ProfilePicture, unattachedMax } from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as MediaUpload from "./MediaUpload.ts"

export type Settings = Pick<FrontSettings, "disks" | "limits">

const causeOf = ({ error, status }: ApiError): string =>
  status === 429 ? `its account has ${unattachedMax} uploads that no post uses` : error

/** `read` returns the bytes of a file. `refuse` makes the error for a message that names the file. */
export const make = Effect.fnUntraced(function*<E>(
  { objects, settings: { disks, limits } }: { readonly objects: MediaStore["Service"]; readonly settings: Settings },
  read: (file: string) => Effect.Effect<Uint8Array, E>,
  refuse: (message: string) => E
) {
  const stores = { attachments: yield* AttachmentStore, ids: yield* IdSource, objects }
  const upload = MediaUpload.make(stores, limits)

  const store = Effect.fnUntraced(
    function*<A>(file: string, add: (bytes: Uint8Array) => Effect.Effect<A, ApiError | StoreError>) {
      const refusal = (cause: string): E =>
        refuse(`${TerminalText.escaped(file)} cannot be stored: ${cause}; correct that, and run the same command again`)
      const bytes = yield* read(file)
      if (disks?.mediaFolder !== undefined) {
        yield* Effect.mapError(
          Disk.requireRoom(disks.mediaFolder, bytes.length, disks),
          ({ message }) => refusal(message)
        )
      }
      return yield* Effect.catchTag(add(bytes), "ApiError", (error) => Effect.fail(refusal(causeOf(error))))
    }
  )

  return {
    forPost: (
      account: AccountId,
      { description, file }: { readonly file: string; readonly description: string | null }
    ) => Effect.map(store(file, (bytes) => upload.add(account, bytes, { description, focus: null })), ({ id }) => id),
    forProfile: (picture: { readonly account: AccountId; readonly which: ProfilePicture; readonly file: string }) =>
      store(picture.file, (bytes) => upload.storePicture(picture.account, picture.which, bytes))
  }
})
