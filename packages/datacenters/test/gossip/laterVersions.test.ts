/** What the loops and the outboxes do with kinds that only a later version knows. */
import { assert, describe, it } from "@effect/vitest"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Applier from "../../src/gossip/Applier.ts"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipMessage from "../../src/messages/GossipMessage.ts"
import type { ReplicatedChange } from "../../src/messages/ReplicatedChange.ts"
import * as GossipFixture from "../postgres/GossipFixture.ts"
import * as Loops from "./GossipFixture.ts"

/** A message of the east that ends with a change of kind 200, which has two bytes. */
const withNewKind = (known: ReadonlyArray<ReplicatedChange>) => {
  const countAt = GossipMessage.encode("east", []).length - 1
  return Uint8Array.of(...GossipMessage.encode("east", known).with(countAt, known.length + 1), 200, 2, 7, 7)
}

describe("beside a later version", () => {
  it.effect("a message with a new kind of change is saved and acknowledged, and its other changes are applied", () =>
    Effect.gen(function*() {
      const { apply, calls } = Loops.applied()
      const saved: Array<unknown> = []
      const saveRefused = (...row: ReadonlyArray<unknown>) => Effect.sync(() => void saved.push(row))
      const context = yield* Loops.make(LinksMemory.make(Loops.names), 1, { apply, saveRefused })
      const post = Loops.post(0)
      const arrivals = [[post], []].map((known) => Loops.arrival(withNewKind(known)))
      yield* Applier.applyAll(
        context,
        0,
        { listener: Loops.noListener, askPosts: () => {} },
        arrivals.map(({ message }) => message)
      )
      assert.deepStrictEqual(calls, [[post]])
      assert.deepStrictEqual(saved, arrivals.map(({ message }) => ["east", "unknown", message.data]))
      for (const { fate } of arrivals) assert.deepStrictEqual(fate, { acked: 1, refused: [] })
    }))

  it.effect("a comparison of a new kind of records finds none, and does not stop the others", () =>
    Effect.gen(function*() {
      const network = LinksMemory.make(Loops.names)
      yield* OwnerAnswers.start(
        yield* Loops.make(network, 0, { digest: () => Effect.succeed({ count: 7, hash: 8n, isWhole: true }) })
      )
      const { links } = yield* Loops.make(network, 1)
      const ask = (name: string, request: object) =>
        Effect.map(
          links.ask("east", name, Buffer.from(JSON.stringify(request)), 10_000),
          (data) => Buffer.from(data).toString()
        )
      const rangeOf = (kind: number) => ({ kind, from: "0", to: "9", deletedAfter: 0, later: true })
      assert.deepStrictEqual(JSON.parse(yield* ask("digest", { ranges: [rangeOf(99), rangeOf(0)], later: 1 })), {
        digests: [{ count: 0, hash: "0", isWhole: true }, { count: 7, hash: "8", isWhole: true }]
      })
      assert.strictEqual(yield* ask("facts", { _tag: "Range", range: rangeOf(99) }), "")
    }))

  it.live("rows of new kinds wait in both outboxes, and hold up no others", () =>
    Effect.gen(function*() {
      const north = yield* GossipFixture.datacenter(0)
      const ann = yield* GossipFixture.account(north, "ann")
      yield* north.run(Effect.gen(function*() {
        const [sql, outbox, gossip] = [yield* SqlClient.SqlClient, yield* OutboxStore, yield* GossipStore]
        const rows = yield* sql<{ id: bigint }>`
          INSERT INTO outbox (owner, kind, payload, claimed_until)
          VALUES (${ann.id}, 99, '{}', now()), (${ann.id}, 8, '{"later": 1}', now()) RETURNING id`
        assert.deepStrictEqual((yield* outbox.claim(10, 60_000)).map(({ task }) => task._tag), ["Unlocked"])
        const byId = yield* outbox.claimByIds(rows.map(({ id }) => id), 60_000)
        assert.deepStrictEqual(byId.map((row) => row?.task._tag), [undefined, "Unlocked"])

        // One row is free, and a later version has put the other one into the oldest batch.
        yield* sql`
          INSERT INTO gossip_outbox (destination, kind, key, payload, batch)
          SELECT -1, 99, 1, '{}', unnest(ARRAY[1, NULL])`
        const batches = yield* gossip.nextBatches(100, 1)
        assert.deepStrictEqual(batches.flatMap(({ changes }) => changes.map(({ _tag }) => _tag)), ["Account"])
        yield* gossip.acknowledgeBatches(batches.map(({ id }) => id))
        assert.strictEqual((yield* gossip.backlog).rows, 2)
      }))
    }))
})
