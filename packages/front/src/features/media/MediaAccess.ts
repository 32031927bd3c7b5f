/**
 * Decides which pictures are served. A picture's key does not contain its owner, so the owner comes from the picture's
 * row and is cached. Pictures of suspended accounts are refused. Most answers cost two look-ups in memory.
 *
 * An owner in the key would save the look-up, but tell everybody whose picture it is. A refusal is a 404 with
 * `no-store`, since a suspension can end. It precedes `If-None-Match`, so that revalidating caches notice it.
 */
import type { AccountId, LocalNo, MediaId } from "@rookery/domain/internal/ids/Ids"
import { type Access, type AttachmentStore, noOwner } from "@rookery/store/internal/media/AttachmentStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Listener } from "../../cache/Invalidations.ts"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydration } from "../../read/Hydration.ts"
import type { RemotePosts } from "../../read/RemotePosts.ts"

export interface MediaAccess {
  /** Whether everybody who knows its URL may load the picture. */
  readonly isAllowed: (id: MediaId) => Effect.Effect<boolean, StoreError>
  /** Who may load it: everybody, nobody, or the members of this private group. */
  readonly readersOf?: (id: MediaId) => Effect.Effect<boolean | AccountId, StoreError>
  readonly listener?: Listener
}

/** Size limit of the owner cache. An entry takes some 190 bytes. */
const bytesMax = 8 * 1024 * 1024
const entryBytes = 64

/** How long an owner is cached. A picture may be served for this long after its post was deleted. */
const ownerMillis = 60_000
/** How long it is cached that a picture has no owner. */
const noOwnerMillis = 5_000

const batchMax = 200
const loadsMax = 2

type Store = AttachmentStore["Service"]

/** A program that was written against a release may pass only `owners`. */
const loaderOf = (store: Pick<Store, "access"> | Pick<Store, "owners">): Store["access"] =>
  "access" in store ? store.access : (ids) =>
    Effect.map(
      store.owners(ids),
      (owners) => new Map(Array.from(owners, ([id, no]) => [id, { no, group: null, isUnused: false }]))
    )

export const make = (
  attachments: Pick<Store, "access"> | Pick<Store, "owners">,
  { accounts }: Pick<Hydration, "accounts">,
  /**
   * Pictures of other datacenters have no row here. Their objects may still be here, in a bucket that all datacenters
   * share.
   */
  { isRemote }: Pick<RemotePosts, "isRemote">
): Effect.Effect<MediaAccess> =>
  Effect.map(
    LoadingCache.make<MediaId, Access>({
      bytesMax,
      sizeOf: () => entryBytes,
      millis: ownerMillis,
      missingMillis: () => noOwnerMillis,
      batchMax,
      loadsMax,
      load: loaderOf(attachments)
    }),
    (owners) => {
      const isOwnerActive = (no: LocalNo) =>
        no === noOwner
          ? Effect.succeed(true)
          : Effect.map(accounts([no]), ([owner]) => owner !== undefined && owner.row.disabledAt === null)
      const readersOf: NonNullable<MediaAccess["readersOf"]> = (id) =>
        isRemote(id) ? Effect.succeed(true) : Effect.flatMap(owners.all([id]), ([access]) => {
          if (access === undefined) return Effect.succeed(false)
          // Its next post may be one of a private group.
          if (access.isUnused) owners.invalidate(id)
          return Effect.map(isOwnerActive(access.no), (isActive) => isActive && (access.group ?? true))
        })
      const listener: Listener = {
        PostChanged: ({ mediaIds }) => mediaIds?.forEach((id) => owners.invalidate(BigInt(id) as MediaId)),
        // Entries expire within a minute, and pictures keep loading while Postgres is unavailable.
        clear: () => {}
      }
      return { listener, readersOf, isAllowed: (id) => Effect.map(readersOf(id), (readers) => readers === true) }
    }
  )
