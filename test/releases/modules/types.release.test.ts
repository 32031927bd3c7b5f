import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { compareFrom } from "./Differences.ts"

it.live("the modules of each release still work for its programs", ({ skip }) =>
  Effect.gen(function*() {
    // 0.1 promised nothing about modules.
    const { breaks, unused } = yield* compareFrom("0.2", skip)
    const problems = [...breaks, ...unused.map((entry) => `no longer in Exceptions.ts: ${entry}`)]
    assert.isEmpty(problems, `\n${problems.join("\n")}\n`)
  }), 900_000)
