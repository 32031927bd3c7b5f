import { expect, test } from "vitest"
import { cutOf } from "../src/cluster/Cuts.ts"
import { millisAfter } from "../src/cluster/Interval.ts"
import { next } from "../src/cluster/Scene.ts"

const view = (at, runners) => ({
  at,
  details: runners && {
    shardCount: 3,
    processes: Object.entries(runners).map(([address, shards]) => ({ address, kind: "runner", shards }))
  }
})

const drawn = ({ labels, shards }) =>
  shards.map(({ movedAt, runner }) => (runner ? labels.get(runner).mark : "-") + (movedAt ? "*" : "")).join(" ")

test("runners keep their letters, and a shard is marked for a while after it has moved", () => {
  const steps = [
    [1, { m: [1, 2, 3] }, "A A A"],
    [2, { b: [], m: [1, 2] }, "A A -"],
    [3, { b: [3], m: [1, 2] }, "A A B*"],
    [4, null, "A A B*"],
    [20, { b: [3], m: [1, 2] }, "A A B"],
    [21, { b: [1, 3], z: [2] }, "B* A* B"]
  ]
  let scene
  for (const [second, runners, expected] of steps) {
    scene = next(scene, view(second, runners), second * 1_000)
    expect([second, drawn(scene), scene.isCopy]).toEqual([second, expected, false])
  }
  expect(next(scene, scene.cluster, 23_000).isCopy).toBe(true)
})

test("a runner with a number has no letter, also while Postgres does not tell the number", () => {
  const numbered = view(1, { b: [3], m: [1, 2] })
  numbered.details.processes.forEach((runner, i) => runner.number = [3, 1][i])
  const scene = next(next(undefined, numbered, 1_000), view(2, { b: [3], m: [1, 2] }), 2_000)
  expect([drawn(scene), scene.labels.get("b").name]).toEqual(["1 1 3", "runner 3"])
})

test.each([
  [{ east: ["west"], west: null, south: [] }, { from: ["east"], through: "south" }],
  [{ east: ["west"], west: null, south: ["west"] }, { from: ["east", "south"], through: undefined }],
  [{ east: [], west: null, south: [] }, undefined],
  [{ east: [], west: ["south"], south: ["west"] }, undefined]
])("with the cut links %j, west is cut off as %j", (cuts, expected) => {
  const cells = Object.entries(cuts).map(([name, cutOffFrom]) => ({ name, summary: cutOffFrom && { cutOffFrom } }))
  expect(cutOf(cells[1], cells)).toEqual(expected)
})

test.each([[1, 150], [2, 100], [5, 40], [10, 20]])(
  "%i windows of one login leave a part of its rate limit, and each asks about %i times",
  (windows, times) => {
    const [limit, end] = [300, 300_000]
    const iso = (millis) => new Date(millis).toISOString()
    let used = 0
    for (let now = 0; now < end;) {
      used += windows
      const headers = {
        "x-ratelimit-limit": limit,
        "x-ratelimit-remaining": limit - used,
        "x-ratelimit-reset": iso(end)
      }
      now += millisAfter(new Headers(headers), iso(now))
    }
    expect(used).toBeLessThanOrEqual(0.9 * limit)
    expect(used / windows).toBeGreaterThanOrEqual(0.95 * times)
  }
)
