import { assert, it } from "@effect/vitest"
import { longestFirst } from "./LongestFirst.ts"

const durations = { cells: 270, a: 200, b: 150, c: 100, d: 50, shared: 300 }
const order = (...paths: Array<string>) =>
  longestFirst(paths, durations, (path) => ({ path, isIsolated: path !== "shared" }))

it("starts with the longest isolated file", () =>
  assert.deepStrictEqual(order("shared", "unknown", "b", "a"), ["a", "b", "unknown", "shared"]))

it("keeps the runs of one file with different seeds apart", () =>
  assert.deepStrictEqual(
    order("cells", "cells", "cells", "a", "b", "c", "d"),
    ["cells", "a", "b", "cells", "c", "cells", "d"]
  ))

it("keeps a run in a shared process behind the isolated runs of the same file", () => {
  const runs = [
    { path: "cells", isIsolated: false },
    ...["cells", "cells", "d"].map((path) => ({ path, isIsolated: true }))
  ]
  assert.deepStrictEqual(longestFirst(runs, durations, (run) => run), [runs[1], runs[2], runs[3], runs[0]])
})
