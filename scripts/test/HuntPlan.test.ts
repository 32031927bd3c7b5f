import { assert, it } from "@effect/vitest"
import { fileURLToPath } from "node:url"
import { candidates, FLAKY_FILES, nextRound } from "../src/testing/HuntPlan.ts"
import { findTests } from "../src/testing/Needs.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))

it("hunts in the flaky files first, and in the random and browser tests of all tiers", () => {
  const files = candidates(root)
  assert.isAtMost(FLAKY_FILES.length, 5, "fix a flaky file before you list another")
  assert.deepStrictEqual(files.slice(0, FLAKY_FILES.length), FLAKY_FILES)
  assert.includeMembers(findTests(root), files)
  const parts = ["oracle/home", "ids/Snowflake", "web/journey", "web/firefox", "faults/load", "polls/PollStore"]
  assert.deepStrictEqual(parts.filter((part) => !files.some((file) => file.includes(part))), ["polls/PollStore"])
})

it("fills a round with the files that ran least often and can end in time", () => {
  const runs = new Map(Object.entries({ a: 1, long: 0, b: 0, c: 0, d: 0, e: 0, short: 2 }))
  const durations = { a: 90, b: 90, c: 90, d: 90, e: 90, long: 600 }
  assert.deepStrictEqual(nextRound(runs, durations, 1_200), ["long", "b", "c", "d", "e", "a", "short"])
  assert.deepStrictEqual(nextRound(runs, durations, 100), ["b", "c", "d", "e", "short"])
  assert.deepStrictEqual(nextRound(runs, durations, -1), [])
})
