/** Tests how home timelines get into memory: the newest entries first, the others when somebody reads them. */
import { assert, describe, it } from "@effect/vitest"
import { pagesFromDatabase, windowExtensions, windowsOfAwayPeople } from "@rookery/observe/Metrics"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Fiber, Latch } from "effect"
import { soon, withActors } from "./Actors.ts"

const settings = { firstLoadEntries: 3, windowEntriesMax: 20 }

/**
 * Records the size of each load. While the latch is closed, it holds back the results of those loads for which `isHeld`
 * is true.
 */
const watchLoads = (isHeld: (size: number, reader: bigint) => boolean) => {
  const sizes: Array<number> = []
  const latch = Latch.makeUnsafe(true)
  const timelines = (store: TimelineStore["Service"]): TimelineStore["Service"] => ({
    ...store,
    loadWindows: (readers, size, perAuthorMax) =>
      Effect.tap(store.loadWindows(readers, size, perAuthorMax), () => {
        sizes.push(size)
        return isHeld(size, readers[0]!.reader) ? latch.await : Effect.void
      })
  })
  return {
    sizes,
    latch,
    timelines,
    reach: (count: number) => soon(Effect.sync(() => sizes.length), (length) => length === count)
  }
}

describe("a home timeline that is not in memory", () => {
  it.live("loads a few entries for its first page, and the rest once, without those of somebody who was unfollowed meanwhile", () => {
    const loads = watchLoads((size) => size === 20)
    return withActors(settings, ({ follow, home, publish, quiet, signUp }) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* signUp("ann"), yield* signUp("bob"), yield* signUp("eve")]
        yield* Effect.all([follow(bob, ann), follow(bob, eve), publish(eve)])
        const ids = (yield* Effect.replicateEffect(Effect.suspend(() => publish(ann)), 8)).map(({ id }) => id)
          .toReversed()
        yield* quiet
        assert.deepStrictEqual([yield* home(bob, 2), loads.sizes], [ids.slice(0, 2), [3]])

        yield* loads.latch.close
        const reading = yield* Effect.forkChild(home(bob))
        yield* loads.reach(2)
        yield* follow(bob, eve, false)
        yield* loads.latch.open
        assert.deepStrictEqual(yield* Fiber.join(reading), ids)

        const [pages, extensions] = [pagesFromDatabase.value, windowExtensions.value]
        assert.deepStrictEqual([yield* home(bob), yield* home(bob), loads.sizes], [ids, ids, [3, 20, 20]])
        assert.deepStrictEqual([pagesFromDatabase.value, windowExtensions.value], [pages, extensions + 1])
      }), loads.timelines)
  })

  it.live("loads for a person who is online while the others wait", () => {
    const offline = new Set<bigint>()
    const loads = watchLoads((_, reader) => offline.has(reader))
    return withActors(settings, ({ home, listen, signUp }) =>
      Effect.scoped(Effect.gen(function*() {
        yield* loads.latch.close
        for (const name of ["ann", "bob"]) {
          const person = yield* signUp(name)
          offline.add(person.id)
          yield* Effect.forkScoped(home(person))
          yield* loads.reach(offline.size)
        }
        yield* listen(yield* signUp("eve"))
        assert.lengthOf(loads.sizes, 3)
        yield* loads.latch.open
      })), loads.timelines)
  })
})

describe("an overloaded runner", () => {
  it.live("delivers nothing to people who are away, and they miss nothing", () => {
    const loads = watchLoads(() => false)
    const runner = { isOverloaded: false, checks: 0 }
    const mustSave = Effect.sync(() => (runner.checks++, runner.isOverloaded))
    return withActors(
      { awayMillis: 0, awayCheckMillis: 10 },
      ({ follow, home, listen, publish, quiet, signUp }) =>
        Effect.scoped(Effect.gen(function*() {
          const [ann, away, online] = [yield* signUp("ann"), yield* signUp("away"), yield* signUp("online")]
          yield* Effect.all([follow(away, ann), follow(online, ann), home(away)])
          const received = yield* listen(online)
          const before = windowsOfAwayPeople.value
          const droppedAfterChecks = Effect.suspend(() => {
            const checks = runner.checks + 2
            return Effect.map(
              soon(Effect.sync(() => runner.checks), (now) => now >= checks),
              () => windowsOfAwayPeople.value - before
            )
          })
          assert.strictEqual(yield* droppedAfterChecks, 0)
          runner.isOverloaded = true
          assert.strictEqual(yield* droppedAfterChecks, 1)
          const { id } = yield* publish(ann)
          yield* quiet
          yield* soon(Effect.succeed(received), (ids) => ids.includes(id))
          runner.isOverloaded = false
          assert.strictEqual(yield* droppedAfterChecks, 1)
          assert.deepStrictEqual([yield* home(away), loads.sizes.length], [[id], 3])
        })),
      loads.timelines,
      mustSave
    )
  })
})
