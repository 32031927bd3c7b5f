import { assert, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import * as Remains from "@rookery/store/erasure/Remains"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import * as Restore from "../../src/backup/Restore.ts"
import { makeServer } from "./Nights.ts"

it.live(
  "files that only the replaced database names are erased once the restore cannot be undone",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer({})
      const { media, provide, sql } = server
      const goBack = ({ address }) =>
        provide(
          Effect.flatMap(
            Restore.check(address, () => {}),
            (one) => Restore.restore(one, { replace: true, onStep() {} })
          )
        )
      const put = Effect.fnUntraced(function*(id, letter) {
        const key = Media.keyOf(Media.stemOf(id, letter.repeat(32)), "original", "jpg")
        return yield* Effect.as(media.put(key, server.files.get(saved)), key)
      })
      const sweepAfter = Effect.fnUntraced(function*(days) {
        yield* sql`UPDATE media SET expires_at = expires_at - ${days}::int * interval '1 day'`
        yield* provide(Effect.provideServiceEffect(sweepMedia, AttachmentStore, AttachmentStore.make))
        return keys.filter((key) => existsSync(server.pathOf(key)))
      })

      const saved = yield* server.add()
      const monday = yield* server.night()
      const later = yield* server.add()
      const [converted, evidence, foreign] = [yield* put(1n, "a"), yield* put(7n, "b"), yield* put(9n, "c")]
      const keys = [saved, later, converted, evidence, foreign]
      yield* sql`UPDATE media SET objects = objects || ${converted}::text WHERE id = 1`
      yield* sql`INSERT INTO kept_files VALUES ('reported', ${evidence})`
      const tuesday = yield* server.night()

      yield* goBack(monday)
      const { found } = yield* provide(Remains.of(1n, { objects: media }))
      assert.strictEqual(found.find(({ place }) => place === "media store").count, 3)
      assert.deepStrictEqual(yield* sweepAfter(6), keys)
      yield* goBack(tuesday)
      assert.deepStrictEqual(yield* sweepAfter(8), keys)

      yield* goBack(monday)
      yield* goBack(monday)
      assert.strictEqual((yield* server.night()).missing, 0)
      assert.deepStrictEqual(yield* sweepAfter(8), [saved, foreign])
    }),
  300_000
)
