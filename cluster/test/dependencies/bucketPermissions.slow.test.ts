/** A bucket that answers as Amazon does to a key with few permissions. */
import { assert, describe, it } from "@effect/vitest"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Context, Effect, Layer } from "effect"
import * as MediaStorage from "../../src/dependencies/MediaStorage.ts"
import { keyOf, open, settingsOf } from "./Buckets.ts"
import { degradedOnceUp, reasonLog, retryPolicy } from "./Servers.ts"

type Denied = NonNullable<TestObjectServer.Options["denied"]>

const bucketThatDenies = Effect.fnUntraced(function*(denied: Denied) {
  const access = { bucket: "b", region: "us-east-1", accessKeyId: "AKIA", secretAccessKey: "s", denied }
  const server = yield* TestObjectServer.make(access)
  const env = { S3_ENDPOINT: server.endpoint, S3_BUCKET: "b", S3_ACCESS_KEY_ID: "AKIA", S3_SECRET_ACCESS_KEY: "s" }
  return { access, env, server }
})

describe("a bucket", () => {
  it.live("that may not be listed still tells missing objects from existing ones", () =>
    Effect.scoped(Effect.gen(function*() {
      const { env, server } = yield* bucketThatDenies(["list"])
      const { store } = yield* open(env)
      yield* store.put(keyOf(1), Buffer.from("x"))
      assert.isUndefined(yield* store.get(keyOf(2)))
      assert.strictEqual((yield* store.get(keyOf(1)))!.total, 1)
      assert.deepStrictEqual([...server.objects.keys()], [keyOf(1)])
    })))

  it.live("that may not be read never says that an object is missing", () =>
    Effect.scoped(Effect.gen(function*() {
      for (const denied of [["get"], ["get", "list"]] as const) {
        const { env, server } = yield* bucketThatDenies(denied)
        const { store } = yield* open(env)
        yield* store.put(keyOf(1), Buffer.from("x"))
        assert.include((yield* Effect.flip(store.get(keyOf(1)))).message, "403: AccessDenied")
        assert.deepStrictEqual([...server.objects.keys()], [keyOf(1)])
      }
    })))

  it.live("counts as down while it takes no writes or is gone, and keeps nothing of the checks", () =>
    Effect.scoped(Effect.gen(function*() {
      const { access, env, server } = yield* bucketThatDenies(["delete"])
      const log = reasonLog()
      const layer = MediaStorage.layerWatched({ kind: "s3", settings: yield* settingsOf(env) }, retryPolicy)
      const store = Context.get(yield* Layer.build(Layer.provide(layer, log.layer)), MediaStore)
      assert.deepStrictEqual(yield* degradedOnceUp("media", 0), ["media"])
      assert.include(log.reasons.at(-1), "DeleteObject failed with status 403")
      access.denied = ["list"]
      assert.isEmpty(yield* degradedOnceUp("media", 1))
      access.bucket = "renamed"
      yield* Effect.flip(store.get(keyOf(1)))
      yield* degradedOnceUp("media", 0)
      assert.include(log.reasons.at(-1), "NoSuchBucket")
      assert.strictEqual(server.objects.size, 0)
    })))
})
