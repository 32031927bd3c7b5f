/** Holds that a datacenter does not take a new private group for a person while the copy of its tables is behind. */
import { assert, inject, it } from "@effect/vitest"
import { LinkDown, Links } from "@rookery/datacenters/internal/links/DatacenterLinks"
import * as TableRequests from "@rookery/datacenters/internal/messages/requests/TableRequests"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Effect, Layer, References } from "effect"
import * as PrivateGroups from "../releases/PrivateGroups.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as Network from "./inProcess/Network.ts"
import { query } from "./inProcess/People.ts"
import { at, signUp, soon, until } from "./People.ts"

/** Links on which `intercept` may answer a request, by its kind and the asker. */
const intercepted = (intercept) => (names) => {
  const network = Network.inMemory(names)
  const wrapped = (own) =>
    Effect.map(Links, (links) => ({
      ...links,
      ask: (to, kind, ...rest) => Effect.suspend(() => intercept(kind, own) ?? links.ask(to, kind, ...rest))
    }))
  const links = (own) => Layer.provide(Layer.effect(Links, wrapped(own)), network.links(own))
  return Effect.succeed({ ...network, links })
}

it.live("the first post of a member in another datacenter stays in a new private group", () => {
  let [isPolling, skippedPolls, failedCopies] = [true, 0, 0]
  let fault
  const failCopies = (kind, asker) =>
    fault !== undefined && asker === "west" && kind === TableRequests.positions.name
      ? Effect.andThen(Effect.sync(() => failedCopies++), fault)
      : undefined
  const aroundRounds = (name, round) =>
    name === "replicated-tables:east"
      ? Effect.suspend(() => isPolling ? round : Effect.sync(() => void skippedPolls++))
      : round
  return Effect.gen(function*() {
    const { all } = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 2,
      network: intercepted(failCopies)
    })
    const [east, west] = all
    const [eastUrl, westUrl] = yield* Effect.forEach(all, (one) => Fronts.serve(one))
    const teacher = yield* soon("the teacher signs up", signUp(eastUrl, "teacher"))
    const pupil = yield* soon("the pupil signs up", signUp(westUrl, "pupil"))
    const outsider = yield* soon("the outsider signs up", signUp(westUrl, "outsider"))
    for (const one of all) {
      const levels = query(one, "SELECT FROM gossip_datacenters WHERE answers_reads")
      yield* until("the other's level", levels, (rows) => rows.length > 0)
    }
    isPolling = false
    yield* until("the pause of the poll", Effect.sync(() => skippedPolls), (count) => count > 0)

    // Open to all, since an invitation would need the poll.
    const makeGroup = (username) =>
      at(teacher).api("/../x/groups", { body: { username, visibility: "private", joining: "open" } })
    const staysInside = Effect.fnUntraced(function*(group, name) {
      yield* PrivateGroups.join(group, pupil)
      const post = yield* at(pupil).post(`@${name} homework`, { visibility: "public" })
      assert.strictEqual((yield* at(outsider).status(post.id)).status, 404, name)
      assert.strictEqual(post.group.id, group.id)
    })

    yield* staysInside(yield* makeGroup("by_gossip"), "by_gossip")

    // The east cannot send its changes, so repair brings the account.
    east.linkFaults.away = true
    const repaired = yield* makeGroup("by_repair")
    const unsent = yield* query(
      east,
      `SELECT DISTINCT payload #> '{settings,hideCollections}' AS hides FROM gossip_outbox
      WHERE payload ->> 'username' = 'by_repair'`
    )
    assert.deepStrictEqual(unsent, [{ hides: true }], "every version of the account leads to the copy")
    const account = (name) => query(west, `SELECT FROM accounts WHERE username_key = '${name}'`)
    yield* until("the repair", account("by_repair"), (rows) => rows.length > 0)
    assert.lengthOf(yield* query(west, `SELECT FROM groups WHERE account = ${repaired.id}`), 1)
    east.linkFaults.away = false
    yield* staysInside(repaired, "by_repair")

    const failedCopiesFor = Effect.fnUntraced(function*(name) {
      const before = failedCopies
      yield* makeGroup(name)
      yield* until("the account", account(name), (rows) => rows.length > 0)
      return failedCopies - before
    })
    // A copy that fails at once is tried again for the next account. One that hangs delays the east's changes once.
    fault = Effect.fail(new LinkDown({ datacenter: "east", reason: "nobody" }))
    assert.isAbove(yield* failedCopiesFor("refused"), 0)
    fault = Effect.never
    assert.isAbove(yield* failedCopiesFor("hanging"), 0)
    assert.strictEqual(yield* failedCopiesFor("soon_after"), 0)
    assert.lengthOf(yield* query(west, "SELECT FROM groups"), 2)
  }).pipe(
    Effect.scoped,
    Effect.provideService(Jobs.AroundRounds, aroundRounds),
    Effect.provideService(References.MinimumLogLevel, "Warn")
  )
}, 120_000)
