import { assert, describe, it } from "@effect/vitest"
import * as ClientThrottle from "../../src/admission/ClientThrottle.ts"

/**
 * Offers 1,000 requests in each second to a server that accepts `capacities[second]`. Returns how many were sent in
 * each second.
 */
const sentTo = (capacities: ReadonlyArray<number>): ReadonlyArray<number> => {
  let draws = 0
  // Multiples of the golden ratio are spread evenly.
  const throttle = ClientThrottle.make(() => ++draws * 0.618_034 % 1)
  let room = 0
  return capacities.map((capacity, second) => {
    let sent = 0
    for (let now = second * 1_000; now < (second + 1) * 1_000; now++) {
      room = Math.min(5, room + capacity / 1_000)
      if (!throttle.admits(now)) continue
      sent++
      throttle.record(room >= 1, now)
      if (room >= 1) room--
    }
    return sent
  })
}

describe("client-side throttling", () => {
  it("sends everything while the server accepts more than half", () =>
    assert.deepStrictEqual(sentTo([600, 600]), [1_000, 1_000]))
  it("sends twice as much as an overloaded server accepts", () =>
    assert.closeTo(sentTo([100, 100, 100]).at(-1)!, 200, 30))
  it("ends a second after the last refusal", () => assert.strictEqual(sentTo([0, 0, 0, 1_000, 1_000]).at(-1), 1_000))
})
