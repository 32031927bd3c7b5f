/** A process can end after it has sent a commit. The commit then lands later, and no invalidation follows. */
import { assert, it } from "@effect/vitest"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import * as Limits from "@rookery/domain/Limits"
import { Effect, Queue, Stream } from "effect"
import { TestClock } from "effect/testing"
import { EndedProcesses } from "../../src/gossip/GossipContext.ts"
import * as OwnChanges from "../../src/owner/OwnChanges.ts"
import * as Fixture from "../gossip/GossipFixture.ts"

/** Keeps the value of `load` until the runner resets its listeners. */
const cacheOnRunner = Effect.fnUntraced(function*(load) {
  const ended = yield* Queue.unbounded()
  const cache = {
    value: undefined,
    resets: 0,
    read: () => cache.value ??= load(),
    noticeEnd: Queue.offer(ended, "a runner")
  }
  const onUnknown = () => Object.assign(cache, { value: undefined, resets: cache.resets + 1 })
  const listen = OwnChanges.listen({ datacenters: Fixture.topology(0) }, [{ onUnknown }])
  yield* Effect.provideService(listen, EndedProcesses, Stream.fromQueue(ended))
  return cache
})

it.effect("a late commit reaches the owner's cache, and a front that trusts the change feed of another runner", () =>
  Effect.gen(function*() {
    const post = { likes: 5 }
    const owner = yield* cacheOnRunner(() => post.likes)
    const front = yield* cacheOnRunner(owner.read)
    const read = () => [owner.read(), front.read()]
    const readFor = (seconds) => Effect.repeat(Effect.map(TestClock.adjust(1_000), read), { times: seconds - 1 })

    yield* front.noticeEnd
    yield* readFor(2)
    // Runners poll the members, so the one that answers may notice the end after the one that sends the feed.
    yield* owner.noticeEnd
    yield* readFor(Limits.transactionMillisMax / 1_000 - 3)
    post.likes = 6
    yield* readFor(30)
    assert.deepStrictEqual(read(), [6, 6])

    const { resets } = owner
    yield* readFor(60)
    assert.strictEqual(owner.resets, resets)
  }).pipe(Effect.provide(BusMemory.layer)))
