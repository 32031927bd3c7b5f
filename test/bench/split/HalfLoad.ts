/** Plays the warm visits of `growth` on one server, splits it, and plays them again on its halves. */
import { Effect } from "effect"
import * as DataSets from "../growth/DataSets.ts"
import * as Layouts from "../growth/Layouts.ts"
import * as Warm from "../growth/Warm.ts"
import * as Operator from "./Operator.ts"

export const measure = Effect.fnUntraced(function*(plan: Warm.Plan) {
  const site = yield* Layouts.cells(1)
  const people = yield* DataSets.load(
    site.cells,
    { ...DataSets.small(plan.people, plan.seed), isSeparable: true },
    plan.seed
  )
  const whole = yield* Warm.measureOn(site, people, plan)
  const copyUrl = Object.assign(new URL(site.postgresUrl), { pathname: "half" }).href
  const cells = yield* Operator.split(site.cells[0]!, site.env, copyUrl)
  yield* Operator.awaitSweeps(cells)
  const moved = yield* cells[1].sql<{ id: bigint }>`SELECT id FROM accounts WHERE NOT remote`
  const ids = new Set(moved.map(({ id }) => id))
  const placed = people.map((person) => ({ ...person, cell: ids.has(person.id) ? cells[1] : cells[0] }))
  return { whole, halves: yield* Warm.measureOn({ ...site, cells }, placed, plan) }
}, Effect.scoped)
