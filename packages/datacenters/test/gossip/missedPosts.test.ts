import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { Sharding } from "effect/cluster"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as RepairLoop from "../../src/gossip/RepairLoop.ts"
import { answer } from "../../src/links/DatacenterCalls.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as ReadRequests from "../../src/messages/requests/ReadRequests.ts"
import * as GossipFixture from "./GossipFixture.ts"

const digest = () => Effect.succeed({ count: 0, hash: 0n, isWhole: true })

const rounds = (count) => Effect.repeat(TestClock.adjust(defaults.repairMillis), { times: count - 1 })

it.effect("repair fetches the lost post of a followed hashtag, although the link was never down", () =>
  Effect.scoped(Effect.gen(function*() {
    yield* TestClock.setTime(Date.now())
    const links = LinksMemory.make(GossipFixture.names)
    const published = []
    const applied = []
    const east = yield* GossipFixture.make(links, 0, {
      digest,
      postsOf: (ids) => Effect.succeed(published.filter(({ id }) => ids.includes(id)))
    })
    yield* OwnerAnswers.start(east)
    yield* answer(
      east,
      ReadRequests.followed,
      ({ maxId, sinceId }) =>
        Effect.succeed({ ids: published.map(({ id }) => id).filter((id) => id > sinceId && id < maxId) })
    )
    const west = yield* GossipFixture.make(links, 1, {
      digest,
      placeholders: () => Effect.succeed([]),
      retention: Effect.succeed({ askedOwners: new Set([0]), rowsFrom: 0n, isSparse: true }),
      localNeeds: (_owner, _author, tag) => Effect.succeed({ authors: [], tags: tag === "" ? ["rooks"] : [] }),
      withoutRow: (ids) => Effect.succeed(ids.filter((id) => !applied.includes(id))),
      apply: (_origin, changes) => {
        applied.push(...changes.map(({ id }) => id))
        return Effect.succeed(GossipFixture.nothingApplied)
      }
    })
    const sharding = Sharding.Sharding.of({ registerSingleton: (_, run) => Effect.forkScoped(run) } as never)
    const start = RepairLoop.start(west, GossipFixture.noListener, GossipFixture.scanStore())
    yield* Effect.provideService(start, Sharding.Sharding, sharding)

    // The full scan has passed the newest day by then, and comes back to it only after all others.
    yield* rounds(2)
    const lost = GossipFixture.post(0, { tags: ["rooks"] })
    published.push(lost)
    yield* rounds(20)
    assert.deepStrictEqual(applied, [])
    yield* rounds(20)
    assert.deepStrictEqual(applied, [lost.id])
  })))
