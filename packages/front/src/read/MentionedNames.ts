/**
 * Gives posts the current names of the people whom they mention. Apps address a reply to these names, so a stale one would
 * leave its person out. Names are cached apart from posts, so that a rename invalidates one entry.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import { isVisibleToAnyone } from "@rookery/domain/posts/Post"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../cache/LoadingCache.ts"
import * as PackedPosts from "../features/posts/PackedPosts.ts"
import type { RenderedPost } from "../features/posts/StatusJson.ts"
import type { Addresses } from "../http/Addresses.ts"
import type { FrontSettings } from "../Settings.ts"

/** Null for a deleted account. */
type Name = string | null

export type Cache = LoadingCache.LoadingCache<bigint, Name>

/** The estimated memory of an entry, in bytes. */
const entryBytes = 150
/** The size of the cache relative to that of accounts, whose entries are about ten times as large. */
const cacheShare = 1 / 8

export const makeCache = (store: AccountStore["Service"], limits: FrontSettings["limits"]): Effect.Effect<Cache> =>
  LoadingCache.make<bigint, Name>({
    bytesMax: limits.accountCacheBytes * cacheShare,
    sizeOf: () => entryBytes,
    millis: limits.accountMillis,
    renewed: { name: "mentioned names", isSame: (cached, loaded) => Effect.succeed(cached === loaded) },
    missingMillis: () => limits.missingMillis,
    batchMax: 500,
    loadsMax: 2,
    load: (ids) => store.currentNames(ids.map((id) => AccountId.make(id)))
  })

interface Item {
  readonly rendered: RenderedPost
  readonly inner: Item | undefined
}

const withNames = (rendered: RenderedPost, names: ReadonlyMap<bigint, Name | undefined>, addresses: Addresses) => {
  let changed: Map<AccountId, Name> | undefined
  for (const { id, username } of rendered.linked) {
    const name = names.get(id)
    // Not every datacenter knows of an old move, and the name of such a deleted account still leads to the person.
    if (name === undefined || name === username || (name === null && isVisibleToAnyone(rendered.visibility))) continue
    changed = (changed ?? new Map<AccountId, Name>()).set(id, name)
  }
  return changed === undefined ? rendered : PackedPosts.withMentionedNames(rendered, changed, addresses)
}

/** If the names cannot be loaded, the posts keep their stored ones, since a write or a read from memory must not fail. */
export const applyTo = <A extends Item | undefined>(
  cache: Cache,
  items: ReadonlyArray<A>,
  addresses: Addresses
): Effect.Effect<ReadonlyArray<A>> => {
  const ids: Array<bigint> = []
  for (const item of items) {
    if (item !== undefined) { for (const { id } of (item.inner ?? item).rendered.linked) ids.push(id) }
  }
  if (ids.length === 0) return Effect.succeed(items)
  return Effect.matchEffect(cache.all(ids), {
    onFailure: (error: StoreError) => Effect.as(Effect.logDebug("loading the names of mentions failed", error), items),
    onSuccess: (found) => {
      const names = new Map(ids.map((id, i) => [id, found[i]]))
      const update = <B extends Item>(item: B): B => {
        const inner = item.inner && update(item.inner)
        const rendered = withNames(item.rendered, names, addresses)
        return inner === item.inner && rendered === item.rendered ? item : { ...item, inner, rendered }
      }
      return Effect.succeed(items.map((item) => item && update(item)))
    }
  })
}
