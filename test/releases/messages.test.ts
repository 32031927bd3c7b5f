/** Each release and the current code read each other's messages. Repeat a failure with `ROOKERY_SEED=…`. */
import { assert, describe, inject, it } from "@effect/vitest"
import type * as Envelope from "@rookery/bus/nats/Envelope"
import type * as Datacenters from "@rookery/datacenters/Datacenters"
import type * as Gossip from "@rookery/datacenters/messages/GossipMessage"
import type * as Contents from "@rookery/datacenters/messages/PostContentCodec"
import type * as Histories from "@rookery/datacenters/messages/PostHistoryCodec"
import type { ReplicatedChange } from "@rookery/datacenters/messages/ReplicatedChange"
import * as RemotePostCache from "@rookery/datacenters/posts/RemotePostCache"
import type * as CopiesRedis from "@rookery/datacenters/redis/RemotePostCacheRedis"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { entryBytes } from "@rookery/domain/timelines/EntryBytes"
import type * as Cursor from "@rookery/front/features/streaming/Cursor"
import type * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import type * as EventBatch from "@rookery/protocol/EventBatch"
import type * as PageBatch from "@rookery/protocol/PageBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { usualSettings } from "@rookery/store/accounts/AccountStore"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import type * as SnapshotStoreRedis from "@rookery/store/timelines/SnapshotStoreRedis"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import { Arbitrary, Effect, Redacted, Result, Schema } from "effect"
import type { Entity } from "effect/cluster"
import { type Rpc, RpcSchema } from "effect/rpc"
import { runningBeside } from "../cluster/PreviousVersion.ts"
import { blocks, makeValues, seed } from "./MessageValues.ts"
import { current, type Load, released } from "./MessageVersions.ts"
import { commitOf } from "./Releases.ts"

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
  ...["Follow", "Identity", "Move", "Rejoin", "Replication", "Vote"].map((name) =>
    `@rookery/datacenters/messages/${name}Requests`
  ),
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

/** Returns what the receiver reads, or the error's text. */
const carry = (sender: Schema.Codec<unknown, unknown>, receiver: Schema.Codec<unknown, unknown>, value: unknown) => {
  const sent = Schema.encodeUnknownSync(Schema.toCodecJson(sender))(value)
  return Result.getOrElse(Schema.decodeUnknownResult(Schema.toCodecJson(receiver))(sent), String)
}

describe.each(runningBeside)(`$version and the current code (seed ${seed})`, ({ commit }) => {
  const old = released(commit)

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
        const [sender, receiver] = [from, to].map((load) => load<typeof Cursor>("@rookery/front/live/Cursor"))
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
            load<typeof SnapshotStoreRedis>("@rookery/store/redis/SnapshotStoreRedis").layer(settings)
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
          for (const [name, schema] of known) {
            const [sender, receiver] = [senders, receivers].map((all) =>
              all.get(name) ?? assert.fail(`${name} is gone`)
            )
            const values = yield* Arbitrary.sampleEffect(Arbitrary.schema(schema), { count: 10, seed })
            // The release itself loses values that JSON cannot hold, such as infinity.
            for (const value of values) {
              assert.deepStrictEqual(carry(sender!, receiver!, value), carry(schema, schema, value), name)
            }
          }
        }))
    }
  )
})

describe(`release 0.2, which has lower limits and no parts (seed ${seed})`, () => {
  const old = released(commitOf("0.2"))

  it("the release reads the longest profile, and the changes beside it", () => {
    const { account, post } = makeValues()
    const emoji = (count: number) => longestEmoji.repeat(count)
    const long = { ...account(), note: emoji(500) }
    const longest = {
      ...long,
      fields: Array.from({ length: 4 }, () => ({ name: emoji(255), value: emoji(255) })),
      settings: { ...usualSettings, avatarDescription: emoji(1_500), headerDescription: emoji(1_500) }
    }
    for (const profile of [long, longest]) {
      const [before, after] = [post(), post()]
      const [first, read, last] = received(old, codecsOf(current).gossip.pack("north", [before, profile, after]))
      assert.deepStrictEqual([first, last], [before, after])
      assert.strictEqual(
        read?._tag === "Account" && read.note.replace(emoji(100), "").replaceAll(longestEmoji, ""),
        "…"
      )
    }
  })

  it("the release gets posts without their parts, and the current code gets them with", () => {
    const { content, revision } = makeValues()
    const { contents, histories } = codecsOf(current)
    const parts = PartsBlob.ofJson({ later: "🐦" })!
    const [first, second] = [content(), content()]
    const sent = [first, { ...second, parts }]
    for (const [asker, expected] of [[codecsOf(old), [first, second]], [codecsOf(current), sent]] as const) {
      const { readsLongTexts, readsParts } = contents.decodeRequest(asker.contents.encodeWants(sent))
      const bytes = contents.encodeAnswer({ contents: sent, later: [] }, readsLongTexts, readsParts)
      assert.deepStrictEqual(asker.contents.decodeAnswer(bytes).contents, expected)
    }
    const [version, released] = [revision(), codecsOf(old).histories]
    const answer = histories.encodeAnswer(
      [{ ...version, parts }],
      histories.asksForParts(released.encodeRequest(first.id))
    )
    assert.deepStrictEqual(released.decodeAnswer(answer), [version])
    // So the asker must repeat its request without the flag.
    assert.throws(() => released.decodeRequest(histories.encodeRequest(first.id, true)), RangeError)
  })

  it.live("the release reads copies with parts in Redis", () =>
    Effect.gen(function*() {
      const settings = {
        ...RemotePostCache.defaults,
        url: Redacted.make(inject("redisUrl")),
        keyPrefix: `${crypto.randomUUID()}:`
      }
      const cacheOf = (load: Load) =>
        load<typeof CopiesRedis>("@rookery/datacenters/redis/RemotePostCacheRedis").layer(settings)
      const content = makeValues().content()
      const withParts = { ...content, parts: PartsBlob.ofJson({ later: 1 })! }
      yield* Effect.provide(RemotePostCache.RemotePostCache.use((cache) => cache.put([withParts])), cacheOf(current))
      const read = yield* Effect.provide(
        RemotePostCache.RemotePostCache.use((cache) => cache.get([content.id])),
        cacheOf(old)
      )
      assert.deepStrictEqual(read.get(content.id), content)
    }))

  it("the release gets the longest post shortened, and the current code gets it whole", () => {
    const { content, revision } = makeValues()
    const { contents, histories } = codecsOf(current)
    const [text, cut] = [longestEmoji.repeat(8_000), `${longestEmoji.repeat(1_872)}…`]
    const [long, other] = [{ ...content(), text }, content()]
    for (const [asker, expected] of [[codecsOf(old), cut], [codecsOf(current), text]] as const) {
      const { readsLongTexts } = contents.decodeRequest(asker.contents.encodeWants([long, other]))
      const bytes = contents.encodeAnswer({ contents: [long, other], later: [] }, readsLongTexts)
      assert.deepStrictEqual(asker.contents.decodeAnswer(bytes).contents, [{ ...long, text: expected }, other])
    }
    assert.strictEqual(
      codecsOf(old).histories.decodeAnswer(histories.encodeAnswer([{ ...revision(), text }]))[0]!.text,
      cut
    )
  })
})

describe(`release 0.1 and the current code (seed ${seed})`, () => {
  const old = released(commitOf("0.1"))

  it("word batches and envelopes", () => {
    for (const [read, sent] of [...batches(old, current), ...batches(current, old)]) assert.deepStrictEqual(read, sent)
  })

  it("gossip, contents and histories, without polls and settings of profiles", () => {
    const { content, count, firstChanges, many, north, revision } = makeValues()
    const now = codecsOf(current)
    const south = old<typeof Datacenters>("@rookery/domain/Datacenters").make(blocks, "south")
    type Facts = { readonly facts: ReadonlyArray<ReplicatedChange> }
    const gossip = old<typeof Gossip>("@rookery/protocol/Gossip")
    const contents = old<typeof Contents>("@rookery/protocol/Contents")
    const histories = old<typeof Histories>("@rookery/protocol/Histories")
    for (let round = 0; round < rounds; round++) {
      const sent = firstChanges()
      assert.deepStrictEqual(received(current, gossip.pack("north", sent)), sent)
      assert.deepStrictEqual(
        (gossip.decode(south, 0, now.gossip.encode("north", sent)) as unknown as Facts).facts,
        sent
      )
      const wants = many(5, () => ({ id: north(), version: count() }))
      const answer = { contents: many(3, content), later: many(2, north) }
      for (const [from, to] of [[contents, now.contents], [now.contents, contents]] as const) {
        assert.deepStrictEqual(to.decodeWants(from.encodeWants(wants)), wants)
        assert.deepStrictEqual(to.decodeAnswer(from.encodeAnswer(answer)), answer)
      }
      const revisions = many(3, () => ({ ...revision(), poll: null }))
      assert.deepStrictEqual(now.histories.decodeAnswer(histories.encodeAnswer(revisions)), revisions)
      assert.deepStrictEqual(
        histories.decodeAnswer(now.histories.encodeAnswer(revisions)).map((one) => ({ ...one, poll: null })),
        revisions
      )
    }
  })
})
