/** Holds what idle cells cost, and that writes cross without polling. */
import { inject, it } from "@effect/vitest"
import * as GossipContext from "@rookery/datacenters/gossip/GossipContext"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import { Statement } from "effect/sql"
import * as Site from "./answers/Site.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

/** Four of them read the change log, one for each front. */
const statementsPerSecondMax = 40

/** Counts by the rounds of the check for work, since a slow machine slows all loops alike. */
const costOfRest = Effect.fnUntraced(function*(seen) {
  seen.statements = []
  seen.checks = 0
  yield* People.until("five checks in each cell", Effect.sync(() => seen.checks), (checks) => checks >= 20)
  const perSecond = (part) => seen.statements.filter((text) => text.includes(part)).length / (seen.checks / 4)
  return { all: perSecond(""), heartbeats: perSecond("replicated_positions()") }
})

const writesCross = Effect.fnUntraced(function*(all, urls) {
  const [east, west] = all
  const arrives = (at, from) => People.until(from, Site.rows(at, `SELECT FROM ${from}`), (found) => found.length > 0)
  const ann = Site.clientOf(yield* People.signUp(urls[0], "ann"))
  const bob = Site.clientOf(yield* People.signUp(urls[1], "bob"))
  yield* arrives(east, "accounts WHERE username = 'bob'")
  const post = yield* bob.post("before the follow")
  yield* ann.follow(bob.id)
  yield* arrives(east, `posts WHERE id = ${post.id}`)
  yield* arrives(east, "accounts WHERE NOT EXISTS (SELECT FROM backfills)")
  yield* ann.like(post.id)
  yield* arrives(west, "remote_likes")
  yield* bob.edit(post.id, "edited")
  yield* arrives(east, "posts WHERE version = 2")
  yield* bob.remove(post.id)
  yield* arrives(east, "posts WHERE deleted_at IS NOT NULL")
})

it.live("four idle cells run few statements, and a write wakes the sender", () => {
  const seen = { statements: [], checks: 0 }
  let isChecking = true
  const aroundRounds = (name, round) => {
    if (name.startsWith("repair-")) return Effect.void
    return name === "work-check" ? Effect.suspend(() => isChecking ? (seen.checks++, round) : Effect.void) : round
  }
  return Effect.gen(function*() {
    const { all } = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 4,
      site: "main",
      settings: { sweepMillis: 1_000 },
      gossip: { ...GossipContext.serverDefaults, rowMillis: 7 * 86_400_000 }
    })
    // Without a name for the site, people get their account at the front that they ask.
    const urls = yield* Effect.forEach(
      all,
      (at) =>
        Fronts.serve(at, { topology: { datacenters: { ...at.running().replication.datacenters, site: undefined } } })
    )
    yield* People.until("rest", costOfRest(seen), (cost) => cost.all <= statementsPerSecondMax && cost.heartbeats <= 6)
    isChecking = false
    yield* writesCross(all, urls)
  }).pipe(
    Effect.provideService(
      Statement.CurrentTransformer,
      (statement) => Effect.as(Effect.sync(() => seen.statements.push(statement.compile()[0])), statement)
    ),
    Effect.provideService(Jobs.AroundRounds, aroundRounds)
  )
}, 240_000)
