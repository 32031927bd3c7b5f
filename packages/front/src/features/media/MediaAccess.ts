/**
 * Decides which pictures are served. A picture's key does not contain its owner, so the owner comes from the picture's
 * row and is cached. Pictures of suspended accounts are refused. Most answers cost two look-ups in memory.
 *
 * An owner in the key would save the look-up, but tell everybody whose picture it is. A refusal is a 404 with
 * `no-store`, since a suspension can end. It precedes `If-None-Match`, so that revalidating caches notice it.
 */
import type { LocalNo, MediaId } from "@rookery/domain/ids/Ids"
import { type AttachmentStore, noOwner } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydration } from "../../read/Hydration.ts"
import type { RemotePosts } from "../../read/RemotePosts.ts"

export interface MediaAccess {
  readonly isAllowed: (id: MediaId) => Effect.Effect<boolean, StoreError>
}

/** Size limit of the owner cache. An entry takes some 140 bytes. */
const bytesMax = 8 * 1024 * 1024
const numberBytes = 16

/** How long an owner is cached. A picture may be served for this long after its post was deleted. */
const ownerMillis = 60_000
/** How long it is cached that a picture has no owner. */
const noOwnerMillis = 5_000

const batchMax = 200
const loadsMax = 2

export const make = (
  attachments: Pick<AttachmentStore["Service"], "owners">,
  { accounts }: Pick<Hydration, "accounts">,
  /**
   * Pictures of other datacenters have no row here. Their objects may still be here, in a bucket that all datacenters
   * share.
   */
  { isRemote }: Pick<RemotePosts, "isRemote">
): Effect.Effect<MediaAccess> =>
  Effect.map(
    LoadingCache.make<MediaId, LocalNo>({
      bytesMax,
      sizeOf: () => numberBytes,
      millis: ownerMillis,
      missingMillis: () => noOwnerMillis,
      batchMax,
      loadsMax,
      load: attachments.owners
    }),
    (owners) => {
      const isOwnerActive = (no: LocalNo) =>
        no === noOwner
          ? Effect.succeed(true)
          : Effect.map(accounts([no]), ([owner]) => owner !== undefined && owner.row.disabledAt === null)
      return {
        isAllowed: (id) =>
          isRemote(id)
            ? Effect.succeed(true)
            : Effect.flatMap(owners.all([id]), ([no]) => no === undefined ? Effect.succeed(false) : isOwnerActive(no))
      }
    }
  )
