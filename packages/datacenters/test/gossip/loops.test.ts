import { assert, describe, it } from "@effect/vitest"
import { StoreError } from "@rookery/store/StoreError"
import { Cause, Effect } from "effect"
import { SqlError } from "effect/sql"
import * as Applier from "../../src/gossip/Applier.ts"
import type { GossipBatch, GossipRange } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as Repair from "../../src/gossip/Repair.ts"
import * as Shipper from "../../src/gossip/Shipper.ts"
import { LinkError } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipMessage from "../../src/messages/GossipMessage.ts"
import * as GossipFixture from "./GossipFixture.ts"

const deps: Applier.ApplierDeps = { listener: GossipFixture.noListener, askPosts: () => {} }
const broken = new StoreError({ operation: "test", cause: "broken" })

describe("the applier", () => {
  it.effect("applies waiting messages together, and saves invalid ones without stopping", () =>
    Effect.scoped(Effect.gen(function*() {
      const { apply, calls } = GossipFixture.applied()
      const saved: Array<string> = []
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1, {
        apply,
        saveRefused: (origin, reason) => Effect.sync(() => void saved.push(`${origin} ${reason}`))
      })
      const [one, two] = [GossipFixture.post(0), GossipFixture.post(0)]
      const good = [one, two].map((change) => GossipFixture.arrival(GossipMessage.encode("east", [change])))
      const bad = [
        GossipFixture.arrival(new Uint8Array([9, 9])),
        GossipFixture.arrival(new Uint8Array([1])),
        GossipFixture.arrival(GossipMessage.encode("south", [one])),
        GossipFixture.arrival(GossipMessage.encode("east", [GossipFixture.post(1)]))
      ]
      yield* Applier.applyAll(context, 0, deps, [good[0]!, ...bad, good[1]!].map(({ message }) => message))
      assert.deepStrictEqual(calls, [[one, two]])
      assert.deepStrictEqual(good.map(({ fate }) => fate), [{ acked: 1, refused: [] }, { acked: 1, refused: [] }])
      assert.deepStrictEqual(saved, ["east version", "east malformed", "east datacenter", "east foreign"])
      assert.deepStrictEqual(bad.map(({ fate }) => fate.refused), [
        ["version"],
        ["malformed"],
        ["datacenter"],
        ["foreign"]
      ])
    })))

  it.effect("refuses the message of a sender that lacks a split, and leaves one waiting if this process lacks it", () =>
    Effect.scoped(Effect.gen(function*() {
      const { apply, calls } = GossipFixture.applied()
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1, {
        apply,
        saveRefused: () => Effect.void
      })
      const fates = []
      for (const lacking of GossipFixture.names.slice(0, 2)) {
        const { fate, message } = GossipFixture.arrival(GossipMessage.encode("east", [GossipFixture.post(0)]))
        yield* Applier.applyAll(context, 0, deps, [{ ...message, conflict: { lacking, reason: "why" } }])
        fates.push(fate)
      }
      assert.deepStrictEqual(fates, [{ acked: 0, refused: ["split: why"] }, { acked: 0, refused: [] }])
      assert.isEmpty(calls.flat())
    })))

  it.effect("applies many small messages in one transaction, and splits large ones into several", () =>
    Effect.scoped(Effect.gen(function*() {
      const { apply, calls } = GossipFixture.applied()
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1, { apply })
      const messagesOf = (count: number, changes: number) =>
        Array.from(
          { length: count },
          () =>
            GossipFixture.arrival(
              GossipMessage.encode("east", Array.from({ length: changes }, () => GossipFixture.post(0)))
            )
              .message
        )
      yield* Applier.applyAll(context, 0, deps, messagesOf(300, 2))
      assert.deepStrictEqual(calls.map((changes) => changes.length), [600])
      yield* Applier.applyAll(context, 0, deps, messagesOf(23, 500))
      assert.deepStrictEqual(calls.map((changes) => changes.length), [600, 5_000, 5_000, 1_500])
    })))

  it.live("retries a failed message, refuses it after several attempts, but never while the database is unavailable", () =>
    Effect.scoped(Effect.gen(function*() {
      const poison = GossipFixture.post(0)
      const good = GossipFixture.post(0)
      const saved: Array<string> = []
      let isAway = false
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1, {
        apply: (_, changes) =>
          isAway || changes.includes(poison) ||
            changes.some((change) => change._tag === "Post" && change.id === poison.id) ?
            Effect.fail(broken) :
            Effect.succeed(GossipFixture.nothingApplied),
        backlog: Effect.suspend(() => isAway ? Effect.fail(broken) : Effect.succeed({ rows: 0, oldestMillis: 0 })),
        saveRefused: (_, reason) => Effect.sync(() => void saved.push(reason.split(":")[0]!))
      })
      const first = [
        GossipFixture.arrival(GossipMessage.encode("east", [poison])),
        GossipFixture.arrival(GossipMessage.encode("east", [good]))
      ]
      yield* Applier.applyAll(context, 0, deps, first.map(({ message }) => message))
      assert.deepStrictEqual(first.map(({ fate }) => fate.acked), [0, 1])
      isAway = true
      const away = GossipFixture.arrival(GossipMessage.encode("east", [poison]), 99)
      yield* Effect.flip(Applier.applyAll(context, 0, deps, [away.message]))
      assert.deepStrictEqual([away.fate, saved], [{ acked: 0, refused: [] }, []])
      isAway = false
      const last = GossipFixture.arrival(GossipMessage.encode("east", [poison]), 4)
      yield* Applier.applyAll(context, 0, deps, [last.message])
      assert.deepStrictEqual(saved, ["failed"])
      assert.strictEqual(last.fate.refused.length, 1)
    })))

  it.live.each([
    new Cause.TimeoutError(),
    new SqlError.SqlError({ reason: new SqlError.StatementTimeoutError({ cause: { code: "57014" } }) }),
    new SqlError.SqlError({ reason: new SqlError.UnknownError({ cause: { code: "25P04" } }) })
  ])("refuses a message that times out only after many attempts (%#)", (cause) =>
    Effect.scoped(Effect.gen(function*() {
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1, {
        apply: () => Effect.fail(new StoreError({ operation: "test", cause })),
        backlog: Effect.succeed({ rows: 0, oldestMillis: 0 }),
        saveRefused: () => Effect.void
      })
      for (const [deliveries, refusals] of [[99, 0], [100, 1]]) {
        const { fate, message } = GossipFixture.arrival(
          GossipMessage.encode("east", [GossipFixture.post(0)]),
          deliveries
        )
        yield* Applier.applyAll(context, 0, deps, [message])
        assert.deepStrictEqual([fate.acked, fate.refused.length], [0, refusals])
      }
    })))
})

describe("the shipper", () => {
  it.effect("repeats a batch with the same message ids, and deletes it only when the stream has it", () =>
    Effect.scoped(Effect.gen(function*() {
      const batches: Array<GossipBatch> = [
        { id: 7n, destination: -1, changes: [GossipFixture.post(0), GossipFixture.post(0)] },
        { id: 8n, destination: 1, changes: [GossipFixture.post(0)] }
      ]
      const shipped: Array<bigint> = []
      const made = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 0, {
        nextBatches: () => Effect.succeed(batches),
        acknowledgeBatches: (ids) => Effect.sync(() => void shipped.push(...ids))
      })
      const sent: Array<ReadonlyArray<string>> = []
      let isAway = true
      const context = {
        ...made,
        links: {
          ...made.links,
          send: (messages: Parameters<typeof made.links.send>[0]) =>
            Effect.suspend(() => {
              sent.push(messages.map(({ id, to }) => `${id} ${to._tag}`))
              return isAway ? Effect.fail(new LinkError({ reason: "away", cause: undefined })) : Effect.void
            })
        }
      }
      yield* Effect.flip(Shipper.ship(context))
      assert.deepStrictEqual(shipped, [])
      isAway = false
      assert.strictEqual(yield* Shipper.ship(context), 3)
      assert.deepStrictEqual(sent, [["gossip-7-0 All", "gossip-8-0 One"], ["gossip-7-0 All", "gossip-8-0 One"]])
      assert.deepStrictEqual(shipped, [7n, 8n])
    })))
})

describe("repair", () => {
  it.effect("splits different ranges until they are small, and requests only those", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const posts = Array.from(
        { length: 3_000 },
        (_, i) => GossipFixture.post(0, { id: GossipFixture.idOf(0, 1_760_000_000_000 + i * 60_000) as never })
      )
      const there = new Set(posts.map((change) => change.id as bigint))
      const here = new Set(there)
      const lost = [posts[17]!, posts[2_500]!]
      for (const change of lost) here.delete(change.id)
      const digestOf = (ids: ReadonlySet<bigint>) => ({ from, to }: GossipRange) =>
        Effect.sync(() => {
          const found = [...ids].filter((id) => id >= from && id < to)
          return {
            count: found.length,
            hash: BigInt.asUintN(64, found.reduce((sum, id) => sum + id * 31n, 0n)),
            isWhole: true
          }
        })
      const east = yield* GossipFixture.make(links, 0, {
        digest: digestOf(there),
        changes: ({ from, to }, limit) =>
          Effect.sync(() => posts.filter(({ id }) => id >= from && id < to).slice(0, limit))
      })
      const requested: Array<number> = []
      const west = yield* GossipFixture.make(links, 1, {
        digest: digestOf(here),
        keys: ({ from, to }) =>
          Effect.sync(() => [...here].filter((id) => id >= from && id < to).map((key) => ({ key, other: 0n }))),
        apply: (_, changes) => Effect.sync(() => {
          requested.push(changes.length)
          for (const change of changes) if (change._tag === "Post") here.add(change.id)
          return GossipFixture.nothingApplied
        })
      })
      yield* OwnerAnswers.start(east)
      const range = {
        kind: "posts" as const,
        origin: 0,
        asker: 1,
        from: 0n,
        to: posts.at(-1)!.id + 1n,
        deletedAfter: 0
      }
      const pass = Repair.pass(west, GossipFixture.noListener, 0)
      yield* Repair.compare(pass, [range])
      assert.deepStrictEqual(here, there)
      assert.strictEqual(pass.repaired, 2)
      assert.isBelow(requested.reduce((a, b) => a + b, 0), 2_001)
      const again = Repair.pass(west, GossipFixture.noListener, 0)
      yield* Repair.compare(again, [range])
      assert.deepStrictEqual([again.asks, again.repaired], [1, 0])
    })))

  it.effect("requests a range page by page if nearly all of it is missing here, and the tombstones of posts that only this datacenter has", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const posts = Array.from(
        { length: 12_000 },
        (_, i) => GossipFixture.post(0, { id: GossipFixture.idOf(0, 1_760_000_000_000 + i * 1_000) as never })
      )
      const stray = GossipFixture.idOf(0, 1_760_000_000_000 + 7_000_500)
      const here = new Map<bigint, string>([[stray, "Post"], [posts[3]!.id, "Post"]])
      const east = yield* GossipFixture.make(links, 0, {
        digest: () => Effect.succeed({ count: posts.length, hash: 1n, isWhole: true }),
        changes: ({ from, to }, limit) =>
          Effect.sync(() => posts.filter(({ id }) => id >= from && id < to).slice(0, limit)),
        postsOf: (ids) =>
          Effect.succeed(ids.map((id) => ({ _tag: "Tombstone", id, author: id as never, deletedAt: 1 }) as const))
      })
      const pages: Array<number> = []
      const west = yield* GossipFixture.make(links, 1, {
        digest: () => Effect.sync(() => ({ count: here.size, hash: 2n, isWhole: true })),
        keys: ({ from, to }) =>
          Effect.sync(() => [...here.keys()].filter((id) => id >= from && id < to).map((key) => ({ key, other: 0n }))),
        apply: (_, changes) => Effect.sync(() => {
          pages.push(changes.length)
          for (const change of changes) {
            if (change._tag === "Post" || change._tag === "Tombstone") here.set(change.id, change._tag)
          }
          return GossipFixture.nothingApplied
        })
      })
      yield* OwnerAnswers.start(east)
      const pass = Repair.pass(west, GossipFixture.noListener, 0)
      yield* Repair.compare(pass, [{
        kind: "posts",
        origin: 0,
        asker: 1,
        from: 0n,
        to: posts.at(-1)!.id + 1n,
        deletedAfter: 0
      }])
      assert.strictEqual(here.size, posts.length + 1)
      assert.strictEqual(here.get(stray), "Tombstone")
      assert.deepStrictEqual([pass.asks, pass.repaired], [4, 1], "one request for digests, and three for pages")
      assert.isAtMost(Math.max(...pages), 2_500)
    })))

  it.effect("compares the parts of a range that is too large to scan", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const ids = Array.from({ length: 4_000 }, (_, i) => BigInt(i))
      const digestOf = (lacking: bigint | undefined) => ({ from, to }: GossipRange) =>
        Effect.sync(() => {
          const found = ids.filter((id) => id >= from && id < to && id !== lacking)
          return { count: found.length, hash: found.reduce((sum, id) => sum + id, 0n), isWhole: to - from <= 1_000n }
        })
      const requested: Array<GossipRange> = []
      const east = yield* GossipFixture.make(links, 0, {
        digest: digestOf(undefined),
        changes: (range) => Effect.sync(() => {
          requested.push(range)
          return []
        })
      })
      const west = yield* GossipFixture.make(links, 1, { digest: digestOf(1_234n), keys: () => Effect.succeed([]) })
      yield* OwnerAnswers.start(east)
      yield* Repair.compare(Repair.pass(west, GossipFixture.noListener, 0), [
        { kind: "posts", origin: 0, asker: 1, from: 0n, to: 4_000n, deletedAfter: 0 }
      ])
      assert.strictEqual(requested.length, 1)
      assert.isTrue(
        requested[0]!.from <= 1_234n && requested[0]!.to > 1_234n && requested[0]!.to - requested[0]!.from < 100n
      )
    })))
})
