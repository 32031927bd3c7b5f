/** Pictures in a real S3 server. */
import { assert, describe, it } from "@effect/vitest"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import * as LargeObjects from "@rookery/store/s3/LargeObjects"
import * as Requests from "@rookery/store/s3/Requests"
import { Effect, Exit, Layer, Scope, Stream } from "effect"
import { randomBytes } from "node:crypto"
import dns from "node:dns"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import { buffer, text } from "node:stream/consumers"
import { afterAll, beforeAll, beforeEach, vi } from "vitest"
import * as MediaStorage from "../../src/dependencies/MediaStorage.ts"
import * as Seaweed from "../../src/servers/Seaweed.ts"
import { keyOf, open, settingsOf } from "./Buckets.ts"
import { folder, reasonLog, retryPolicy, untilOk } from "./Servers.ts"

const scope = Scope.makeUnsafe()
let port = 0

const envOf = (bucket: string, key = "admin", host = "127.0.0.1") => ({
  S3_ENDPOINT: `http://${host}:${port}`,
  S3_BUCKET: bucket,
  S3_ACCESS_KEY_ID: key,
  S3_SECRET_ACCESS_KEY: "secret"
})

const prepare = Effect.gen(function*() {
  port = yield* Seaweed.start(yield* folder)
  const s3 = Requests.makeClient(yield* settingsOf(envOf("pictures")))
  yield* untilOk(s3("create the bucket", "CreateBucket", {}))
})

beforeAll(() => Seaweed.isAvailable ? Effect.runPromise(Scope.provide(prepare, scope)) : undefined, 300_000)
beforeEach(({ skip }) => skip(!Seaweed.isAvailable, "install micromamba, or put SeaweedFS's `weed` into PATH"))
afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))

/** Makes every name lead to loopback, and returns the names that were looked up. */
const resolveToLoopback = Effect.gen(function*() {
  const names = new Set<string>()
  const lookup = dns.lookup as (name: string, ...rest: Array<unknown>) => void
  const replacement = (name: string, ...rest: Array<unknown>) => {
    names.add(name)
    lookup("127.0.0.1", ...rest)
  }
  const spy = vi.spyOn(dns, "lookup").mockImplementation(replacement)
  yield* Effect.addFinalizer(() => Effect.sync(() => spy.mockRestore()))
  return names
})

describe("SeaweedFS", () => {
  it.live("stores, lists and deletes pictures with the bucket in the host name", () =>
    Effect.scoped(Effect.gen(function*() {
      const names = yield* resolveToLoopback
      const { probes, store } = yield* open(envOf("pictures", "admin", Seaweed.domain))
      yield* probes.takesWrites
      yield* untilOk(store.put(keyOf(1), Buffer.from("0123456789")))
      const part = (yield* store.get(keyOf(1), { start: 2, end: 4 }))!
      assert.deepStrictEqual([part.total, yield* Effect.promise(() => text(part.bytes))], [10, "234"])
      const whole = (yield* store.get(keyOf(1), { start: 10 }))!
      assert.strictEqual(yield* Effect.promise(() => text(whole.bytes)), "0123456789")
      assert.deepStrictEqual(yield* Stream.runCollect(store.list), [{ key: keyOf(1), size: 10 }])
      yield* store.remove([keyOf(1), keyOf(2)])
      assert.isUndefined(yield* store.get(keyOf(1)))
      assert.include([...names], `pictures.${Seaweed.domain}`)
    })))

  it.live("takes a file as a stream, and a large object in parts", () =>
    Effect.scoped(Effect.gen(function*() {
      const [path, bytes] = [join(yield* folder, "clip"), randomBytes(9 * 2 ** 20)]
      yield* Effect.promise(() => writeFile(path, bytes))
      const { store } = yield* open(envOf("pictures"))
      yield* untilOk(store.putFile(keyOf(4), path))
      const stored = (yield* store.get(keyOf(4)))!
      assert.isTrue(bytes.equals(yield* Effect.promise(() => buffer(stored.bytes))))
      yield* store.remove([keyOf(4)])

      const s3 = Requests.makeClient(yield* settingsOf(envOf("pictures")))
      yield* LargeObjects.write(s3, "a b/ü", Stream.make(bytes), { partBytes: 5 * 2 ** 20, tooLarge: "" })
      const ranges = yield* Stream.runCollect(LargeObjects.read(s3, "a b/ü"))
      assert.isTrue(bytes.equals(Buffer.concat(ranges.map((range) => range.bytes))))
      yield* s3("test", "CreateMultipartUpload", { Key: "a b/unfinished" })
      assert.lengthOf((yield* s3("test", "ListMultipartUploads", {})).Uploads!, 1)
      yield* LargeObjects.abortUploads(s3, "a b/")
      assert.isUndefined((yield* s3("test", "ListMultipartUploads", {})).Uploads)
    })))

  it.live("works with a key that may not list the bucket", () =>
    Effect.gen(function*() {
      const { probes, store } = yield* open(envOf("pictures", "unlisted"))
      assert.isFalse(yield* probes.mayList)
      yield* probes.takesWrites
      assert.isUndefined(yield* store.get(keyOf(3)))
    }))

  it.live("with a mistyped bucket stops the start, and lets the sweep forget nothing", () =>
    Effect.scoped(Effect.gen(function*() {
      const settings = yield* settingsOf(envOf("pictrues"))
      const layer = Layer.provide(MediaStorage.layerWatched({ kind: "s3", settings }, retryPolicy), reasonLog().layer)
      const { message } = yield* Effect.flip(Layer.build(layer))
      assert.match(message, /^The bucket pictrues at .*NoSuchBucket.*; create the bucket, or correct S3_BUCKET$/)

      const { probes, store } = yield* open(envOf("pictrues"))
      const forgotten: Array<unknown> = []
      const sweep = sweepMedia.pipe(
        Effect.provideService(MediaStore, store),
        Effect.provide(Layer.mock(AttachmentStore, {
          markExpired: () => Effect.succeed([{ id: 1n as never, objects: [keyOf(1)] }]),
          deleteExpired: (ids) => Effect.sync(() => void forgotten.push(...ids))
        }))
      )
      for (const use of [probes.takesWrites, store.get(keyOf(1)), sweep]) {
        assert.include((yield* Effect.flip(Effect.asVoid(use))).message, "NoSuchBucket")
      }
      assert.isEmpty(forgotten)
    })))
})
