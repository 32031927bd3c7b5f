/** Messages and rows as a later version may write them, by the rules in docs/development/compatibility.md. */
import { assert, describe, it } from "@effect/vitest"
import * as Envelope from "@rookery/bus/nats/Envelope"
import * as SingleProcessFile from "@rookery/cluster/local/SingleProcessFile"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as ByteCodec from "@rookery/datacenters/messages/ByteCodec"
import * as Extensions from "@rookery/datacenters/messages/Extensions"
import * as GossipMessage from "@rookery/datacenters/messages/GossipMessage"
import * as PostContentCodec from "@rookery/datacenters/messages/PostContentCodec"
import * as PostHistoryCodec from "@rookery/datacenters/messages/PostHistoryCodec"
import type { ReplicatedChange } from "@rookery/datacenters/messages/ReplicatedChange"
import * as ReplicatedChangeCodec from "@rookery/datacenters/messages/ReplicatedChangeCodec"
import * as ReplicationRequests from "@rookery/datacenters/messages/requests/ReplicationRequests"
import * as VoteRequests from "@rookery/datacenters/messages/requests/VoteRequests"
import * as Cursor from "@rookery/front/features/streaming/Cursor"
import * as BusMessages from "@rookery/protocol/BusMessages"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as EventBatch from "@rookery/protocol/EventBatch"
import * as PageBatch from "@rookery/protocol/PageBatch"
import * as Relationships from "@rookery/protocol/Relationships"
import { Effect, Schema } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import { blocks, makeValues, seed } from "./MessageValues.ts"

const south = Datacenters.make(blocks, "south")

/** Adds a field to the whole message, and one to its first item. */
const extended = (message: Uint8Array) => {
  const out = ByteCodec.writer()
  Extensions.put(out, { field: 77, item: Extensions.wholeMessage, value: Uint8Array.of(1, 2, 3) })
  Extensions.put(out, { field: 1_000, item: 1, value: new Uint8Array(300).fill(255) })
  return Buffer.concat([message, ByteCodec.bytesOf(out)])
}

/** A gossip message in which each `"later"` is a change of a new kind. */
const gossipOf = (origin: string, changes: ReadonlyArray<ReplicatedChange | "later">) => {
  const out = ByteCodec.writer()
  ByteCodec.putByte(out, GossipMessage.version)
  ByteCodec.putText(out, origin)
  ByteCodec.putNumber(out, changes.length)
  for (const change of changes) {
    if (change !== "later") ReplicatedChangeCodec.put(out, change)
    else {
      ByteCodec.putByte(out, 200)
      ByteCodec.putBlock(out, new Uint8Array(150).fill(3))
    }
  }
  return ByteCodec.bytesOf(out)
}

const words = (...values: ReadonlyArray<number>) => new Uint8Array(Uint32Array.from(values).buffer)

describe(`between datacenters (seed ${seed})`, () => {
  it("new fields are ignored, and so is anything else after the last item", () => {
    const { changes, content, north, revision } = makeValues()
    const [sent, id, revisions] = [changes(), north(), [revision(), revision()]]
    const [wants, answer] = [[{ id, version: 1 }], { contents: [content(), content()], later: [id] }]
    for (const later of [extended, (message: Uint8Array) => Buffer.concat([message, Uint8Array.of(255, 0, 9)])]) {
      assert.deepStrictEqual(GossipMessage.decode(south, 0, later(GossipMessage.encode("north", sent))), {
        _tag: "Changes",
        changes: sent
      })
      assert.deepStrictEqual(PostContentCodec.decodeWants(later(PostContentCodec.encodeWants(wants))), wants)
      assert.deepStrictEqual(PostContentCodec.decodeAnswer(later(PostContentCodec.encodeAnswer(answer))), answer)
      assert.deepStrictEqual(
        PostContentCodec.decodeOwnerAnswer(south, 0, later(PostContentCodec.encodeOwnerAnswer("north", sent, answer)))
          .answer,
        answer
      )
      assert.strictEqual(PostHistoryCodec.decodeRequest(later(PostHistoryCodec.encodeRequest(id))), id)
      assert.deepStrictEqual(PostHistoryCodec.decodeAnswer(later(PostHistoryCodec.encodeAnswer(revisions))), revisions)
    }
  })

  it("a later version finds its field by item", () => {
    const found = Extensions.take(ByteCodec.reader(extended(new Uint8Array())), 1_000)
    assert.deepStrictEqual([...found].map(([item, value]) => [item, value.length]), [[1, 300]])
  })

  it("new flags are ignored", () => {
    const { changes, revision } = makeValues()
    for (const change of changes().filter(({ _tag }) => ["Follow", "Block", "Like"].includes(_tag))) {
      const bytes = GossipMessage.encode("north", [change])
      bytes[bytes.length - 1]! |= 0xf0
      assert.deepStrictEqual(GossipMessage.decode(south, 0, bytes), { _tag: "Changes", changes: [change] })
    }
    const revisions = [{ ...revision(), at: 1 }]
    const bytes = PostHistoryCodec.encodeAnswer(revisions)
    bytes[2]! |= 0xf0
    assert.deepStrictEqual(PostHistoryCodec.decodeAnswer(bytes), revisions)
  })

  it("an unknown visibility or verdict shows a post to nobody new", () => {
    const { north, post, south: own } = makeValues()
    const [hidden, answer] = [post(), { _tag: "Answer", follower: own(), followee: north(), version: 1 }]
    const later = [{ ...hidden, visibility: 4 }, { ...answer, verdict: 4 }] as Array<ReplicatedChange>
    const narrowest = [{ ...hidden, visibility: 3 }, { ...answer, verdict: 3 }] as Array<ReplicatedChange>
    assert.deepStrictEqual(GossipMessage.decode(south, 0, GossipMessage.encode("north", later)), {
      _tag: "Changes",
      changes: narrowest
    })
  })

  it("a change of a new kind is skipped, but the limits of a message still hold", () => {
    const changes = makeValues().changes()
    const message = gossipOf("north", ["later", ...changes, "later"])
    assert.deepStrictEqual(GossipMessage.decode(south, 0, message), { _tag: "Changes", changes, unknown: 2 })
    const length = Buffer.alloc(4)
    length.writeUInt32BE(message.length)
    const page = ReplicationRequests.decodeChanges(south, 0, Buffer.concat([length, message]))
    assert.deepStrictEqual(page, { _tag: "Changes", changes, unknown: 2 })
    for (const wrong of [message.subarray(0, -1), Buffer.concat([message, new Uint8Array(GossipMessage.bytesMax)])]) {
      assert.deepStrictEqual(GossipMessage.decode(south, 0, wrong), { _tag: "Refused", reason: "malformed" })
    }
  })

  it("a vote with a new result does not count, and does not fail the others", () => {
    const votes = ["Later", "Counted"].map((result) => ({ result, ballot: 0, choices: 0, later: 1 }))
    const answer = Schema.decodeSync(VoteRequests.votes.answer)(JSON.stringify({ votes, polls: "" }))
    assert.deepStrictEqual(answer.votes.map(({ result }) => result), ["NotFound", "Counted"])
  })
})

describe("inside a cluster", () => {
  it("records of new kinds in word batches are skipped", () => {
    const seen: Array<string> = []
    const note = (step: string) => ({ lo }: DeliveryBatch.RecordView) => void seen.push(`${step} ${lo}`)
    const batch = words(1, 10, 0, 0, 0, 1, 7, /* new: */ 99, 11, 0, 0, 0, 2, 1, 1, /* known: */ 3, 12, 0, 0, 0, 0)
    DeliveryBatch.decode(batch, note("visit"), { readersMax: 100, visit: note("ahead"), end: () => {} })
    assert.deepStrictEqual(seen, ["ahead 10", "ahead 12", "visit 10", "visit 12"])
    assert.deepStrictEqual(EventBatch.decode(words(99, 11, 0, 0, 2, 1, 1, /* known: */ 2, 12, 0, 5, 1, 7)), [
      { kind: 2, postId: 12n, authorNo: 5, people: [7] }
    ])
    assert.deepStrictEqual(
      PageBatch.decodeAnswers(words(0, 1, 12, 0, 5, /* extension: */ 256, 1, 1, 1, 1, /* new: */ 99, 1, 13, 0, 5)),
      [
        { status: PageBatch.statuses.ok, entries: [{ id: 12n, authorNo: 5 }] },
        { status: PageBatch.statuses.unavailable, entries: [] }
      ]
    )
  })

  it.effect("the bus skips new messages and events, but not the known parts beside them", () =>
    Effect.gen(function*() {
      const decode = (message: object) => Effect.fromResult(BusMessages.parseInvalidation(JSON.stringify(message)))
      const changed = { _tag: "PostChanged", postIds: ["1"] } as const
      assert.isUndefined(yield* decode({ _tag: "Later" }))
      assert.deepStrictEqual(yield* decode({ ...changed, later: 1, event: { kind: "later", accountId: "2" } }), changed)
      assert.isTrue(yield* Effect.isFailure(decode({ _tag: "PostChanged" })), "a broken message is still reported")

      const event = { kind: "update", postId: "1", topics: ["public"], people: [] } as const
      assert.deepStrictEqual(
        yield* BusMessages.decodePublicTimelineEvent(JSON.stringify({ ...event, later: 1 })),
        event
      )
      const moves = { closed: [{ person: 1, since: 2, sent: [[99, "3", 4], [1, "5", 6]], later: 1 }], resumed: [] }
      assert.deepStrictEqual(Schema.decodeSync(BusMessages.StreamMoves)(JSON.stringify(moves)).closed, [{
        person: 1,
        since: 2,
        sent: [[1, 5n, 6]]
      }])

      const envelope = Envelope.encode({ kind: "message", sender: 1n, number: 2, data: Uint8Array.of(3) })
      assert.include(Envelope.decode(envelope.with(1, 99)), { kind: "heartbeat", number: 2 })
    }))

  it("an actor's answer may have new fields and reasons", () => {
    const suggestion = { no: 1, followedBy: { count: 0, people: [] } }
    const answer = Schema.decodeUnknownSync(Relationships.Suggest.successSchema)([{
      ...suggestion,
      reason: "later",
      later: 1
    }])
    assert.deepStrictEqual<unknown>(answer, [{ ...suggestion, reason: "popular" }])
  })

  it("a stream continues from a cursor with new fields and kinds", () => {
    assert.deepStrictEqual(Cursor.decode("812-12-5-1795000000000.12-6.1-7~later-1.2"), {
      position: { transaction: 812n, kind: 12, id: 5n, millis: 1_795_000_000_000 },
      pending: [{ kind: 1, id: 7n }]
    })
  })

  it.live("a state file may have new fields", () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const entry = { pid: process.pid, postgresUrl: "postgres://localhost/rookery", url: "http://localhost:3000" }
      yield* Effect.promise(() => writeFile(join(folder, "one.json"), JSON.stringify({ ...entry, later: 1 })))
      assert.deepStrictEqual(yield* Effect.promise(() => SingleProcessFile.read(folder)), entry)
    }))
})
