import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as Problems from "@rookery/domain/health/Problems"
import { Effect } from "effect"
import { findingOf } from "../../src/doctor/HealthChecks.ts"
import * as CellChecks from "../../src/health/CellChecks.ts"
import { withEnvironment } from "../../src/local/CellFolder.ts"

it.each([
  { DATA_DIR: "/srv/a" },
  { DATABASE_URL: "postgres://rookery:secret@a/rookery" }
])("advice about another cell does not point at this cell's %o", async (env) => {
  const configuration = await Effect.runPromise(withEnvironment(env)(load))
  const problems = [Problems.make("cell-unavailable", { name: "b" }, "b")]
  const expected = "Start it, or repair the link to it. “rookery doctor” on its machine says more."
  assert.deepStrictEqual(
    CellChecks.make(undefined).map((check) => findingOf(configuration, check, problems).advice),
    [expected, expected]
  )
})
