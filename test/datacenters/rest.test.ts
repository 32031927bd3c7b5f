/** Holds what idle cells and a warm visit cost, and that writes cross without polling. */
import { assert, inject, it } from "@effect/vitest"
import * as GossipContext from "@rookery/datacenters/gossip/GossipContext"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import { Statement } from "effect/sql"
import * as Site from "./answers/Site.ts"
import * as Channels from "./inProcess/Channels.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

/** Four of them read the change log, one for each front. */
const statementsPerSecondMax = 26
/** Sixteen of them are probes, since the runner and the front of a cell each send their own here. */
const requestsPerSecondMax = 28

/** The reads of a visit, and its like and post with all that follows from them in four cells. */
const visitStatementsMax = { reads: 2, writes: 32 }

/** Counts by the rounds of the check for work, since a slow machine slows all loops alike. They cover a tick of repair. */
const costOfRest = Effect.fnUntraced(function*(seen) {
  seen.statements = []
  seen.checks = seen.requests.length = 0
  yield* People.until("15 checks in each cell", Effect.sync(() => seen.checks), (checks) => checks >= 60)
  const perSecond = ({ length }) => length / (seen.checks / 4)
  const scans = seen.statements.filter((text) => text.includes("scanned_spans")).length
  return { statements: perSecond(seen.statements), requests: perSecond(seen.requests), scans }
})

/** Twice, since the routine poll every 30 s may bring one of the rows. */
const tablesCross = Effect.fnUntraced(function*([east, ...others], seen) {
  for (const name of ["first", "second"]) {
    seen.checks = 0
    yield* Site.rows(east, `INSERT INTO server_options VALUES ('${name}', 'true')`)
    for (const at of others) {
      const copied = Site.rows(at, `SELECT FROM server_options WHERE name = '${name}'`)
      yield* People.until(`the ${name} option`, copied, ({ length }) => length > 0)
    }
    assert.isBelow(seen.checks / 4, 10)
  }
})

/** Leaves out the statements that also run at rest, and this test's own. */
const warmVisit = Effect.fnUntraced(function*(all, urls, seen) {
  const idle = new Set(seen.statements)
  const count = Effect.fnUntraced(function*(effect) {
    seen.statements = []
    yield* effect
    return seen.statements.filter((text) => !idle.has(text) && !text.startsWith("SELECT WHERE")).length
  })
  const everywhere = (condition) =>
    Effect.forEach(
      all,
      (at) => People.until(condition, Site.rows(at, `SELECT WHERE ${condition}`), ({ length }) => length > 0)
    )
  const people = yield* Effect.forEach(urls, (url, i) => Effect.map(People.signUp(url, `visitor${i}`), Site.clientOf))
  yield* everywhere("(SELECT count(*) FROM accounts WHERE username <> '') = 4")
  const [me, ...others] = people
  for (const other of others) yield* Effect.all([me.follow(other.id), other.follow(me.id)])
  yield* everywhere("(SELECT max(followers) FROM authors WHERE is_remote(account)) > 0")

  const visit = Effect.gen(function*() {
    const posts = yield* Effect.forEach(others, (other) => other.post("hello"))
    yield* People.until("Home", me.home, (page) => posts.every((post) => page.some(({ id }) => id === post.id)))
    const [{ account, id }] = posts
    const paths = [
      "notifications/unread_count",
      `statuses/${id}/context`,
      "notifications",
      `accounts/${account.id}/statuses`
    ]
    const read = Effect.forEach(["timelines/home", ...paths], (path) => me.get(`/v1/${path}`))
    const settle = Effect.delay(everywhere("NOT EXISTS (SELECT FROM outbox UNION ALL SELECT FROM gossip_outbox)"), 500)
    yield* Effect.andThen(read, settle)
    const reads = yield* count(read)
    const write = Effect.flatMap(
      Effect.andThen(me.like(id), me.post("hello")),
      (own) => everywhere(`EXISTS (SELECT FROM posts WHERE id = ${own.id})`)
    )
    return { reads, writes: yield* count(Effect.andThen(write, settle)) }
  })
  // The first visit is cold, and rare jobs fall into some others.
  yield* People.until(
    "a cheap visit",
    visit,
    ({ reads, writes }) => reads <= visitStatementsMax.reads && writes <= visitStatementsMax.writes
  )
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

it.live("four cells do little at rest and for a warm visit, and a write wakes the sender and the polls", () => {
  const { network, requests } = Channels.make()
  const seen = { statements: [], requests, checks: 0 }
  let isChecking = true
  const aroundRounds = (name, round) =>
    name === "work-check" ? Effect.suspend(() => isChecking ? (seen.checks++, round) : Effect.void) : round
  return Effect.gen(function*() {
    const { all } = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 4,
      site: "main",
      network,
      settings: { sweepMillis: 1_000 },
      gossip: { ...GossipContext.serverDefaults, rowMillis: 7 * 86_400_000 }
    })
    // Without a name for the site, people get their account at the front that they ask.
    const urls = yield* Effect.forEach(
      all,
      (at) =>
        Fronts.serve(at, { topology: { datacenters: { ...at.running().replication.datacenters, site: undefined } } })
    )
    yield* People.until(
      "rest",
      costOfRest(seen),
      (cost) => cost.scans >= 4 && cost.statements <= statementsPerSecondMax && cost.requests <= requestsPerSecondMax,
      120
    )
    yield* warmVisit(all, urls, seen)
    yield* tablesCross(all, seen)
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
