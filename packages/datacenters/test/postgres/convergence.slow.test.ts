import { assert, describe, it } from "@effect/vitest"
import { type AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import type { RelationChange } from "@rookery/store/relations/RelationStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import type { ReplicatedChange } from "../../src/messages/ReplicatedChange.ts"
import * as GossipFixture from "./GossipFixture.ts"

const changes: ReadonlyArray<RelationChange> = [
  { _tag: "Block", blocked: true },
  { _tag: "Block", blocked: false },
  { _tag: "Answer", accepted: true },
  { _tag: "Answer", accepted: false },
  { _tag: "RemoveFollower" }
]

/** Changes on their way to a datacenter. They can arrive in any order, twice, or much later. */
interface Way {
  readonly to: GossipFixture.Datacenter
  readonly from: number
  held: Array<ReplicatedChange>
}

/** Delivers some of the waiting changes, and keeps some of those to deliver them again. */
const deliver = (way: Way, random: Seeded.Seeded, share: number) => {
  const chosen = way.held.filter(() => random.chance(share))
  const taken = new Set(chosen)
  way.held = way.held.filter((change) => !taken.has(change) || random.chance(0.1))
  const mixed = chosen.map((change) => [random.next(), change] as const).sort(([a], [b]) => a - b).map(([, change]) =>
    change
  )
  return mixed.length === 0 ? Effect.void : GossipFixture.apply(way.to, way.from, mixed)
}

/** A person of one datacenter changes the relation to a person of the other. */
const act = (
  sides: ReadonlyArray<GossipFixture.Datacenter>,
  people: ReadonlyArray<ReadonlyArray<AccountRow>>,
  random: Seeded.Seeded
) =>
  Effect.gen(function*() {
    const side = random.int(2)
    const [own, other] = [random.pick(people[side]!), random.pick(people[1 - side]!)]
    const here = sides[side]!
    if (random.chance(0.5)) return yield* GossipFixture.follow(here, own, other, random.chance(0.7))
    if (random.chance(0.15)) {
      return yield* here.run(
        Effect.flatMap(AccountStore, (accounts) => accounts.update(own.id, { locked: random.chance(0.5) }))
      )
    }
    return yield* GossipFixture.changeRelation(here, own, other, random.pick(changes))
  })

const edgesOf = ({ run }: GossipFixture.Datacenter) =>
  run(Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.all({
      follows: sql`SELECT follower::text, followee::text FROM follows WHERE active ORDER BY 1, 2`,
      requests: sql`SELECT account::text, target::text FROM follow_requests ORDER BY 1, 2`,
      blocks: sql`SELECT account::text, target::text FROM blocks ORDER BY 1, 2`,
      shown: sql`
        SELECT a.id::text, CASE WHEN a.remote THEN 0 ELSE w.followers END + w.followers_elsewhere AS followers,
          coalesce(r.following, w.following_elsewhere) AS following
        FROM accounts a JOIN authors w ON w.account = a.id LEFT JOIN readers r ON r.account = a.id ORDER BY 1`,
      // Accounts whose counters differ from the number of edges.
      wrong: sql`
        SELECT a.id FROM accounts a JOIN authors w ON w.account = a.id LEFT JOIN readers r ON r.account = a.id
        WHERE w.followers <> (SELECT count(*) FROM follows WHERE followee = a.id AND active AND follower_shard <> 0)
          OR r.following <> (SELECT count(*) FROM follows WHERE follower = a.id AND active)`
    })))

describe("datacenters that change the same pairs at the same time", () => {
  for (const seed of [0, 1].map((n) => inject("oracleSeed") + n)) {
    it.live(
      `agree on every edge, request, block and counter after all changes have arrived (seed ${seed})`,
      () =>
        Effect.scoped(Effect.gen(function*() {
          const random = Seeded.make(seed)
          const sides = yield* GossipFixture.makeDatacenters(2)
          const people = yield* Effect.forEach(
            sides,
            (side) => Effect.forEach([0, 1, 2], (n) => GossipFixture.account(side, `p${side.number}${n}`))
          )
          yield* GossipFixture.replicateAll(sides)
          const ways = sides.map((_, i): Way => ({ to: sides[1 - i]!, from: i, held: [] }))
          for (let step = 0; step < 60; step++) {
            yield* Effect.all(Array.from({ length: 3 }, () => act(sides, people, random)), { concurrency: 3 })
            for (const [i, way] of ways.entries()) {
              if (random.chance(0.4)) {
                way.held.push(...(yield* GossipFixture.takeOutgoing(sides[i]!)).map(({ change }) => change))
              }
            }
            yield* Effect.all(ways.map((way) => deliver(way, random, 0.3)), { concurrency: 2 })
          }
          for (const way of ways) yield* deliver(way, random, 1)
          yield* GossipFixture.replicateAll(sides)
          const [north, south] = yield* Effect.forEach(sides, edgesOf)
          assert.deepStrictEqual(south, north)
          assert.deepStrictEqual(north!.wrong, [])
          assert.isAbove(north!.follows.length + north!.blocks.length, 0)
        })),
      120_000
    )
  }
})
