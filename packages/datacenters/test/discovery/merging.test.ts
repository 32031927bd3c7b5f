/** How answers of other datacenters are merged and cached, with links that answer from lists. */
import { assert, describe, it } from "@effect/vitest"
import { PostId } from "@rookery/domain/ids/Ids"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Datacenters from "../../src/Datacenters.ts"
import * as FoundPosts from "../../src/discovery/FoundPosts.ts"
import * as Gathering from "../../src/discovery/Gathering.ts"
import * as OpenTimelines from "../../src/discovery/OpenTimelines.ts"
import type { Links } from "../../src/links/DatacenterLinks.ts"
import * as JsonMessage from "../../src/messages/JsonMessage.ts"
import { timeline } from "../../src/messages/requests/DiscoveryRequests.ts"

const names = ["east", "west", "south"]

/** Newest first. Each datacenter owns every third. */
const all = Array.from({ length: 1_500 }, (_, i) => PostId.make(BigInt(1_500 - i)))
const postsOf = (name: string) => all.filter((id) => Number(id) % 3 === names.indexOf(name))

const pageOf = (ids: typeof all, query: { maxId: bigint; minId: bigint; sinceId: bigint; limit: number }) => {
  const within = ids.filter((id) => id < query.maxId && id > query.minId && id > query.sinceId)
  return query.minId > 0n ? within.slice(-query.limit) : within.slice(0, query.limit)
}

const setUp = Effect.gen(function*() {
  const asked: Array<{ to: string; at: number }> = []
  const ask = (to: string, _kind: string, data: Uint8Array) =>
    Effect.map(Effect.orDie(JsonMessage.decode(timeline.request, data)), (query) => {
      asked.push({ to, at: performance.now() })
      return JsonMessage.encode(timeline.answer, { ids: pageOf(postsOf(to), query) })
    })
  const topology = {
    datacenters: Datacenters.make(names.map((name, i) => ({ name, machines: { first: i, last: i } })), "east"),
    links: { ask } as unknown as Links["Service"]
  }
  const retention = { askedOwners: new Set([1, 2]), rowsFrom: 0n, isSparse: true }
  const gathering = Gathering.make(topology, { current: Effect.succeed(retention), last: () => retention })
  const complete = (yield* OpenTimelines.make(topology, gathering))({ _tag: "Public" }, {})!
  const own = postsOf("east")
  const check = (query: Parameters<typeof pageOf>[1]) =>
    Effect.map(
      complete(query, pageOf(own, query)),
      ({ value }) => assert.strictEqual(value.join(), pageOf(all, query).join(), Object.entries(query).join(" "))
    )
  return { asked, check, retention }
})

describe("the public timeline of a sparse datacenter", () => {
  it.live("asks each datacenter once in a second, whatever the bounds of 1,000 reads", () =>
    Effect.gen(function*() {
      const { asked, check } = yield* setUp
      yield* Effect.forEach(
        Array.from({ length: 1_000 }, (_, i) => ({
          maxId: BigInt(1_501 - i % 300),
          minId: 0n,
          sinceId: 0n,
          limit: 1 + i % 40
        })),
        check,
        { concurrency: 50 }
      )
      for (const name of ["west", "south"]) {
        const times = asked.flatMap(({ at, to }) => to === name ? [at] : [])
        assert.isNotEmpty(times)
        assert.isTrue(times.every((at, i) => i === 0 || at - times[i - 1]! >= 1_000), times.join())
      }
    }))

  it.live("leaves out a new cell that Postgres lists before this process knows the cell", () =>
    Effect.gen(function*() {
      const { asked, check, retention } = yield* setUp
      retention.askedOwners.add(names.length)
      yield* check({ maxId: 9_999n, minId: 0n, sinceId: 0n, limit: 20 })
      assert.sameMembers(asked.map(({ to }) => to), ["west", "south"])
    }))

  it.live("has the right pages within, across and below the cached lists", () =>
    Effect.gen(function*() {
      const [{ check }, random] = [yield* setUp, Seeded.make(1)]
      const bound = (share: number) => random.chance(share) ? BigInt(700 + random.int(400)) : 0n
      for (let i = 0; i < 200; i++) {
        yield* check({
          maxId: bound(0.7) || 9_999n,
          minId: bound(0.3),
          sinceId: bound(0.3),
          limit: 1 + random.int(100)
        })
      }
    }))
})

describe("the hits of several datacenters", () => {
  const found = (ids: ReadonlyArray<number>, reached: number, isWhole = false) => ({
    hits: ids.map((id) => ({ id: PostId.make(BigInt(id)), version: 1 })),
    reached: BigInt(reached),
    isWhole
  })

  it("end where the first one ran out of time", () => {
    const down = FoundPosts.merge({ limit: 5, upwards: false }, found([90, 10], 0, true), [
      found([80], 50),
      found([60, 40], 20)
    ])
    assert.deepStrictEqual(down, found([90, 80, 60], 50))
    const up = FoundPosts.merge({ limit: 5, upwards: true }, found([10, 90], 100, true), [found([20], 50)])
    assert.deepStrictEqual(up, found([10, 20], 50))
  })

  it("have each post once, and go on after a full page", () => {
    const others = [found([90, 80], 0, true)]
    assert.deepStrictEqual(
      FoundPosts.merge({ limit: 2, upwards: false }, found([90, 10], 0, true), others),
      found([90, 80], 80)
    )
    assert.deepStrictEqual(
      FoundPosts.merge({ limit: 3, upwards: false }, found([90, 10], 0, true), others),
      found([90, 80, 10], 0, true)
    )
  })
})
