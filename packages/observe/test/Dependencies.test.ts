import { afterEach, assert, describe, it } from "@effect/vitest"
import * as Dependencies from "../src/Dependencies.ts"
import * as Outages from "../src/Outages.ts"

const all = ["Postgres", "Redis", "NATS"] as const

const setDown = (...down: ReadonlyArray<Outages.Dependency>): void => {
  for (const name of all) Outages.stateOf(name).goneSince = down.includes(name) ? performance.now() : undefined
}

afterEach(() => setDown())

describe("the state that /ready shows", () => {
  it("is ready while any dependency responds, and names those that do not", () => {
    assert.deepStrictEqual(Dependencies.answerOf(Dependencies.stateOf()), {
      status: 200,
      body: { ready: true, missing: [], degraded: [] }
    })
    setDown("NATS")
    assert.deepStrictEqual(Dependencies.answerOf(Dependencies.stateOf()), {
      status: 200,
      body: { ready: true, missing: [], degraded: ["bus"] }
    })
    setDown("Postgres", "Redis")
    assert.deepStrictEqual(Dependencies.stateOf(), { missing: [], degraded: ["postgres", "snapshots"] })
  })

  it("is not ready when it reaches no dependency at all", () => {
    setDown(...all)
    assert.deepStrictEqual(Dependencies.answerOf(Dependencies.stateOf()), {
      status: 503,
      body: {
        error: "Not ready: postgres, snapshots, bus",
        ready: false,
        missing: ["postgres", "snapshots", "bus"],
        degraded: []
      }
    })
    const runners = { name: "runners", isAway: () => false }
    assert.deepStrictEqual(Dependencies.stateOf([runners]).missing, [], "runners still serve what is in their memory")
  })
})
