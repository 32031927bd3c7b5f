import { assert, it } from "@effect/vitest"
import * as Backoff from "../../../src/features/streaming/resumable/Backoff.ts"

it("behind an old transaction, a stream reads as rarely as an idle one", () => {
  const pause = Backoff.make(5_000)
  let reads = 0
  for (let now = 0; now < 600_000; now += pause(7n, now)) reads++
  assert.closeTo(reads, 120, 15)
  assert.strictEqual(pause(8n, 600_000), 100)
})
