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

type FoundName = Effect.Success<ReturnType<AccountStore["Service"]["findNames"]>>[number]

export type Cache = LoadingCache.LoadingCache<bigint, FoundName>

/** The estimated memory of an entry, in bytes. */
const entryBytes = 220
/** The size of the cache relative to that of accounts, whose entries are about seven times as large. */
const cacheShare = 1 / 8

export const makeCache = (store: AccountStore["Service"], limits: FrontSettings["limits"]): Effect.Effect<Cache> =>
  LoadingCache.make<bigint, FoundName>({
    bytesMax: limits.accountCacheBytes * cacheShare,
    sizeOf: () => entryBytes,
    millis: limits.accountMillis,
    // A change of the account to which a person has moved does not invalidate the entry of their former account.
    renewed: { name: "mentioned names", covers: ({ isMoved }) => !isMoved },
    missingMillis: () => limits.missingMillis,
    batchMax: 500,
    loadsMax: 2,
    load: (ids) =>
      Effect.map(
        store.findNames(ids.map((id) => AccountId.make(id))),
        (found) => new Map(found.map((one) => [one.id, one]))
      )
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
      const names = new Map(ids.map((id, i) => [id, found[i]?.username]))
      const update = <B extends Item>(item: B): B => {
        const inner = item.inner && update(item.inner)
        const rendered = withNames(item.rendered, names, addresses)
        return inner === item.inner && rendered === item.rendered ? item : { ...item, inner, rendered }
      }
      return Effect.succeed(items.map((item) => item && update(item)))
    }
  })
}
