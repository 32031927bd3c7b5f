/** Storage of picture bytes. The folder and the bucket behave in the same way. */
import { assert, describe, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import * as Metrics from "@rookery/observe/Metrics"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Effect, Exit, Layer, Redacted, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import { MediaStore } from "../../src/media/MediaStore.ts"
import * as MediaStoreFolder from "../../src/media/MediaStoreFolder.ts"
import * as MediaStoreS3 from "../../src/media/MediaStoreS3.ts"

const access = {
  bucket: "pictures",
  region: "eu-test-1",
  accessKeyId: "AKIATEST",
  secretAccessKey: "a secret/with+signs"
}

const settingsFor = (server: TestObjectServer.TestObjectServer): MediaStoreS3.Settings => ({
  ...access,
  endpoint: server.endpoint,
  secretAccessKey: Redacted.make(access.secretAccessKey),
  pathStyle: true
})

const tempFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-media-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

const folderLayer = Layer.unwrap(
  Effect.map(tempFolder, (folder) => MediaStoreFolder.layer(join(folder, "below", "media")))
)
const s3Layer = Layer.unwrap(
  Effect.map(TestObjectServer.make(access), (server) => MediaStoreS3.layer(settingsFor(server)))
)

const keyOf = (id: bigint, form: Media.Form = "original") =>
  Media.keyOf(Media.stemOf(id, "0123456789abcdef".repeat(2)), form, "webp")
const bytesOf = (stream: Readable) => Effect.promise(() => buffer(stream))

for (const [name, layer] of [["a folder", folderLayer], ["a bucket", s3Layer]] as const) {
  describe(`pictures in ${name}`, () => {
    it.live("can be listed with their sizes", () =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        assert.isEmpty(yield* Stream.runCollect(store.list))
        const objects = [1, 2, 3, 4, 5].map((size) => ({ key: keyOf(BigInt(size)), size }))
        for (const { key, size } of objects) yield* store.put(key, Buffer.alloc(size))
        assert.sameDeepMembers(yield* Stream.runCollect(store.list), objects)
      }).pipe(Effect.provide(layer)))

    it.live("can be empty, as an attached file can", () =>
      Effect.gen(function*() {
        const [store, path] = [yield* MediaStore, join(yield* tempFolder, "empty")]
        yield* Effect.promise(() => writeFile(path, ""))
        yield* store.put(keyOf(1n), Buffer.alloc(0))
        yield* store.putFile(keyOf(2n), path)
        for (const found of [yield* store.get(keyOf(1n)), yield* store.get(keyOf(2n), { start: 0 })]) {
          assert.deepStrictEqual([found!.total, found!.end, yield* bytesOf(found!.bytes)], [0, -1, Buffer.alloc(0)])
        }
      }).pipe(Effect.scoped, Effect.provide(layer)))

    it.live("can be read completely or in part, until they are removed", () =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        const key = keyOf(7n)
        assert.isUndefined(yield* store.get(key))
        yield* store.put(key, Buffer.from("0123456789"))
        const whole = (yield* store.get(key))!
        assert.deepStrictEqual([whole.total, whole.start, whole.end], [10, 0, 9])
        assert.strictEqual(String(yield* bytesOf(whole.bytes)), "0123456789")
        const ranges = [
          [{ start: 3 }, 3, 9],
          [{ start: 2, end: 4 }, 2, 4],
          [{ start: 8, end: 99 }, 8, 9],
          [{ start: 10 }, 0, 9],
          [{ last: 3 }, 7, 9],
          [{ last: 99 }, 0, 9]
        ] as const
        for (const [range, start, end] of ranges) {
          const part = (yield* store.get(key, range))!
          assert.deepStrictEqual([part.total, part.start, part.end], [10, start, end])
          assert.strictEqual(String(yield* bytesOf(part.bytes)), "0123456789".slice(start, end + 1))
        }
        yield* store.put(keyOf(8n, "small"), Buffer.from("x"))
        yield* store.remove([key, keyOf(9n)])
        yield* store.remove([key])
        assert.isUndefined(yield* store.get(key))
        assert.strictEqual((yield* store.get(keyOf(8n, "small")))!.total, 1)
      }).pipe(Effect.scoped, Effect.provide(layer)))

    it.live("can come from a file", () =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        const [path, bytes] = [join(yield* tempFolder, "clip"), randomBytes(300_000)]
        const key = keyOf(7n).replace(".webp", ".mp4")
        assert.strictEqual((yield* Effect.flip(store.putFile(key, path))).operation, "MediaStore.put")
        assert.isUndefined(yield* store.get(key))
        yield* Effect.promise(() => writeFile(path, bytes))
        yield* store.putFile(key, path)
        assert.isTrue(bytes.equals(yield* bytesOf((yield* store.get(key))!.bytes)))
      }).pipe(Effect.scoped, Effect.provide(layer)))

    it.live("accept only valid object keys", () =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        for (const key of [
          "../../etc/passwd",
          "/etc/passwd",
          "01/../../x",
          `${keyOf(7n)}/..`,
          "",
          `${keyOf(7n)}\n`,
          keyOf(7n).replace(".webp", ".svg")
        ]) {
          assert.isUndefined(yield* store.get(key), key)
          assert.isTrue(Exit.isFailure(yield* Effect.exit(store.put(key, Buffer.from("x")))), key)
          assert.isTrue(Exit.isFailure(yield* Effect.exit(store.remove([key]))), key)
        }
      }).pipe(Effect.scoped, Effect.provide(layer)))
  })
}

describe("the folder", () => {
  it.live("ignores files that were not written completely, and removes them", () =>
    Effect.scoped(Effect.gen(function*() {
      const folder = yield* tempFolder
      yield* Effect.gen(function*() {
        const store = yield* MediaStore
        const key = keyOf(7n)
        yield* store.put(key, Buffer.from("x"))
        yield* Effect.promise(() => writeFile(join(folder, `${keyOf(8n)}.part`), "half"))
        assert.isUndefined(yield* store.get(keyOf(8n)))
        yield* store.remove([key, keyOf(8n)])
        assert.deepStrictEqual(yield* Effect.promise(() => readdir(join(folder, "01"))), [])
      }).pipe(Effect.provide(MediaStoreFolder.layer(folder)))
    })))
})

describe("the bucket", () => {
  const withServer = <A, E>(
    use: (server: TestObjectServer.TestObjectServer) => Effect.Effect<A, E, MediaStore>,
    change: Partial<MediaStoreS3.Settings> = {}
  ) =>
    Effect.scoped(
      Effect.flatMap(
        TestObjectServer.make(access),
        (server) => use(server).pipe(Effect.provide(MediaStoreS3.layer({ ...settingsFor(server), ...change })))
      )
    )

  it.live("gets the content type and cache header of each object, and gets another request if it is busy", () =>
    withServer((server) =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        server.failNext(2)
        yield* store.put(keyOf(7n), Buffer.from("x"))
        assert.deepStrictEqual(server.objects.get(keyOf(7n))?.headers, {
          "content-type": "image/webp",
          "cache-control": "public, max-age=31536000, immutable"
        })
        server.failNext(3)
        const failure = yield* Effect.flip(store.get(keyOf(7n)))
        assert.strictEqual(failure.operation, "MediaStore.get")
        assert.strictEqual((yield* store.get(keyOf(7n)))!.total, 1)
      })
    ))

  it.live("closes its breaker when the store says that an object is missing", () =>
    withServer((server) =>
      Effect.gen(function*() {
        const missing = (yield* MediaStore).get(keyOf(8n))
        const open = Metrics.breakersOpen.at("media")
        const before = open.value
        server.failNext(Number.POSITIVE_INFINITY)
        yield* Effect.replicateEffect(Effect.flip(missing), 2)
        assert.strictEqual(open.value, before + 1)
        server.failNext(0)
        assert.isUndefined(yield* missing)
        assert.strictEqual(open.value, before)
      })
    ))

  it.live("refuses a request with a wrong signature", () =>
    withServer((server) =>
      Effect.gen(function*() {
        const store = yield* MediaStore
        const failure = yield* Effect.flip(store.put(keyOf(7n), Buffer.from("x")))
        assert.match(String(failure.cause), /403.*SignatureDoesNotMatch/)
        assert.strictEqual(server.objects.size, 0)
      }), { secretAccessKey: Redacted.make("another") }))
})
