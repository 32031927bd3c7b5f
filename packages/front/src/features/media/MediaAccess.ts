/**
 * Decides which pictures are served. A picture's key does not contain its owner, so the owner comes from the picture's
 * row and is cached. Pictures of suspended or deleted accounts, and those in deleted groups, are refused.
 * Most answers cost two look-ups in memory.
 *
 * An owner in the key would save the look-up, but tell everybody whose picture it is. A refusal is a 404 with
 * `no-store`, since a suspension can end. It precedes `If-None-Match`, so that revalidating caches notice it.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import { type Access, type AttachmentStore, noOwner } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Listener } from "../../cache/Invalidations.ts"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydration } from "../../read/Hydration.ts"
import type { RemotePosts } from "../../read/RemotePosts.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"

export interface MediaAccess {
  /** Who may load it: everybody, nobody, or the members of this private group. */
  readonly readersOf: (id: MediaId) => Effect.Effect<boolean | AccountId, StoreError>
  readonly listener?: Listener
}

/** Size limit of the owner cache. An entry takes some 240 bytes. */
const bytesMax = 8 * 1024 * 1024
const entryBytes = 112

/** How long an owner is cached. */
const ownerMillis = 60_000
/** How long it is cached that a picture has no owner. */
const noOwnerMillis = 5_000

/** Posts whose cached pictures are known. With more, the cache begins anew. */
const postsMax = 30_000

const batchMax = 200
const loadsMax = 2

type Store = AttachmentStore["Service"]

export const make = (
  attachments: Pick<Store, "access">,
  { accounts }: Pick<Hydration, "accounts">,
  /**
   * Pictures of other datacenters have no row here. Their objects may still be here, in a bucket that all datacenters
   * share.
   */
  { isRemote }: Pick<RemotePosts, "isRemote">
): Effect.Effect<MediaAccess> =>
  Effect.gen(function*() {
    // Every way of deleting announces the post, but not its pictures.
    const byPost = new Map<string, Array<MediaId>>()
    const remember = (found: ReadonlyMap<MediaId, Access>): void => {
      if (byPost.size > postsMax) {
        byPost.clear()
        owners.clear()
      }
      for (const [id, { post }] of found) {
        const known = byPost.get(String(post)) ?? []
        if (post && !known.includes(id)) byPost.set(String(post), [...known, id])
      }
    }
    const owners = yield* LoadingCache.make<MediaId, Access>({
      bytesMax,
      sizeOf: () => entryBytes,
      millis: ownerMillis,
      missingMillis: () => noOwnerMillis,
      batchMax,
      loadsMax,
      load: (ids) => Effect.tap(attachments.access(ids), (found) => Effect.sync(() => remember(found)))
    })
    const readersOf: MediaAccess["readersOf"] = Effect.fnUntraced(function*(id) {
      if (isRemote(id)) return true
      const [access] = yield* owners.all([id])
      if (access === undefined) return false
      const { group, groupNo = null, isOfProfile, isUnused, no } = access
      // Its next post may be one of a private group.
      if (isUnused) owners.invalidate(id)
      if (no === noOwner) return true
      const [owner, itsGroup] = yield* accounts(groupNo === null ? [no] : [no, groupNo])
      if (owner?.row.disabledAt !== null) return false
      const isCurrent = isOfProfile
        ? [owner.row.avatar, owner.row.header].some((key) => key && Media.idOf(key) === id)
        : groupNo === null || itsGroup?.row.disabledAt === null
      if (isCurrent) return group ?? true
      // Only its row tells whether it was replaced or removed, and whether its group is suspended or deleted.
      owners.invalidate(id)
      return (yield* owners.all([id]))[0] !== undefined && (group ?? true)
    })
    const listener: Listener = {
      PostChanged: ({ likes, mediaIds, postIds }) => {
        mediaIds?.forEach((id) => owners.invalidate(BigInt(id) as MediaId))
        if (likes !== undefined) return
        for (const post of postIds) byPost.get(post)?.forEach((id) => owners.invalidate(id))
      },
      clear: () => {
        // Pictures keep loading while Postgres is unavailable.
        if (!WithoutDatabase.isActive()) owners.clear()
      }
    }
    return { listener, readersOf }
  })
