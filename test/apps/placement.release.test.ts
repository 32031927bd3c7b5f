/** Tests an app that chooses where its accounts are stored, names them at once from elsewhere, and renames them. */
import { assert, inject, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, importInto, linesOf, post } from "./Data.ts"

const setUp = Effect.fnUntraced(function*(site: string | undefined) {
  const options = { postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2, delayMillisMax: 150 }
  const { all, network } = yield* Deployment.make({ ...options, ...site && { site } })
  const fronts: Array<Array<string>> = []
  for (const cell of all) fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
  const [east, west] = fronts.map(([url]) => Apps.makeClient(url!))
  const everywhere = (condition: string) =>
    Effect.forEach(all, (at) => until(condition, query(at, `SELECT WHERE ${condition}`), (rows) => rows.length > 0))
  const openWest = (isOpen: boolean) => query(all[1]!, `UPDATE gossip_datacenters SET takes_accounts = ${isOpen}`)
  yield* everywhere("EXISTS (SELECT FROM datacenter_levels)")
  yield* openWest(false)
  const owner = yield* Apps.signUp(east!, "olga")
  yield* openWest(true)
  yield* query(all[0]!, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(east!, owner, "recipes")
  const server = { token: app.server.secret }
  return {
    ...{ all, app, east: east!, everywhere, network, openWest, owner, server, west: west! },
    as: (id: string, json?: object) => ({ token: `${server.token}:${id}`, ...json && { json } }),
    create: (external_id: string, datacenter?: string, username = external_id) =>
      east!.call("POST", Apps.accountsPath, { ...server, json: { external_id, username, datacenter } }),
    storedInWest: Effect.map(
      query(all[1]!, "SELECT username FROM accounts WHERE NOT remote ORDER BY id"),
      (rows) => rows.map(({ username }) => username)
    )
  }
})

type Site = Effect.Success<ReturnType<typeof setUp>>

const choosing = Effect.fnUntraced(function*({ all, app, as, create, east, server, storedInWest, west }: Site) {
  yield* create("ann")
  const { account: bob } = (yield* create("bob", "west")).body
  for (const at of [east, west]) assert.strictEqual((yield* at.ok("GET", Apps.mePath, as("bob"))).id, bob.id)
  assert.strictEqual((yield* create("bob", "west")).body.account.id, bob.id)
  assert.include((yield* create("bob", "east")).body.error, "must be west")
  yield* west.ok("GET", Apps.mePath, {
    token: yield* app.sign("cat", { datacenter: "west", preferred_username: "cat" })
  })
  assert.include((yield* create("dan", "north")).body.error, "must be one of east, west")
  assert.strictEqual((yield* create("dan", "west", "ann")).status, 422)
  assert.include((yield* create("dan", "east")).body.error, "must be west")
  assert.deepStrictEqual(yield* storedInWest, ["bob", "cat"])

  yield* east.ok("POST", "/api/v1/statuses", as("bob", { status: "Soup", external_id: "soup" }))
  yield* east.ok("POST", "/api/v1/statuses/ext:bob:soup/favourite", as("ann"))
  yield* east.ok("POST", `${Apps.accountsPath}/bob/notifications`, { ...server, json: { text: "Shipped" } })
  yield* importInto(
    all[0]!,
    linesOf([post("old", "bob", new Date(Date.now() - 60_000).toISOString(), { text: "Imported" })])
  )
  assert.lengthOf(yield* west.ok("GET", `/api/v1/accounts/${bob.id}/statuses`), 2)
})

const atOnce = Effect.fnUntraced(function*({ as, create, east, server }: Site) {
  const requests = [
    (id: string) => east.ok("POST", `/api/v1/accounts/${id}/follow`, as("ann")),
    (_: string, name: string) => east.ok("POST", `/api/v1/accounts/ext:${name}/follow`, as("ann")),
    (_: string, name: string) => east.ok("GET", `/api/v1/accounts/lookup?acct=${name}`),
    (id: string) => east.ok("POST", "/api/v1/reports", as("ann", { account_id: id })),
    (id: string) => Effect.map(east.ok("GET", `/api/v1/accounts?id[]=${id}`), (found) => assert.lengthOf(found, 1)),
    (id: string) =>
      Effect.map(east.ok("GET", `${Apps.accountsPath}?id[]=${id}`, server), (found) => assert.lengthOf(found, 1))
  ]
  for (const [n, request] of requests.entries()) {
    yield* request((yield* create(`new${n}`, "west")).body.account.id, `new${n}`)
  }
  assert.strictEqual((yield* east.call("POST", "/api/v1/accounts/ext:nobody/follow", as("ann"))).status, 404)
  const { id } = yield* east.ok("GET", "/api/v1/accounts/lookup?acct=new5")
  assert.strictEqual((yield* east.call("GET", `/api/v1/accounts/${BigInt(id) + 1n}`)).status, 404)
})

const renaming = Effect.fnUntraced(
  function*({ all, as, create, east, everywhere, network, owner, server, west }: Site) {
    const rename = (id: string, username: string, more = {}) =>
      east.call("POST", `${Apps.accountsPath}/${id}/rename`, { ...server, json: { username, ...more } })
    const soup = yield* east.ok("GET", "/api/v1/statuses/ext:bob:soup", as("ann"))
    const { id: bob } = soup.account
    const message = yield* east.ok(
      "POST",
      "/api/v1/statuses",
      as("ann", { status: "@bob Psst", visibility: "private" })
    )
    const edit = (status: string) =>
      Effect.map(
        east.ok("PUT", `/api/v1/statuses/${message.id}`, as("ann", { status })),
        ({ mentions }) => mentions[0]?.id
      )

    // The name before is still reserved, and the edit keeps its recipient, whichever of the two rows is here.
    assert.strictEqual((yield* rename("bob", "robert", { redirect: false })).status, 200)
    assert.strictEqual((yield* east.ok("GET", "/api/v1/accounts/lookup?acct=robert")).id, bob)
    assert.strictEqual(yield* edit("@bob Psst!"), bob)
    assert.strictEqual((yield* rename("ann", "bob")).status, 422)
    yield* everywhere("EXISTS (SELECT FROM former_usernames WHERE username = 'bob')")
    assert.strictEqual(yield* edit("@bob Psst!!"), bob)
    yield* until(
      "the URL has the new name",
      east.ok("GET", `/api/v1/statuses/${soup.id}`),
      ({ url }) => url.includes("@robert/")
    )
    yield* until(
      "the mention has the new name",
      east.ok("GET", `/api/v1/statuses/${message.id}`, as("ann")),
      ({ mentions }) => mentions[0].acct === "robert"
    )
    assert.include((yield* exportFrom(all[0]!, "jsonl")).text, "@robert Psst!!")

    const race = yield* Effect.forEach(["ann", "cat"], (id) => rename(id, "first"), { concurrency: 2 })
    assert.sameMembers(race.map(({ status }) => status), [200, 422])
    const byAdmin = (username: string) =>
      east.call("POST", `/api/x/admin/accounts/${bob}/rename`, { ...owner, json: { username } })
    assert.include((yield* byAdmin("first")).body.error, "taken")
    assert.strictEqual((yield* byAdmin("Bob")).status, 200)
    assert.strictEqual((yield* east.ok("GET", `/api/v1/accounts/${bob}`)).username, "Bob")

    // A reservation outlives the loss of its row in the datacenter that decides.
    for (const at of all) yield* query(at, "DELETE FROM username_claims WHERE key = 'robert'")
    assert.strictEqual((yield* create("eve", "east", "robert")).status, 422)

    network.cut("east", "west")
    assert.strictEqual((yield* byAdmin("rob")).status, 503)
    assert.strictEqual((yield* create("fay", "west")).status, 503)
    const back = { ...server, json: { username: "robert" } }
    yield* west.ok("POST", `${Apps.accountsPath}/bob/rename`, back)
    network.heal("east", "west")
    yield* everywhere("EXISTS (SELECT FROM accounts WHERE username_key = 'robert')")
  }
)

it.live("in two cells of a site", () =>
  Effect.scoped(Effect.gen(function*() {
    const site = yield* setUp("main")
    yield* site.openWest(false)
    assert.include((yield* site.create("bob", "west")).body.error, "takes no new accounts")
    yield* site.openWest(true)
    for (const part of [choosing, atOnce, renaming]) yield* part(site)
  })).pipe(Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)

it.live("in two datacenters", () =>
  Effect.scoped(Effect.gen(function*() {
    const site = yield* setUp(undefined)
    for (const part of [choosing, atOnce, renaming]) yield* part(site)
  })).pipe(Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)
