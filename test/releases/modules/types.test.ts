/** What a release exported accepts its old arguments, and its results still have their type. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { releases } from "../Releases.ts"
import { compareFrom } from "./Differences.ts"

it.live("the modules of the latest release still work for its programs", ({ skip }) =>
  Effect.gen(function*() {
    const { breaks } = yield* compareFrom(releases.at(-1).version, skip)
    assert.isEmpty(breaks, `\n${breaks.join("\n")}\n`)
  }), 900_000)
