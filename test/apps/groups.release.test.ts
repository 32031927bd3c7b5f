/** Tests an app's groups with members in two cells, and in imports and exports. */
import { assert, inject, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, importInto, like, linesOf, person, post } from "./Data.ts"

const setUp = Effect.fnUntraced(function*(datacenters: number) {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters,
    ...datacenters > 1 && { site: "main", gossip: { rowMillis: 7 * 86_400_000 } }
  })
  const fronts: Array<Array<string>> = []
  for (const cell of all) fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
  const client = Apps.makeClient(fronts.at(-1)![0]!)
  const everywhere = (condition: string) =>
    Effect.forEach(all, (at) => until(condition, query(at, `SELECT WHERE ${condition}`), (rows) => rows.length > 0))
  const onlyOpen = (open: number) =>
    Effect.forEach(all, (at) => query(at, `UPDATE gossip_datacenters SET takes_accounts = ${at.number === open}`))
  if (datacenters > 1) yield* everywhere("EXISTS (SELECT FROM deputy_copies WHERE part IS NULL)")
  yield* onlyOpen(0)
  const first = Apps.makeClient(fronts[0]![0]!)
  const owner = yield* Apps.signUp(first, "olga")
  yield* query(all[0]!, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(first, owner, "recipes")
  yield* app.person("ann")
  if (datacenters > 1) {
    const spread = first.call("PATCH", app.path, { ...owner, json: { spread_accounts: true } })
    yield* until("the app spreads", spread, ({ status }) => status === 200)
    yield* onlyOpen(1)
    yield* everywhere("EXISTS (SELECT FROM app_placements WHERE spreads)")
  }
  const as = (id: string, json?: object) => ({ token: app.server.secret + (id && `:${id}`), json })
  return { all, network, client, first, everywhere, owner, app, as }
})

const quietly = Effect.provideService(References.MinimumLogLevel, "Error")

it.live("an app sets members of another cell, who read their group at once", () =>
  Effect.gen(function*() {
    const { all, app, as, client, everywhere, first, network, owner } = yield* setUp(2)
    const path = "/api/x/app/groups/club"
    yield* Effect.forEach(["bob", "cat"], app.person)
    assert.lengthOf(yield* query(all[1]!, "SELECT FROM app_accounts JOIN readers USING (account)"), 2)
    const members = [{ external_id: "ann" }, { external_id: "bob", role: "moderator" }]
    const { group, skipped } = yield* client.ok("PUT", path, as("", { members }))
    assert.deepStrictEqual([skipped, group.followers_count], [[], 2])
    const publish = (id: string) => client.ok("POST", "/api/v1/statuses", as(id, { status: id, group_id: "ext:club" }))
    const [bobs, anns] = [yield* publish("bob"), yield* publish("ann")]
    assert.strictEqual((yield* client.ok("GET", "/api/x/groups/ext:club", as("bob"))).membership.role, "moderator")
    const home = client.ok("GET", "/api/v1/timelines/home", as("ann"))
    yield* until("ann has bob's post", home, (posts) => posts.some(({ id }) => id === bobs.id))
    const reads = (id: string) => Effect.map(client.call("GET", `/api/v1/statuses/${anns.id}`, as(id)), (a) => a.status)
    yield* until("bob reads ann's post", reads("bob"), (status) => status === 200)

    for (const role of ["none", "member", "none"]) {
      yield* client.ok("PATCH", `${path}/members`, as("", { members: [{ external_id: "bob", role }] }))
      assert.strictEqual(yield* reads("bob"), role === "none" ? 404 : 200)
    }

    yield* client.ok("POST", `/api/v1/accounts/${group.id}/block`, as("bob"))
    assert.deepStrictEqual((yield* client.ok("PUT", path, as("", { members }))).skipped, [
      { external_id: "bob", reason: "blocked" }
    ])

    const withAnnAs = (role: string, ...more: Array<object>) =>
      as("", { members: [{ external_id: "ann", role }, ...more] })
    yield* client.ok("PUT", path, withAnnAs("owner"))
    yield* app.person("gone")
    yield* client.ok("DELETE", `${Apps.accountsPath}/gone`, as(""))
    yield* everywhere("EXISTS (SELECT FROM app_accounts WHERE account IS NULL)")
    network.cut("east", "west")
    // Only the silent cell could tell whether this id has a new account.
    assert.strictEqual((yield* first.call("PUT", path, withAnnAs("moderator", { external_id: "gone" }))).status, 503)
    assert.strictEqual((yield* first.ok("GET", "/api/x/groups/ext:club", as("ann"))).membership.role, "moderator")
    const onlyCat = as("", { members: [{ external_id: "cat" }] })
    assert.strictEqual((yield* first.call("PUT", path, onlyCat)).status, 503)
    assert.strictEqual((yield* first.call("GET", `/api/v1/statuses/${anns.id}`, as("ann"))).status, 404)
    network.heal("east", "west")
    yield* until("the repeat succeeds", first.call("PUT", path, onlyCat), ({ status }) => status === 200)
    assert.strictEqual(yield* reads("cat"), 200)

    yield* first.ok("PATCH", app.path, { ...owner, json: { protect_fields: true } })
    const token = yield* app.sign("cat")
    const forged = client.call("POST", "/api/v1/statuses", { token, json: { status: "Far", custom: { km: 500 } } })
    yield* until("the switch holds in cat's cell", forged, ({ status }) => status === 403)

    // A cell that misses an id copies the newest links first.
    yield* first.ok("PUT", "/api/x/app/groups/new", as("", {}))
    assert.strictEqual((yield* client.call("GET", "/api/x/groups/ext:none", as("cat"))).status, 404)
    assert.lengthOf(yield* query(all[1]!, "SELECT FROM app_groups WHERE external_id = 'new'"), 1)

    // A group whose account another cell owns.
    const far = yield* client.ok("POST", "/api/x/groups", as("cat", { username: "far", visibility: "private" }))
    yield* query(all[0]!, `INSERT INTO app_groups SELECT id, external_id_hash('far'), 'far', ${far.id} FROM apps`)
    yield* everywhere("EXISTS (SELECT FROM app_groups WHERE external_id = 'far')")
    const moved = yield* first.ok(
      "PUT",
      "/api/x/app/groups/far",
      as("", { members: members.slice(0, 1), custom: { a: 1 } })
    )
    assert.deepInclude(moved.group, { id: far.id, followers_count: 1, custom: { a: 1 } })
  }).pipe(Effect.scoped, quietly), 240_000)

const inClub = { group: "club" }
const lines = [
  ...["bob", "cat", "dan"].map((id) => person(id, { created_at: "2018-01-01" })),
  { type: "group", id: "club", username: "club", visibility: "private", custom: { a: 1 }, created_at: "2019-01-01" },
  { type: "group", id: "ann", username: "park", visibility: "public", joining: "open", rules: "Be kind" },
  { type: "member", ...inClub, person: "ann", created_at: "2019-02-01" },
  { type: "member", ...inClub, person: "bob", role: "moderator", created_at: "2019-02-02" },
  { type: "member", ...inClub, person: "dan" },
  { type: "ban", ...inClub, banned: "dan" },
  post("plan", "bob", "2020-01-01", { ...inClub, text: "@cat plan #soup", shown_at: "2019-12-31" }),
  post("yes", "ann", "2020-01-02", { ...inClub, in_reply_to: "plan" }),
  post("open", "cat", "2020-01-03", { group: "ann" }),
  like("ann", "plan")
]

const badLines = {
  "group: neither the app": post("a", "bob", "2020-01-01", { group: "none" }),
  "a post in a private group is private": post("b", "bob", "2020-01-01", { ...inClub, visibility: "public" }),
  "and in no feed": post("c", "bob", "2020-01-01", { ...inClub, feeds: ["soup"] }),
  "a post in a public group is public": post("d", "bob", "2020-01-01", { group: "ann", visibility: "private" }),
  "a reply must name the same group": post("e", "bob", "2020-01-05", { in_reply_to: "plan" }),
  "only_me is in none": post("f", "bob", "2020-01-01", { ...inClub, visibility: "only_me" }),
  "username: line 1 has it too": { type: "group", id: "g", username: "Bob", visibility: "public" },
  "visibility: it is missing": { type: "group", id: "h", username: "h" },
  'has the person "eve"': { type: "member", ...inClub, person: "eve" }
}

it.live("an import and an export carry groups with their members, bans and posts", () =>
  Effect.gen(function*() {
    const { all, as, client } = yield* setUp(2)
    const east = all[0]!
    const { message } = yield* Effect.flip(importInto(east, linesOf([...lines, ...Object.values(badLines)])))
    for (const reason of ["has 9 bad lines", ...Object.keys(badLines)]) assert.include(message, reason)

    const { bans, groups, members, posts } = yield* importInto(east, linesOf(lines))
    assert.deepStrictEqual([groups, members, bans, posts].map(({ written }) => written), [2, 2, 1, 3])
    const club = "/api/x/groups/ext:club"
    for (const id of ["ann", "bob"]) {
      for (const path of [`${club}/timeline`, "/api/v1/timelines/home"]) {
        const read = client.call("GET", path, as(id))
        const { body: [yes, plan] } = yield* until(`${id} reads ${path}`, read, ({ body }) => body.length === 2)
        assert.deepInclude(plan, {
          id: yes.in_reply_to_id,
          visibility: "private",
          created_at: "2019-12-31T00:00:00.000Z"
        })
      }
      assert.isEmpty(yield* client.ok("GET", "/api/v1/notifications", as(id)))
    }
    const { custom, hide_collections, membership } = yield* client.ok("GET", club, as("bob"))
    assert.deepStrictEqual([custom, hide_collections, membership.role], [{ a: 1 }, true, "moderator"])
    assert.strictEqual((yield* client.call("GET", "/api/v1/statuses/ext:bob:plan", as("cat"))).status, 404)
    assert.isEmpty(yield* client.ok("GET", "/api/v1/timelines/tag/soup", as("cat")))
    assert.strictEqual((yield* client.ok("GET", "/api/v1/statuses/ext:cat:open", as("dan"))).group.username, "park")

    const { text, written } = yield* exportFrom(east, "csv")
    assert.deepInclude(written, { group: 2, member: 2, ban: 1, follow: 0, post: 3, like: 1 })
    const empty = (yield* setUp(1)).all[0]!
    yield* importInto(empty, text)
    // Each server has made its own account for ann.
    const withoutAnn = (csv: string) => csv.replace(/^person,ann,.*$/m, "")
    assert.strictEqual(withoutAnn((yield* exportFrom(empty, "csv")).text), withoutAnn(text))

    const change = (external_id: string, role: string) =>
      client.ok("PATCH", "/api/x/app/groups/club/members", as("", { members: [{ external_id, role }] }))
    assert.strictEqual((yield* change("dan", "member")).skipped[0].reason, "banned")
    yield* client.ok("DELETE", `${club}/bans/${(yield* client.ok("GET", Apps.mePath, as("dan"))).id}`, as("bob"))
    yield* change("bob", "none")
    yield* client.ok("DELETE", "/api/x/app/groups/ann", as(""))
    const late = [
      post("new", "cat", "2020-02-01", { group: "ann" }),
      post("re", "bob", "2020-02-01", { in_reply_to: "yes", visibility: "public" })
    ]
    const again = yield* importInto(east, linesOf(lines))
    assert.deepStrictEqual([again.groups, again.members, again.bans, again.posts].map((one) => one.written), [
      0,
      0,
      0,
      0
    ])
    assert.isEmpty(yield* query(east, "SELECT FROM group_roles"))
    assert.strictEqual((yield* importInto(east, linesOf(late))).posts.written, 1)
    assert.strictEqual((yield* client.call("GET", "/api/v1/statuses/ext:bob:re", as("cat"))).status, 404)
    const reply = client.call("GET", "/api/v1/statuses/ext:bob:re", as("ann"))
    assert.strictEqual(
      (yield* until("ann reads the reply", reply, (a) => a.status === 200)).body.group.username,
      "club"
    )
  }).pipe(Effect.scoped, quietly), 240_000)
