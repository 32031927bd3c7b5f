import { assert, describe, it } from "@effect/vitest"
import * as Placeholder from "@rookery/domain/files/Placeholder"
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { acquire } from "@rookery/store/redis/Connection"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, type Layer, Redacted } from "effect"
import { randomBytes } from "node:crypto"
import { inject } from "vitest"
import * as RemotePostCacheMemory from "../../src/memory/RemotePostCacheMemory.ts"
import type { PostContent } from "../../src/posts/PostContent.ts"
import { defaults, RemotePostCache, type RemotePostCacheSettings } from "../../src/posts/RemotePostCache.ts"
import * as RemotePostCacheRedis from "../../src/redis/RemotePostCacheRedis.ts"

const inRedis = (settings: Partial<RemotePostCacheSettings> = {}) =>
  RemotePostCacheRedis.layer({
    ...defaults,
    ...settings,
    url: Redacted.make(inject("redisUrl")),
    keyPrefix: `test ${randomBytes(6).toString("hex")} `
  })
const inMemory = (settings: Partial<RemotePostCacheSettings> = {}) =>
  RemotePostCacheMemory.layer({ ...defaults, ...settings })

const idOf = (n: number): PostId => (0x7000_0000_0000_0000n + BigInt(n)) as PostId
const content = (n: number, version = 1, text = `text ${n} of version ${version} ✓`): PostContent => ({
  id: idOf(n),
  version,
  text,
  spoiler: n % 2 === 0 ? "" : "careful",
  language: n % 2 === 0 ? null : "en",
  mentions: n % 2 === 0 ? [] : [{ id: 77n as AccountId, username: "ann" }],
  ...(n % 2 === 0 ? {} : { parts: PartsBlob.ofJson({ later: ["✓", n] })! }),
  media: n % 2 === 0 ? [] : [{
    id: 78n as MediaId,
    stem: `00/78-${"0".repeat(32)}`,
    extension: "webp",
    original: { width: 30, height: 20 },
    small: { width: 3, height: 2 },
    blurhash: "L",
    description: null,
    focus: { x: 0.1, y: -0.2 }
  }]
})

const kinds: ReadonlyArray<
  readonly [string, (settings?: Partial<RemotePostCacheSettings>) => Layer.Layer<RemotePostCache>]
> = [
  ["in memory", inMemory],
  ["in Redis", inRedis]
]

it.live("a copy in Redis that an earlier release has stored without its file is fetched again", () =>
  Effect.gen(function*() {
    const copies = yield* RemotePostCache
    const [picture] = content(1).media
    const placeholder = { ...picture, ...Placeholder.pictureAt(picture.stem) }
    yield* copies.put([{ ...content(1), media: [placeholder] }])
    assert.isEmpty(yield* copies.get([idOf(1)]))
    const file = { key: `${picture.stem}-original.bin`, name: "报告.pdf", format: "pdf", size: 9 }
    const whole = { ...content(1), media: [{ ...placeholder, file }] }
    yield* copies.put([whole])
    assert.deepStrictEqual((yield* copies.get([idOf(1)])).get(idOf(1)), whole)
  }).pipe(Effect.provide(inRedis())))

describe.each(kinds)("copies %s", (_, layerOf) => {
  const withCopies = <A, E>(
    use: (copies: RemotePostCache["Service"]) => Effect.Effect<A, E>,
    settings?: Partial<RemotePostCacheSettings>
  ) => Effect.flatMap(RemotePostCache, use).pipe(Effect.provide(layerOf(settings)))

  it.live("return the newest version of each post until they are dropped", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([content(1), content(2)])
        assert.deepStrictEqual(
          yield* copies.get([idOf(3), idOf(2), idOf(1)]),
          new Map([[idOf(2), content(2)], [idOf(1), content(1)]])
        )
        yield* copies.put([content(1, 3)])
        yield* copies.put([content(1, 2)])
        assert.deepStrictEqual((yield* copies.get([idOf(1)])).get(idOf(1)), content(1, 3))
        yield* copies.drop([idOf(1)])
        assert.deepStrictEqual([...(yield* copies.get([idOf(1), idOf(2)])).keys()], [idOf(2)])
        assert.strictEqual(yield* copies.size, 1)
      })
    ))

  it.live("stay when they are dropped with a version that they have already", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([content(1, 2), content(2, 3), content(3, 1), content(4, 2)])
        yield* copies.putMissing([idOf(5)])
        const ids = [1, 2, 3, 4, 5].map(idOf)
        yield* copies.drop(ids, new Map([1, 2, 3, 5].map((n) => [idOf(n), 2])))
        assert.deepStrictEqual([...(yield* copies.get(ids)).values()], [content(1, 2), content(2, 3)])
        assert.strictEqual(yield* copies.size, 2)
      })
    ))

  it.live("can be dropped 10,000 at a time", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([content(9_999)])
        yield* copies.drop(Array.from({ length: 10_000 }, (_, n) => idOf(n)))
        assert.strictEqual(yield* copies.size, 0)
      })
    ))

  it.live("are evicted when there are too many, starting with those that are read least", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([1, 2, 3].map((n) => content(n)))
        yield* copies.get([idOf(1), idOf(3)])
        yield* copies.get([idOf(3)])
        yield* copies.put([content(4)])
        assert.deepStrictEqual([...(yield* copies.get([1, 2, 3, 4].map(idOf))).keys()].length, 3)
        assert.isUndefined((yield* copies.get([idOf(2)])).get(idOf(2)))
        assert.strictEqual(yield* copies.size, 3)
      }), { copiesMax: 3 }))

  it.live("remember for a while that the owner has no such post, until they are dropped", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([content(1)])
        yield* copies.putMissing([idOf(1), idOf(2)])
        assert.deepStrictEqual(
          yield* copies.get([idOf(1), idOf(2)]),
          new Map([[idOf(1), "missing"], [idOf(2), "missing"]])
        )
        yield* copies.drop([idOf(2)])
        assert.deepStrictEqual([...(yield* copies.get([idOf(1), idOf(2)])).keys()], [idOf(1)])
        yield* eventually(copies.get([idOf(1)]), (found) => found.size === 0, 20_000)
        assert.strictEqual((yield* copies.get([idOf(1)])).size, 0)
      }), { missingMillis: 1_500 }))

  it.live("are evicted when nobody reads them for a long time", () =>
    withCopies((copies) =>
      Effect.gen(function*() {
        yield* copies.put([content(1), content(2)])
        yield* copies.get([idOf(2)])
        yield* eventually(Effect.andThen(copies.put([content(3)]), copies.size), (size) => size === 2, 20_000)
        assert.isDefined((yield* copies.get([idOf(2)])).get(idOf(2)))
      }), { idleMillis: 300, readMillis: 60_000 }))
})

it.live("clearing the cache in Redis removes all copies, and no other keys", () => {
  const at = { url: Redacted.make(inject("redisUrl")), keyPrefix: `test ${randomBytes(6).toString("hex")} ` }
  return Effect.gen(function*() {
    const [copies, redis] = [yield* RemotePostCache, yield* acquire(at)]
    yield* Effect.promise(() => redis.set(`${at.keyPrefix}count`, 1, "EX", 600))
    yield* copies.put([content(1, 2)])
    yield* copies.putMissing([idOf(2)])
    yield* RemotePostCacheRedis.clear(at)
    assert.deepEqual(yield* Effect.promise(() => redis.keys(`${at.keyPrefix}*`)), [`${at.keyPrefix}count`])
  }).pipe(Effect.provide(RemotePostCacheRedis.layer({ ...defaults, ...at })))
})
