import { assert, describe, it } from "@effect/vitest"
import { PostId } from "@rookery/domain/ids/Ids"
import { Effect, Fiber, Latch } from "effect"
import * as PostOwners from "../../src/postOwner/PostOwners.ts"

const id = PostId.make(1n)

/** `start` begins a change that lasts until its `end`. `started` names those that have had their turn. */
const scene = () => {
  const owners = PostOwners.make()
  const started: Array<string> = []
  const start = Effect.fnUntraced(function*(name: string, kind) {
    const done = Latch.makeUnsafe()
    const change = () => Effect.andThen(Effect.sync(() => started.push(name)), done.await)
    const fiber = yield* Effect.forkChild(owners.inTurn(id, kind, change), { startImmediately: true })
    return { fiber, end: Effect.andThen(done.open, Fiber.join(fiber)) }
  })
  return { owners, start, started }
}

describe("a PostOwner", () => {
  it.effect("lets likes share a turn, and no later one overtake an edit", () =>
    Effect.gen(function*() {
      const { owners, start, started } = scene()
      const first = owners.join(id)!
      const second = yield* start("like", "shared")
      const edit = yield* start("edit", "alone")
      assert.isUndefined(owners.join(id))
      assert.isDefined(owners.join(PostId.make(2n)), "other posts do not wait")
      const later = [yield* start("later like", "shared"), yield* start("vote", "shared")]
      const deletion = yield* start("deletion", "alone")
      yield* second.end
      assert.deepStrictEqual(started, ["like"])
      owners.leave(first)
      yield* edit.end
      yield* later[1]!.end
      assert.deepStrictEqual(started, ["like", "edit", "later like", "vote"])
      yield* later[0]!.end
      yield* deletion.end
      assert.strictEqual(started.at(-1), "deletion")
      assert.notStrictEqual(owners.join(id), first, "the actor has stopped")
    }))

  it.effect("goes on when a change is interrupted, whether it waits or runs", () =>
    Effect.gen(function*() {
      const { owners, start, started } = scene()
      const like = yield* start("like", "shared")
      const edit = yield* start("edit", "alone")
      const later = yield* start("later like", "shared")
      yield* Fiber.interrupt(edit.fiber)
      yield* later.end
      const deletion = yield* start("deletion", "alone")
      yield* Fiber.interrupt(like.fiber)
      yield* deletion.end
      assert.deepStrictEqual(started, ["like", "later like", "deletion"])
      assert.isDefined(owners.join(id))
    }))
})
