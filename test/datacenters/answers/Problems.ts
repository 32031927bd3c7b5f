/** The owner's cell learns what is wrong in the others. */
import { assert } from "@effect/vitest"
import * as CellChecks from "@rookery/cluster/health/CellChecks"
import * as CheckJob from "@rookery/cluster/health/CheckJob"
import * as ForFronts from "@rookery/datacenters/ForFronts"
import * as Problems from "@rookery/domain/health/Problems"
import { Effect } from "effect"
import * as Fronts from "../inProcess/Fronts.ts"
import * as People from "../People.ts"
import { rows } from "./Site.ts"

export const problems = Effect.fnUntraced(function*({ all, ann }) {
  const [east, west] = all
  let isCutOff = false
  const connect = (at, name) =>
    Effect.gen(function*() {
      const { replication } = at.running()
      const state = (other) => ({ ...replication.links.state(other), ...isCutOff && { connected: false } })
      const topology = { ...replication, links: { ...replication.links, state }, fronts: [[], [], []], media: [] }
      return yield* CellChecks.connect(name, yield* ForFronts.connect(yield* Fronts.settingsOf(), topology))
    }).pipe(Effect.provideContext(at.running().context))
  let now = 0
  const round = east.run(CheckJob.makeRound("front", CellChecks.make(yield* connect(east, "east")), () => now))
  yield* connect(west, "west")
  const texts = Effect.map(
    Effect.andThen(round, ann.get("/x/admin/overview")),
    (overview) => overview.problems.map(({ text }) => text)
  )

  const run = Effect.succeed([Problems.make("database-full", {})])
  yield* west.run(CheckJob.makeRound("runner", [{ name: "test", run }]))
  const copied = yield* People.until("the problem is copied", texts, ({ length }) => length > 0)
  assert.deepStrictEqual(copied, ["west: The database cannot write, because its disk is full."])

  isCutOff = true
  assert.notInclude((yield* texts).join(), "unavailable")
  now += 121_000
  assert.include((yield* texts).join(), "The cell or datacenter south is unavailable")
  yield* Effect.forEach(all, (at) => rows(at, "DELETE FROM problems"))
})
