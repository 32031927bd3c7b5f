/** Remote post cache in this process. It behaves like the one in Redis. Times come from Effect's clock. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Clock, Effect, Layer } from "effect"
import type { PostContent } from "../posts/PostContent.ts"
import { type CachedContent, RemotePostCache, type RemotePostCacheSettings } from "../posts/RemotePostCache.ts"

interface CacheEntry {
  readonly content: PostContent
  /** Time of the last `put`, moved forward by each read. */
  evictionScore: number
}

interface State {
  readonly settings: RemotePostCacheSettings
  readonly copies: Map<PostId, CacheEntry>
  readonly missing: Map<PostId, number>
}

const read = ({ copies, missing, settings }: State, now: number, id: PostId): CachedContent | undefined => {
  const copy = copies.get(id)
  if (copy === undefined) return (missing.get(id) ?? 0) > now ? "missing" : undefined
  copy.evictionScore = Math.max(copy.evictionScore, now - settings.idleMillis) + settings.readMillis
  return copy.content
}

/** Evicts copies that nobody has read for long, then the earliest ones until the size is within the limit. */
const evict = ({ copies, settings }: State, now: number): void => {
  for (const [id, { evictionScore }] of copies) if (evictionScore < now - settings.idleMillis) copies.delete(id)
  if (copies.size <= settings.copiesMax) return
  const sorted = [...copies].sort(([, a], [, b]) => a.evictionScore - b.evictionScore)
  for (const [id] of sorted.slice(0, copies.size - settings.copiesMax)) copies.delete(id)
}

const keep = ({ copies, missing }: State, now: number, content: PostContent): void => {
  missing.delete(content.id)
  const known = copies.get(content.id)
  if (known !== undefined && known.content.version > content.version) return
  copies.set(content.id, { content, evictionScore: Math.max(known?.evictionScore ?? 0, now) })
}

const remember = ({ copies, missing, settings }: State, now: number, ids: ReadonlyArray<PostId>): void => {
  for (const [id, until] of missing) if (until <= now || missing.size > settings.copiesMax) missing.delete(id)
  for (const id of ids) {
    copies.delete(id)
    missing.set(id, now + settings.missingMillis)
  }
}

const make = (settings: RemotePostCacheSettings): RemotePostCache["Service"] => {
  const state: State = { settings, copies: new Map(), missing: new Map() }
  const withNow = <A>(use: (now: number) => A) => Effect.map(Clock.currentTimeMillis, use)
  return {
    get: (ids) =>
      withNow((now) => new Map(ids.flatMap((id) => {
        const copy = read(state, now, id)
        return copy === undefined ? [] : [[id, copy] as const]
      }))),
    put: (contents) =>
      withNow((now) => {
        for (const content of contents) keep(state, now, content)
        evict(state, now)
      }),
    putMissing: (ids) => withNow((now) => remember(state, now, ids)),
    drop: (ids, current) =>
      Effect.sync(() => {
        for (const id of ids) {
          if ((state.copies.get(id)?.content.version ?? 0) < (current?.get(id) ?? Infinity)) state.copies.delete(id)
          state.missing.delete(id)
        }
      }),
    size: Effect.sync(() => state.copies.size)
  }
}

export const layer = (settings: RemotePostCacheSettings): Layer.Layer<RemotePostCache> =>
  Layer.sync(RemotePostCache, () => make(settings))
