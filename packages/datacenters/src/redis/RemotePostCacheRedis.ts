/**
 * Remote post cache in Redis. Each copy is a hash with its version. One sorted set has all copies by their time stamps.
 * If Redis evicts a copy by itself, the cache treats it as missing. Its entry in the set is removed when its turn
 * comes.
 */
import * as Placeholder from "@rookery/domain/files/Placeholder"
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { Media } from "@rookery/domain/media/Media"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { acquire, attempt, attemptAlways, type Connection, settled } from "@rookery/store/redis/Connection"
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import type { PostContent } from "../posts/PostContent.ts"
import { type CachedContent, RemotePostCache, type RemotePostCacheSettings } from "../posts/RemotePostCache.ts"

export interface Settings extends Connection, RemotePostCacheSettings {
  /** Prefix of every key; each cluster has its own. */
  readonly keyPrefix: string
}

/** Maximum number of copies that one `put` evicts. The next one evicts more. */
const evictedMax = 2_000

/** Expiry of each copy, in case the sorted set loses its entry. */
const keyMillisMax = 30 * 86_400_000

/** Writes a copy unless the stored one is newer. */
const putScript = `
local known = redis.call("HGET", KEYS[1], "version")
if known and tonumber(known) > tonumber(ARGV[1]) then return 0 end
redis.call("HSET", KEYS[1], "version", ARGV[1], "content", ARGV[2])
redis.call("PEXPIRE", KEYS[1], ARGV[3])
redis.call("ZADD", KEYS[2], "GT", ARGV[4], ARGV[5])
redis.call("DEL", KEYS[3])
return 1`

/** Removes copies that are older than a version. After the sorted set, each key has its version and id in `ARGV`. */
const dropScript = `
for i = 2, #KEYS do
  local known = redis.call("HGET", KEYS[i], "version")
  if not known or tonumber(known) < tonumber(ARGV[2 * i - 3]) then
    redis.call("UNLINK", KEYS[i])
    redis.call("ZREM", KEYS[1], ARGV[2 * i - 2])
  end
end`

type StoredContent = [
  text: string,
  spoiler: string,
  language: string | null,
  mentions: ReadonlyArray<[id: string, username: string]>,
  media: ReadonlyArray<Omit<Media, "id"> & { readonly id: string }>,
  parts?: string
]

const textOf = ({ language, media, mentions, parts, spoiler, text }: PostContent): string =>
  JSON.stringify(
    [
      text,
      spoiler,
      language,
      mentions.map(({ id, username }) => [String(id), username]),
      media.map((one) => ({ ...one, id: String(one.id) })),
      ...(parts === undefined ? [] as const : [parts] as const)
    ] satisfies StoredContent
  )

const contentOf = (id: PostId, version: number, stored: string): PostContent => {
  const [text, spoiler, language, mentions, media, parts]: StoredContent = JSON.parse(stored)
  const content = {
    id,
    version,
    text,
    spoiler,
    language,
    mentions: mentions.map(([person, username]) => ({ id: BigInt(person) as AccountId, username })),
    media: media.map((one) => ({ ...one, id: BigInt(one.id) as MediaId }))
  }
  return parts === undefined ? content : PartsBlob.attach(content, PartsBlob.parse(parts))
}

const make = (redis: Redis, settings: Settings): RemotePostCache["Service"] => {
  const { copiesMax, idleMillis, keyPrefix, missingMillis, readMillis } = settings
  const allKey = `${keyPrefix}copies`
  const copyKey = (id: bigint | string) => `${keyPrefix}copy:${id}`
  const missingKey = (id: bigint | string) => `${keyPrefix}copy-missing:${id}`

  const get = async (ids: ReadonlyArray<PostId>): Promise<ReadonlyMap<PostId, CachedContent>> => {
    const found = new Map<PostId, CachedContent>()
    if (ids.length === 0) return found
    const reading = redis.pipeline()
    for (const id of ids) reading.hmget(copyKey(id), "version", "content")
    reading.mget(ids.map(missingKey))
    const replies = settled(await reading.exec())
    const missing = replies.at(-1) as ReadonlyArray<string | null>
    const counting = redis.pipeline()
    ids.forEach((id, i) => {
      const [version, stored] = replies[i] as [string | null, string | null]
      const content = version === null || stored === null ? undefined : contentOf(id, Number(version), stored)
      // A copy from before an upgrade may lack its files. Then the post is fetched again.
      if (content !== undefined && !content.media.some(Placeholder.lacksFile)) {
        found.set(id, content)
        counting.zincrby(allKey, readMillis, String(id))
      } else if (missing[i] !== null) found.set(id, "missing")
    })
    if (counting.length > 0) settled(await counting.exec())
    return found
  }

  const evict = async (now: number): Promise<void> => {
    const [count, idle] = settled(
      await redis.pipeline().zcard(allKey).zrangebyscore(allKey, "-inf", now - idleMillis, "LIMIT", 0, evictedMax)
        .exec()
    ) as [number, ReadonlyArray<string>]
    const tooMany = Math.min(evictedMax, count - copiesMax)
    const gone = tooMany > idle.length ? await redis.zrange(allKey, 0, String(tooMany - 1)) : idle
    if (gone.length === 0) return
    settled(await redis.pipeline().zrem(allKey, ...gone).unlink(...gone.map(copyKey)).exec())
  }

  const put = async (contents: ReadonlyArray<PostContent>): Promise<void> => {
    if (contents.length === 0) return
    const now = Date.now()
    const writing = redis.pipeline()
    for (const content of contents) {
      const keys = [copyKey(content.id), allKey, missingKey(content.id)]
      writing.eval(
        putScript,
        keys.length,
        ...keys,
        content.version,
        textOf(content),
        keyMillisMax,
        now,
        String(content.id)
      )
    }
    settled(await writing.exec())
    await evict(now)
  }

  const putMissing = async (ids: ReadonlyArray<PostId>): Promise<void> => {
    const writing = redis.pipeline()
    for (const id of ids) writing.unlink(copyKey(id)).set(missingKey(id), "1", "PX", missingMillis)
    settled(await writing.exec())
  }

  const drop = async (ids: ReadonlyArray<PostId>, current?: ReadonlyMap<PostId, number>): Promise<void> => {
    if (ids.length === 0) return
    const keys = [allKey, ...ids.map(copyKey)]
    const args = ids.flatMap((id) => [current?.get(id) ?? Number.MAX_SAFE_INTEGER, String(id)])
    settled(await redis.pipeline().unlink(ids.map(missingKey)).eval(dropScript, keys.length, ...keys, ...args).exec())
  }

  return {
    get: (ids) => attempt("RemotePostCache.get", () => get(ids)),
    put: (contents) => attempt("RemotePostCache.put", () => put(contents)),
    putMissing: (ids) => attempt("RemotePostCache.putMissing", () => putMissing(ids)),
    drop: (ids, current) => attemptAlways("RemotePostCache.drop", () => drop(ids, current)),
    size: attempt("RemotePostCache.size", () => redis.zcard(allKey))
  }
}

const scannedAtOnce = 1_000

/** Deletes all copies. After the restore of their owners, the same id and version may come to mean another text. */
export const clear = (settings: Connection & Pick<Settings, "keyPrefix">) =>
  Effect.scoped(Effect.flatMap(acquire(settings), (redis) =>
    attemptAlways("RemotePostCache.clear", async () => {
      const match = `${settings.keyPrefix}cop[yi]*`
      for await (const keys of redis.scanStream({ match, count: scannedAtOnce })) {
        if (keys.length > 0) await redis.unlink(keys)
      }
    })))

/** Can also start while Redis is down, since the cache can be empty. */
export const layer = (settings: Settings): Layer.Layer<RemotePostCache> =>
  Layer.effect(RemotePostCache, Effect.map(acquire(settings), (redis) => make(redis, settings)))
