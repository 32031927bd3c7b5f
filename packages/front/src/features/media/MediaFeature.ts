/** Media uploads and media access. */
import type { MediaId } from "@rookery/domain/ids/Ids"
import { IdSource } from "@rookery/store/ids/IdSource"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import { optionsOf } from "../../Settings.ts"
import type { Feature } from "../Feature.ts"
import type * as FileFeature from "../files/FileFeature.ts"
import type { ClipUpload } from "../video/ClipUpload.ts"
import type * as VideoFeature from "../video/VideoFeature.ts"
import * as MediaAccess from "./MediaAccess.ts"
import * as MediaFileRoutes from "./MediaFileRoutes.ts"
import * as MediaRoutes from "./MediaRoutes.ts"
import * as MediaUpload from "./MediaUpload.ts"

export interface Shared {
  readonly mediaUpload: MediaUpload.MediaUpload
  readonly clipUpload: ClipUpload
}

type Stores = AttachmentStore | IdSource | MediaStore

export const make = (
  deps: Deps & FileFeature.Shared & VideoFeature.Shared
): Effect.Effect<Feature & { readonly shared: Shared }, never, Stores | Scope.Scope> =>
  Effect.gen(function*() {
    const stores = { attachments: yield* AttachmentStore, ids: yield* IdSource, objects: yield* MediaStore }
    const quotaMegabytes = () => optionsOf(deps.settings).quota_megabytes
    const mediaUpload = MediaUpload.make(stores, { ...deps.settings.limits, quotaMegabytes })
    const mediaAccess = yield* MediaAccess.make(stores.attachments, deps.hydration)
    const shared = { mediaUpload, clipUpload: deps.makeClipUpload(mediaUpload) }
    const needs = { ...deps, ...stores, ...shared, mediaAccess, fileUpload: deps.makeFileUpload(mediaUpload) }
    const findFile = Effect.fnUntraced(function*(id: MediaId) {
      const found = yield* stores.attachments.findFile(id)
      if (!found?.archivedPost) return found
      const [item] = yield* deps.hydration.posts([found.archivedPost])
      return item?.rendered.post.media.some((one) => one.id === id) === true ? found : undefined
    })
    return {
      listener: mediaAccess.listener!,
      routes: [
        ...MediaRoutes.routes(needs),
        ...MediaFileRoutes.routes({ ...needs, findFile })
      ],
      shared
    }
  })
