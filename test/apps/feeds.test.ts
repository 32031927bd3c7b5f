/** Tests an app's feeds with their authors in one cell and their readers in another. */
import { assert, inject, it } from "@effect/vitest"
import { createAppClient } from "@rookery/client/Server"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { Effect, References } from "effect"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"

it.live("a feed spans cells, by replication, backfill and repair", () =>
  Effect.gen(function*() {
    const { all, network } = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 2,
      site: "main",
      gossip: { rowMillis: 7 * 86_400_000 }
    })
    const [east, west] = all
    const fronts: Array<Array<string>> = []
    for (const cell of all) fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
    const [client, far] = fronts.map(([url]) => Apps.makeClient(url!))
    const holds = (at, condition: string) =>
      until(condition, query(at, `SELECT WHERE ${condition}`), (rows) => rows.length > 0)
    const onlyOpen = (open: number) =>
      Effect.forEach(all, (at) => query(at, `UPDATE gossip_datacenters SET takes_accounts = ${at.number === open}`))
    for (const at of all) yield* holds(at, "EXISTS (SELECT FROM deputy_copies WHERE part IS NULL)")
    yield* onlyOpen(0)
    const owner = yield* Apps.signUp(client!, "olga")
    yield* query(east!, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
    const app = yield* Apps.add(client!, owner, "recipes")
    yield* app.person("ann")
    const spread = client!.call("PATCH", app.path, { ...owner, json: { spread_accounts: true } })
    yield* until("the app spreads", spread, ({ status }) => status === 200)
    yield* onlyOpen(1)
    yield* holds(west, "EXISTS (SELECT FROM app_placements WHERE spreads)")
    yield* app.person("bob")
    assert.lengthOf(yield* query(west!, "SELECT FROM app_accounts JOIN readers USING (account)"), 1)

    const [ann, bob] = ["ann", "bob"].map((id) => ({ token: `${app.server.secret}:${id}` }))
    const post = (status: string) =>
      client!.ok("POST", "/api/v1/statuses", { ...ann, json: { status, feeds: ["Soup", "shop"] } })
    const [soup, home] = ["/api/x/feeds/Soup/statuses", "/api/v1/timelines/home"]
    const shows = (path: string, ...posts: ReadonlyArray<{ id: string }>) =>
      until(
        `${path} has ${posts.length} posts`,
        far!.ok("GET", path, bob),
        (found) => found.map(({ id }) => id).join() === posts.map(({ id }) => id).join()
      )

    const first = yield* post("before anybody follows")
    yield* shows(soup, first)
    const follow = far!.call("POST", "/api/x/feeds/Soup/follow", bob)
    yield* until("bob follows", follow, ({ status }) => status === 200)
    yield* shows(home, first)
    // The request is forwarded to bob's cell, which has only a copy of ann's id.
    const reader = createAppClient({ url: fronts[0]![0]!, serverKey: app.server.secret }).as("bob")
    assert.strictEqual((yield* Effect.promise(() => reader.get(home)))[0].account.external_id, "ann")
    const { events } = yield* far!.listen(yield* app.sign("bob"))
    const second = yield* post("live")
    yield* shows(home, second, first)
    yield* until("the stream has it", Effect.succeed(events), (names) => names.includes("update"))

    network.cut("east", "west")
    const lost = yield* post("lost on the way")
    yield* holds(east, "NOT EXISTS (SELECT FROM gossip_outbox WHERE kind = 3)")
    yield* network.wipe("east")
    network.heal("east", "west")
    yield* shows(home, lost, second, first)

    for (const at of all) yield* at.run(Effect.flatMap(SearchStore, (store) => store.index))
    yield* client!.ok("PUT", `/api/v1/statuses/${second.id}`, { ...ann, json: { feeds: ["shop"] } })
    yield* client!.ok("DELETE", `/api/v1/statuses/${first.id}`, ann)
    for (const path of [home, soup]) yield* shows(path, lost)
    yield* holds(west, "(SELECT count(*) FROM post_tags WHERE tag LIKE 'F%:Soup') = 1")
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 300_000)
