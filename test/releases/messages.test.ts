/** The previous release and the current code read each other's messages. Repeat a failure with `ROOKERY_SEED=…`. */
import { assert, describe, inject, it } from "@effect/vitest"
import type * as Envelope from "@rookery/bus/nats/Envelope"
import type * as Datacenters from "@rookery/datacenters/Datacenters"
import type * as Gossip from "@rookery/datacenters/messages/GossipMessage"
import type * as Contents from "@rookery/datacenters/messages/PostContentCodec"
import type * as Histories from "@rookery/datacenters/messages/PostHistoryCodec"
import { entryBytes } from "@rookery/domain/timelines/EntryBytes"
import type * as Cursor from "@rookery/front/features/streaming/Cursor"
import type * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import type * as EventBatch from "@rookery/protocol/EventBatch"
import type * as PageBatch from "@rookery/protocol/PageBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import type * as SnapshotStoreRedis from "@rookery/store/timelines/SnapshotStoreRedis"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import { Arbitrary, Effect, Redacted, Result, Schema } from "effect"
import type { Entity } from "effect/cluster"
import { type Rpc, RpcSchema } from "effect/rpc"
import { blocks, makeValues, seed } from "./MessageValues.ts"
import { current, type Load, released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const rounds = 50

const codecsOf = (load: Load) => ({
  south: load<typeof Datacenters>("@rookery/datacenters/Datacenters").make(blocks, "south"),
  gossip: load<typeof Gossip>("@rookery/datacenters/messages/GossipMessage"),
  contents: load<typeof Contents>("@rookery/datacenters/messages/PostContentCodec"),
  histories: load<typeof Histories>("@rookery/datacenters/messages/PostHistoryCodec")
})

const received = (load: Load, messages: ReadonlyArray<Uint8Array>) => {
  const { gossip, south } = codecsOf(load)
  return messages.flatMap((message) => {
    const decoded = gossip.decode(south, 0, message)
    return decoded._tag === "Changes" ? decoded.changes : assert.fail(decoded.reason)
  })
}

/** Formats that both releases have in the same files. Yields what was read, and what was sent. */
function* batches(from: Load, to: Load): Generator<readonly [unknown, unknown]> {
  const { count, many, north, random } = makeValues()
  const both = <Module>(name: string) => [from<Module>(name), to<Module>(name)] as const
  const deliveries = both<typeof DeliveryBatch>("@rookery/protocol/DeliveryBatch")
  const events = both<typeof EventBatch>("@rookery/protocol/EventBatch")
  const pages = both<typeof PageBatch>("@rookery/protocol/PageBatch")
  const envelopes = both<typeof Envelope>("@rookery/bus/nats/Envelope")
  for (let round = 0; round < rounds; round++) {
    const records = many(5, () => ({
      kind: random.pick(Object.values(deliveries[0].kinds)),
      lo: count(),
      hi: count(),
      authorNo: count(),
      epoch: count(),
      readers: Uint32Array.from(many(5, count))
    }))
    const out = WordCodec.writer()
    for (const record of records) deliveries[0].append(out, record, record.readers, 0, record.readers.length)
    const read: typeof records = []
    deliveries[1].decode(
      WordCodec.bytes(out),
      ({ from: first, to: end, words, ...header }) => read.push({ ...header, readers: words.slice(first, end) })
    )
    yield [read, records]

    const live = many(5, () => ({
      kind: random.pick(Object.values(events[0].kinds)),
      postId: north(),
      authorNo: count(),
      people: many(5, count)
    }))
    yield [events[1].decode(events[0].encode(live)), live]

    const requests = many(5, () => ({
      readerNo: count(),
      reader: north(),
      maxId: north(),
      sinceId: north(),
      minId: 0n,
      limit: count()
    }))
    yield [pages[1].decodeRequests(pages[0].encodeRequests(requests)), requests]
    const answers = many(5, () => ({
      status: random.pick(Object.values(pages[0].statuses)),
      entries: many(5, () => ({ id: north(), authorNo: count() }))
    }))
    yield [pages[1].decodeAnswers(pages[0].encodeAnswers(answers)), answers]

    const envelope = {
      kind: "message",
      sender: north(),
      number: count(),
      data: Uint8Array.from(many(9, count))
    } as const
    yield [envelopes[1].decode(envelopes[0].encode(envelope)), envelope]
  }
}

const jsonFiles = [
  ...[
    "App",
    "Discovery",
    "Follow",
    "Identity",
    "LogIn",
    "Move",
    "Peer",
    "Read",
    "Rejoin",
    "Replication",
    "Site",
    "Table",
    "Vote"
  ].map((name) => `@rookery/datacenters/messages/requests/${name}Requests`),
  ...["Author", "BusMessages", "PostOwner", "Relationships", "Session", "TimelineShard", "UserTimeline"].map((name) =>
    `@rookery/protocol/${name}`
  ),
  "@rookery/datacenters/posts/RemoteContentFetcher"
]

const schemasIn = (value: unknown): Record<string, unknown> => {
  if (Schema.isSchema(value)) return { "": value }
  const { answer, protocol, request } = value as Partial<Entity.Any & Record<"request" | "answer", unknown>>
  const calls = [...protocol?.requests.values() ?? []] as unknown as ReadonlyArray<Rpc.AnyWithProps>
  return Object.fromEntries([
    ["request", request],
    ["answer", answer],
    ...calls.flatMap((
      { _tag, payloadSchema, successSchema }
    ) => [[_tag, payloadSchema], [`${_tag} result`, successSchema]])
  ])
}

/** The schemas of all requests between datacenters, messages to actors and messages of the bus, by name. */
const schemasOf = (load: Load) =>
  new Map(
    jsonFiles.flatMap((file) =>
      Object.entries(load<object>(file)).flatMap(([name, value]) =>
        Object.entries(schemasIn(value)).flatMap(([part, schema]) =>
          Schema.isSchema(schema) && !RpcSchema.isStreamSchema(schema)
            ? [[`${file} ${name} ${part}`, schema as Schema.Codec<unknown, unknown>] as const]
            : []
        )
      )
    )
  )

/** The release declares these messages only for its own predecessors. */
const neverSent = ["TimelineShard TimelineShard Deliver"]
  .flatMap((name) => [`@rookery/protocol/${name}`, `@rookery/protocol/${name} result`])

/** The release declares `unaware`, and the `visibility` of an imported post, as optional, but always sends them. */
const asSent = (name: string, value): unknown => {
  const withVisibility = (found) => ({ visibility: 0, ...found })
  if (name.endsWith("isKnown answer")) return { unaware: [], ...value }
  if (name.endsWith("findPosts answer")) return { posts: value.posts.map(withVisibility) }
  if (!/ posts(?:WithPictures)? request$/.test(name)) return value
  const items = value.items.map((post) =>
    post.parent?.found ? { ...post, parent: { ...post.parent, found: withVisibility(post.parent.found) } } : post
  )
  return { ...value, items }
}

/** Returns what the receiver reads, or the error's text. */
const carry = (sender: Schema.Codec<unknown, unknown>, receiver: Schema.Codec<unknown, unknown>, value: unknown) => {
  const sent = Schema.encodeUnknownSync(Schema.toCodecJson(sender))(value)
  return Result.getOrElse(Schema.decodeUnknownResult(Schema.toCodecJson(receiver))(sent), String)
}

describe(`${previous.version} and the current code (seed ${seed})`, () => {
  const old = released(previous.commit)

  describe.each([["to the release", current, old], ["from the release", old, current]] as const)(
    "%s",
    (_, from, to) => {
      it("gossip, contents and histories", () => {
        const { changes, content, count, many, north, revision } = makeValues()
        const [sender, receiver] = [codecsOf(from), codecsOf(to)]
        for (let round = 0; round < rounds; round++) {
          const sent = changes()
          assert.deepStrictEqual(received(to, sender.gossip.pack("north", sent)), sent)
          const wants = many(5, () => ({ id: north(), version: count() }))
          assert.deepStrictEqual(receiver.contents.decodeWants(sender.contents.encodeWants(wants)), wants)
          const answer = { contents: many(3, content), later: many(2, north) }
          assert.deepStrictEqual(
            receiver.contents.decodeOwnerAnswer(
              receiver.south,
              0,
              sender.contents.encodeOwnerAnswer("north", sent, answer)
            ),
            { changes: { _tag: "Changes", changes: sent }, answer }
          )
          const [id, revisions] = [north(), many(3, revision)]
          assert.strictEqual(receiver.histories.decodeRequest(sender.histories.encodeRequest(id)), id)
          assert.deepStrictEqual(receiver.histories.decodeAnswer(sender.histories.encodeAnswer(revisions)), revisions)
        }
      })

      it("word batches and envelopes", () => {
        for (const [read, sent] of batches(from, to)) assert.deepStrictEqual(read, sent)
      })

      it("cursors of streams", () => {
        const { count, many, north, random } = makeValues()
        const [sender, receiver] = [from, to].map((load) =>
          load<typeof Cursor>("@rookery/front/features/streaming/Cursor")
        )
        const event = () => ({ kind: random.pick([1, 2, 3, 4] as const), id: north() })
        for (let round = 0; round < rounds; round++) {
          const cursor = {
            position: { ...event(), transaction: BigInt(count()), millis: count() },
            pending: many(5, event)
          }
          assert.deepStrictEqual(receiver!.decode(sender!.encode(cursor)), cursor)
        }
      })

      it.live("snapshots in Redis", () =>
        Effect.gen(function*() {
          const { count, north } = makeValues()
          const settings = {
            url: Redacted.make(inject("redisUrl")),
            keyPrefix: `messages-${crypto.randomUUID()}:`,
            ttlSeconds: 60
          }
          const storeOf = (load: Load) =>
            load<typeof SnapshotStoreRedis>("@rookery/store/timelines/SnapshotStoreRedis").layer(settings)
          const entries = Buffer.from(Array.from({ length: 3 * entryBytes }, count))
          const [reader, snapshot] = [north(), {
            followVersion: count(),
            floor: north(),
            completeBelow: north(),
            entries
          }]
          yield* Effect.provide(SnapshotStore.use((store) => store.saveWindows([{ reader, snapshot }])), storeOf(from))
          assert.deepStrictEqual(
            yield* Effect.provide(SnapshotStore.use((store) => store.loadWindow(reader)), storeOf(to)),
            snapshot
          )
        }))

      it.effect("random values of every schema that the release has", () =>
        Effect.gen(function*() {
          const [known, senders, receivers] = [schemasOf(old), schemasOf(from), schemasOf(to)]
          assert.isAbove(known.size, 100)
          for (const name of neverSent) assert.isTrue(known.delete(name), name)
          for (const [name, schema] of known) {
            const [sender, receiver] = [senders, receivers].map((all) =>
              all.get(name) ?? assert.fail(`${name} is gone`)
            )
            const values = yield* Arbitrary.sampleEffect(Arbitrary.schema(schema), { count: 10, seed })
            // The release itself loses values that JSON cannot hold, such as infinity.
            for (const value of values.map((one) => asSent(name, one))) {
              assert.deepStrictEqual(carry(sender!, receiver!, value), carry(schema, schema, value), name)
            }
          }
        }))
    }
  )

  it("the release reads the longest profile, and the longest version of a post", () => {
    const { account, revision } = makeValues()
    const { gossip, histories } = codecsOf(current)
    const profile = { ...account(), note: longestEmoji.repeat(1_500) }
    assert.deepStrictEqual(received(old, gossip.pack("north", [profile])), [profile])
    const versions = [{ ...revision(), text: longestEmoji.repeat(10_000) }]
    assert.deepStrictEqual(codecsOf(old).histories.decodeAnswer(histories.encodeAnswer(versions)), versions)
  })
})
