/**
 * Tests how blocks, mutes and follow requests change windows and live streams, with the actors of one runner on a real
 * database.
 */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { soon, withActors } from "./Actors.ts"

describe("relations", () => {
  it.live("a block removes both people from each other's windows at once, and prevents follows until it ends", () =>
    withActors({}, ({ block, follow, home, publish, quiet, signUp }) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* signUp("ann"), yield* signUp("bob")]
        yield* follow(ann, bob)
        yield* follow(bob, ann)
        const [annsPost, bobsPost] = [yield* publish(ann), yield* publish(bob)]
        yield* quiet
        assert.deepStrictEqual(yield* home(ann), [bobsPost.id, annsPost.id])
        assert.deepStrictEqual(yield* home(bob), [bobsPost.id, annsPost.id])
        yield* block(ann, bob)
        assert.deepStrictEqual(yield* home(ann), [annsPost.id])
        assert.deepStrictEqual(yield* home(bob), [bobsPost.id])
        assert.strictEqual((yield* Effect.flip(follow(bob, ann)))._tag, "Refused")
        assert.strictEqual((yield* Effect.flip(follow(ann, bob)))._tag, "Refused")
        yield* quiet
        yield* block(ann, bob, false)
        assert.deepStrictEqual(yield* home(bob), [bobsPost.id])
        yield* follow(bob, ann)
        assert.deepStrictEqual(yield* home(bob), [bobsPost.id, annsPost.id])
      })))

  it.live("a mute hides old and new posts, also in a reloaded window, and unmuting shows them again", () =>
    withActors({ residentTimelinesMax: 2 }, ({ follow, home, mute, publish, quiet, signUp }) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* signUp("ann"), yield* signUp("bob"), yield* signUp("eve")]
        yield* follow(ann, bob)
        const first = yield* publish(bob)
        assert.deepStrictEqual(yield* home(ann), [first.id])
        yield* mute(ann, bob)
        assert.deepStrictEqual(yield* home(ann), [])
        const second = yield* publish(bob)
        yield* quiet
        assert.deepStrictEqual(yield* home(ann), [])
        // Other people's timelines replace hers in memory.
        for (const other of [bob, eve, yield* signUp("dan")]) yield* home(other)
        assert.deepStrictEqual(yield* home(ann), [])
        yield* mute(ann, bob, false)
        assert.deepStrictEqual(yield* home(ann), [second.id, first.id])
      })))

  it.live("a mute with a duration ends by itself", () =>
    withActors({}, ({ follow, home, mute, publish, quiet, signUp }) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* signUp("ann"), yield* signUp("bob")]
        yield* follow(ann, bob)
        const post = yield* publish(bob)
        yield* home(ann)
        yield* mute(ann, bob, true, 4_000)
        const second = yield* publish(bob)
        yield* quiet
        assert.deepStrictEqual(yield* home(ann), [])
        yield* soon(home(ann), (ids) => ids.length === 2 && ids[0] === second.id && ids[1] === post.id)
      })))

  it.live("a live stream shows a person again when a mute ends, without a read", () =>
    withActors({}, ({ follow, listen, mute, publish, quiet, signUp }) =>
      Effect.scoped(Effect.gen(function*() {
        const [ann, bob] = [yield* signUp("ann"), yield* signUp("bob")]
        yield* follow(ann, bob)
        const received = yield* listen(ann)
        const first = yield* publish(bob)
        yield* soon(Effect.sync(() => [...received]), (ids) => ids.length === 1)
        yield* mute(ann, bob, true, 3_000)
        const during = yield* publish(bob)
        yield* quiet
        yield* soon(
          Effect.andThen(Effect.suspend(() => publish(bob)), Effect.sync(() => [...received])),
          (ids) => ids.length > 1
        )
        assert.strictEqual(received[0], first.id)
        assert.notInclude(received, during.id)
      }))))

  it.live("a muted author in pull mode is not merged into home, and is again after unmuting", () =>
    withActors(
      { threshold: { promoteAt: 2, demoteShare: 0.5 } },
      ({ becomes, follow, home, mute, publish, quiet, signUp }) =>
        Effect.gen(function*() {
          const [ann, bob, eve] = [yield* signUp("ann"), yield* signUp("bob"), yield* signUp("eve")]
          yield* follow(ann, bob)
          yield* follow(eve, bob)
          yield* becomes(bob, "pull")
          const first = yield* publish(bob)
          yield* quiet
          assert.deepStrictEqual(yield* home(ann), [first.id])
          yield* mute(ann, bob)
          assert.deepStrictEqual(yield* home(ann), [])
          const second = yield* publish(bob)
          yield* quiet
          assert.deepStrictEqual(yield* home(ann), [])
          assert.deepStrictEqual(yield* home(eve), [second.id, first.id])
          yield* mute(ann, bob, false)
          assert.deepStrictEqual(yield* home(ann), [second.id, first.id])
        })
    ))

  it.live("a live stream leaves out blocked and muted authors in push and pull mode, and shows them again later", () =>
    withActors(
      { threshold: { promoteAt: 3, demoteShare: 0.5 } },
      ({ becomes, block, follow, listen, mute, publish, quiet, signUp }) =>
        Effect.scoped(Effect.gen(function*() {
          const [ann, bob, star, eve, fay] = [
            yield* signUp("ann"),
            yield* signUp("bob"),
            yield* signUp("star"),
            yield* signUp("eve"),
            yield* signUp("fay")
          ]
          for (const fan of [ann, eve, fay]) yield* follow(fan, star)
          yield* follow(ann, bob)
          yield* follow(ann, eve)
          yield* becomes(star, "pull")
          const received = yield* listen(ann)
          const before = [yield* publish(bob), yield* publish(star), yield* publish(eve)]
          yield* soon(Effect.sync(() => [...received]), (ids) => ids.length === 3)
          assert.sameMembers([...received], before.map((post) => post.id as bigint))
          yield* mute(ann, star)
          yield* mute(ann, bob)
          yield* block(eve, ann)
          const during = [yield* publish(bob), yield* publish(star), yield* publish(eve)]
          yield* quiet
          yield* mute(ann, star, false)
          yield* mute(ann, bob, false)
          const after = [yield* publish(bob), yield* publish(star)]
          yield* soon(Effect.sync(() => [...received]), (ids) => ids.length >= 5)
          assert.sameMembers([...received], [...before, ...after].map((post) => post.id as bigint))
          assert.strictEqual(during.length, 3)
        }))
    ))

  it.live("a new follower receives the very next post", () =>
    withActors({}, ({ follow, listen, publish, quiet, signUp }) =>
      Effect.scoped(Effect.gen(function*() {
        const names = Array.from({ length: 10 }, (_, n) => `star${n}`)
        const fans = yield* Effect.forEach(["ann", "bob", "cat"], signUp)
        const stars = yield* Effect.forEach(names, signUp)
        const streams = yield* Effect.forEach(fans, listen)
        // After this post the authors have loaded their followers, and each further follow updates them.
        yield* Effect.forEach(stars, (star) => publish(star))
        // A post that is still being delivered may also reach somebody who follows after it.
        const first = (star: typeof stars[number]) =>
          Effect.forEach(fans, (fan) => quiet.pipe(Effect.andThen(follow(fan, star)), Effect.andThen(publish(star))))
        const posts = yield* Effect.forEach(stars, first, { concurrency: "unbounded" })
        yield* quiet
        const due = fans.map((_, n) => posts.flatMap((ofStar) => ofStar.slice(n)).map((post): bigint => post.id))
        for (const [n, received] of streams.entries()) {
          yield* soon(Effect.sync(() => [...received]), (ids) => ids.length >= due[n]!.length)
          assert.sameMembers(received, due[n]!)
        }
      }))))

  it.live("a locked account's posts are visible after the request is accepted, and not after the follower is removed", () =>
    withActors({}, ({ answer, follow, home, lock, publish, quiet, removeFollower, signUp }) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* signUp("ann"), yield* signUp("bob")]
        yield* lock(ann)
        const first = yield* publish(ann)
        yield* home(bob)
        yield* follow(bob, ann)
        assert.deepStrictEqual(yield* home(bob), [])
        assert.strictEqual((yield* Effect.flip(answer(bob, ann, true)))._tag, "NotFound")
        yield* answer(ann, bob, true)
        assert.deepStrictEqual(yield* home(bob), [first.id])
        yield* quiet
        const second = yield* publish(ann)
        yield* quiet
        assert.deepStrictEqual(yield* home(bob), [second.id, first.id])
        yield* removeFollower(ann, bob)
        assert.deepStrictEqual(yield* home(bob), [])
        yield* follow(bob, ann)
        yield* answer(ann, bob, false)
        assert.strictEqual((yield* Effect.flip(answer(ann, bob, true)))._tag, "NotFound")
        assert.deepStrictEqual(yield* home(bob), [])
      })))
})
