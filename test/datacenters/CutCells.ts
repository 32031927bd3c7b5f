/** Two cells in this process, with a link on which replication resumes before reads do. */
import { inject } from "@effect/vitest"
import { Effect } from "effect"
import { clientOf, rows } from "./answers/Site.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

/** Ann is in the east, whose front serves `web`. Bob and Cat are in the west. */
export const start = Effect.fnUntraced(function*(web?) {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 2,
    gossip: { rowMillis: 7 * 86_400_000 }
  })
  const { links } = all[0].running().replication
  const { ask } = links
  let readsFail = false
  links.ask = (to, kind, ...rest) => Effect.suspend(() => ask(to, readsFail ? "unanswered" : kind, ...rest))
  const urls = [yield* Fronts.serve(all[0], { web }), yield* Fronts.serve(all[1])]
  const everywhere = (condition) =>
    Effect.forEach(
      all,
      (at) => People.until(condition, rows(at, `SELECT WHERE ${condition}`), ({ length }) => length > 0)
    )
  yield* everywhere("EXISTS (SELECT FROM datacenter_levels)")
  const join = (name, cell) => Effect.map(People.soon(`${name} signs up`, People.signUp(urls[cell], name)), clientOf)
  const people = { ann: yield* join("ann", 0), bob: yield* join("bob", 1), cat: yield* join("cat", 1) }
  yield* everywhere("(SELECT count(*) FROM accounts WHERE username <> '') = 3")
  return {
    ...people,
    cells: all,
    everywhere,
    /** Waits until both cells have the post, and have delivered all that they have. */
    delivered: ({ id }) =>
      everywhere(`EXISTS (SELECT FROM posts WHERE id = ${id}) AND NOT EXISTS (SELECT FROM outbox)`),
    cut: () => {
      readsFail = true
      network.cut("east", "west")
    },
    resumeReplication: () => network.heal("east", "west"),
    resumeReads: () => void (readsFail = false)
  }
})
