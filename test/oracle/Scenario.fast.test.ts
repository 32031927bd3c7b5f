/** Tests the check of I6 itself. Reads of one person can overlap, since a block reads the homes of both people. */
import { assert, it } from "@effect/vitest"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import * as Client from "@rookery/testkit/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { inject } from "vitest"
import { newest, perform } from "./Perform.ts"
import * as Scenario from "./Scenario.ts"

const plain = { replyTo: null, repostOf: null, quoteOf: null, group: null, tag: null, mentioned: null, again: false }

const run = Effect.gen(function*() {
  const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
  const scenario = yield* Scenario.make(client, "overlap", 1)
  const [reader] = scenario.people
  const publishAndRead = (post) =>
    perform(scenario, { ...plain, _tag: "Publish", by: 0, post, visibility: "public", quotePolicy: "public" })
  const check = (answer) => Scenario.readPage({ ...scenario, client: { home: () => answer } }, reader, newest(40))

  yield* publishAndRead(0)
  const overtaken = yield* check(Effect.tap(client.home(reader, newest(40)), publishAndRead(1)))
  assert.deepStrictEqual(overtaken.map(({ id }) => id), [scenario.posts[0]])

  const { message } = yield* Effect.flip(check(Effect.succeed(overtaken)))
  assert.include(message, "(I6)")
  assert.include(message, `"missing": "${scenario.posts[1]}"`)
})

it.live("a page must have what was read before its request, but not what a later request read first", () =>
  Effect.gen(function*() {
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const snapshots = SnapshotStoreMemory.layer({ entriesMax: 100, ttlSeconds: 60 })
    yield* Effect.provide(run, TestCluster.layer({ databaseUrl, snapshots }))
  }))
