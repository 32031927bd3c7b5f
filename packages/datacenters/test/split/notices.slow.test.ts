/** Tests where the new half of a split sends its notices, and for whom they are valid. */
import { assert, inject, it } from "@effect/vitest"
import * as MediaLinks from "@rookery/front/features/membersOnly/MediaLinks"
import * as Copy from "@rookery/store/backup/Copy"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import * as Notices from "../../src/split/Notices.ts"

/** Returns the paths that get notices within two rounds, and whether the notices have a signature by `keys`. */
const sent = Effect.fnUntraced(function*(keys) {
  const seen = []
  const server = createServer(({ headers, url }, response) => {
    const notice = headers[Notices.header]
    seen.push(`${url} ${notice === Notices.noticeOf(keys, "a", "b", Number(notice.split(" ")[2]))}`)
    response.end()
  }).listen(0, "127.0.0.1")
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  yield* Effect.promise(() => once(server, "listening"))
  const url = `http://127.0.0.1:${server.address().port}`
  yield* Notices.send({
    datacenters: { own: 1, names: ["a", "b"], splits: [{ from: 0, to: 1 }] },
    links: { state: () => ({ connected: false }) },
    fronts: [[`${url}/front`], []]
  }, `${url}/public`)
  yield* eventually(Effect.sync(() => seen.filter((one) => one.startsWith("/front"))), ({ length }) => length >= 2)
  return [...new Set(seen)]
}, Effect.scoped)

it.live("a staging copy sends no notice that its original accepts, and none to the public address", () =>
  Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
    Effect.gen(function*() {
      const keys = yield* MediaLinks.secretsOf(yield* InstanceStore)
      assert.sameMembers(yield* sent(keys), ["/front/health true", "/public/health true"])
      yield* Copy.mark("staging")
      assert.sameMembers(yield* sent(keys), ["/front/health false"])
    }).pipe(Effect.provide(TestCluster.stores(url, "notices test")))))
