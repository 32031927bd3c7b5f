/** The runner recognizes the errors that the fixtures really throw, also inside of other errors. */
import { assert, it } from "@effect/vitest"
import { findTests, makeFinder } from "@rookery/scripts/testing/Needs"
import { kindOf, mayRunAgain } from "@rookery/scripts/testing/Reruns"
import * as Replay from "@rookery/testkit/Replay"
import { Leak } from "@rookery/testkit/runner/Leak"
import { eventually, soon } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { violated } from "../oracle/Scenario.ts"

const violation = violated("a promise", {})

it.each([
  ["an expired `eventually`", eventually(Effect.succeed(1n), () => false, 0), "timeout"],
  ["an expired `soon`", Effect.promise(() => soon(() => assert.fail(), 1)), "timeout"],
  ["Effect's timeout", Effect.timeout(Effect.never, 1), "timeout"],
  ["a wrong value", Effect.sync(() => assert.strictEqual("TimeoutError", "Leak")), "other"],
  ["a broken invariant", violation, "violation"],
  ["a wait for an invariant", Effect.promise(() => soon(() => Effect.runSync(violation), 1)), "violation"],
  ["a leak", Effect.die(new Leak("a word")), "violation"]
])("%s", async (_, failing, expected) => {
  for (const effect of [failing, Replay.nameSeedOnFailure(Replay.fromSeed(1), failing, () => "step 1")]) {
    assert.strictEqual(await Effect.runPromise(effect).catch((error) => kindOf([error])), expected)
  }
})

it("a wrong value gets another try only with a browser or real processes", () => {
  const files = ["test/web/journey", "test/faults/outage", "polls/PollStore", "groups/leaks", "test/oracle/home"]
  const needsOf = makeFinder(".")
  const answers = files.map((file) => mayRunAgain("other", needsOf(findTests(".", [file]))))
  assert.deepStrictEqual(answers, [true, true, false, false, false])
})
