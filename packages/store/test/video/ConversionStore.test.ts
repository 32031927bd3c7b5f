import { assert, describe, inject, it } from "@effect/vitest"
import { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ConversionStore } from "../../src/video/ConversionStore.ts"

const minute = 60_000

describe("the queue of conversions", () => {
  it.live("alternates between accounts, and lets only the last attempt finish", () =>
    Effect.scoped(Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
      Effect.gen(function*() {
        const [store, sql] = [yield* ConversionStore, yield* SqlClient.SqlClient]
        const add = (account: bigint, id: bigint, needsFfmpeg = false) =>
          Effect.andThen(
            sql`INSERT INTO media (id, account, purpose, objects, shown, expires_at)
              VALUES (${id}, ${account}, 0, '{preview,source}', '{}', now() + interval '1 day')`,
            store.add({
              id: MediaId.make(id),
              account: AccountId.make(account),
              source: "source",
              format: "mov",
              needsFfmpeg
            })
          )
        for (const [account, id] of [[1n, 11n], [1n, 12n], [1n, 13n], [2n, 21n], [2n, 22n]] as const) {
          yield* add(account, id)
        }
        const order = []
        for (let job; (job = yield* store.claim(true, minute)) !== undefined;) {
          order.push(job.id)
          if (job.id === 21n) yield* add(3n, 31n)
          yield* store.remove(job)
        }
        assert.deepStrictEqual(order, [11n, 21n, 12n, 31n, 22n, 13n])

        yield* add(4n, 41n, true)
        yield* add(4n, 42n)
        assert.isUndefined(yield* store.claim(false, minute))
        const dead = (yield* store.claim(true, 0))!
        assert.isTrue(yield* store.addObject(dead, "half"))
        yield* store.release((yield* store.claim(true, minute))!, 0)
        const last = (yield* store.claim(true, minute))!
        assert.deepInclude(last, { id: 41n, attempts: 2, source: "source" })
        assert.isUndefined(yield* store.claim(true, minute), "one job of an account at a time")

        const clip = { type: "audio", key: "whole", seconds: 1, bitrate: 1 } as const
        yield* store.fail(dead, "stale")
        assert.deepStrictEqual([yield* store.renew(dead, minute), yield* store.finish(dead, clip)], [false, false])
        assert.isUndefined(yield* store.leftovers(last))
        assert.isTrue((yield* store.addObject(last, "whole")) && (yield* store.finish(last, clip)))
        assert.sameMembers([...(yield* store.leftovers(last))!], ["source", "half"])
        yield* store.remove(last)

        const unwanted = (yield* store.claim(false, minute))!
        yield* sql`DELETE FROM media WHERE id = 42`
        assert.isFalse(yield* store.renew(unwanted, minute))
        assert.deepStrictEqual(yield* store.leftovers(unwanted), ["source"])
      }).pipe(Effect.provide(TestCluster.stores(url, "test"))))))
})
