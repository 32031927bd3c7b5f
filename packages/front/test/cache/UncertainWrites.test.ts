import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import { onTestFinished, vi } from "vitest"
import { commitMillis } from "../../src/cache/Revalidation.ts"
import * as UncertainWrites from "../../src/cache/UncertainWrites.ts"
import { Availability } from "../../src/datacenters/Availability.ts"
import { Cells } from "../../src/datacenters/Cells.ts"
import { invalid, unavailable } from "../../src/http/Errors.ts"

const [voter, localPoll, remotePoll, repost, otherPoll] = [1n, 10n, 20n, 11n, 21n]

it.effect("after a failed vote in another cell's poll, the front asks what was counted once that cell is back", () =>
  Effect.gen(function*() {
    const clock = yield* TestClock.testClockWith(Effect.succeed)
    const now = vi.spyOn(performance, "now").mockImplementation(() => clock.currentTimeMillisUnsafe())
    onTestFinished(() => now.mockRestore())
    const sent = []
    let down = ["west"]
    let answer = unavailable()
    const watch = yield* UncertainWrites.start({
      bus: { publish: () => Effect.void, ping: Effect.void },
      hydration: {
        posts: (ids) =>
          Effect.succeed(ids.map((id) => id === repost ? { inner: { rendered: { id: remotePoll } } } : {}))
      },
      calls: {
        vote: (...vote) => {
          sent.push(vote)
          return Effect.fail(answer)
        }
      }
    }).pipe(
      Effect.provideService(Cells, { own: "east", ownerOf: (id) => id < remotePoll ? "east" : "west" }),
      Effect.provideService(Availability, { namesOfDown: () => down })
    )
    const fail = (pattern, id, error = unavailable()) =>
      Effect.flip(
        watch({ method: "POST", pattern, handle: () => Effect.fail(error) })
          .handle({ params: [String(id)], identity: { account: { id: voter } } })
      )
    const sentWithin = (millis) => Effect.map(TestClock.adjust(millis), () => sent.splice(0))

    for (const id of [localPoll, repost, remotePoll]) yield* fail("/api/v1/polls/:id/votes", id)
    yield* fail("/api/v1/polls/:id/votes", otherPoll, invalid("refused"))
    yield* fail("/api/v1/statuses/:id/favourite", otherPoll)
    assert.isEmpty(yield* sentWithin(3 * commitMillis))
    down = []
    assert.isEmpty(yield* sentWithin(commitMillis / 2), "the cell may still be counting the vote")
    assert.deepStrictEqual(yield* sentWithin(commitMillis), [[remotePoll, voter, 0]])
    answer = invalid("no such choice")
    assert.deepStrictEqual(yield* sentWithin(5 * commitMillis), [[remotePoll, voter, 0]], "until the cell answers")

    answer = unavailable()
    yield* fail("/api/v1/polls/:id/votes", remotePoll)
    assert.lengthOf(yield* sentWithin(20 * commitMillis), 5, "a cell that is up but keeps failing")
  }))
