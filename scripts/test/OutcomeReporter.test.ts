import { assert, it, onTestFinished, vi } from "@effect/vitest"
import OutcomeReporter from "../src/testing/OutcomeReporter.ts"

it("names the tests that use more than half of their time limit", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  for (const [duration, timeout] of [[29_000, 60_000], [31_000, 60_000], [31_000, 0]]) {
    new OutcomeReporter().onTestCaseResult({
      fullName: "a story",
      module: { relativeModuleId: "a.test.ts" },
      options: { timeout },
      diagnostic: () => ({ duration }),
      result: () => ({ state: "passed" })
    })
  }
  assert.deepStrictEqual(log.mock.calls, [["Near its time limit (31 of 60 s): a.test.ts > a story"]])
})
