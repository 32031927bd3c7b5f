/**
 * Decides which pictures are served. A picture's key does not contain its owner, so the owner comes from the picture's
 * row and is cached. Pictures of suspended or deleted accounts and groups are refused.
 * Most answers cost two look-ups in memory.
 *
 * An owner in the key would save the look-up, but tell everybody whose picture it is. A refusal is a 404 with
 * `no-store`, since a suspension can end. It precedes `If-None-Match`, so that revalidating caches notice it.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import { type Access, type AttachmentStore, noOwner, type Use } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Listener } from "../../cache/Invalidations.ts"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydration } from "../../read/Hydration.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"

/** Who may load a picture. */
export type Readers =
  | "anybody"
  /** Anybody, but only for minutes: its open post was deleted, and may be drafted anew for fewer readers. */
  | "anybodyForNow"
  /** Whoever has a signed URL that is valid for this use. */
  | Use
  /** The members of this private group. */
  | AccountId

export interface MediaAccess {
  /** Returns undefined if nobody may load the picture. Pictures of other datacenters are not served here. */
  readonly readersOf: (id: MediaId) => Effect.Effect<Readers | undefined, StoreError>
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

const readersIn = (access: Access): Readers =>
  access.group ?? (access.isOpen ? access.isUnused ? "anybodyForNow" : "anybody" : access)

export const make = (
  attachments: Pick<Store, "access">,
  { accounts }: Pick<Hydration, "accounts">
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
      const [access] = yield* owners.all([id])
      if (access === undefined) return undefined
      const { groupNo = null, isOfProfile, isUnused, no } = access
      // Its next post decides who may load it.
      if (isUnused) owners.invalidate(id)
      if (no === noOwner) return "anybody"
      const [owner, group] = yield* accounts(groupNo === null ? [no] : [no, groupNo])
      if (owner?.row.disabledAt !== null || (groupNo !== null && group?.row.disabledAt !== null)) return undefined
      const isCurrent = !isOfProfile ||
        [owner.row.avatar, owner.row.header].some((key) => key && Media.idOf(key) === id)
      if (isCurrent) return readersIn(access)
      // Only its row tells whether a profile picture was replaced or removed.
      owners.invalidate(id)
      const [reloaded] = yield* owners.all([id])
      return reloaded && readersIn(reloaded)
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
