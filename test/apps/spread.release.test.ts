/** Tests an app that spreads its accounts over three cells. `ROOKERY_FIRST_USES` sets the size of its crowd. */
import { assert, inject, it, vi } from "@effect/vitest"
import * as Webhooks from "@rookery/cluster/admin/Webhooks"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Archive from "@rookery/store/archive/Archive"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect, References, Schedule, Stream } from "effect"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, follow, importInto, like, linesOf, person } from "./Data.ts"

const crowd = Number(process.env["ROOKERY_FIRST_USES"] ?? 120)
/** All cells share this process, and with many more their requests to each other would time out. */
const peopleAtOnce = 60

const setUp = Effect.gen(function*() {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 3,
    site: "main",
    gossip: { rowMillis: 7 * 86_400_000 }
  })
  const fronts: Array<Array<string>> = []
  for (const cell of all) fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
  const clients = fronts.map(([url]) => Apps.makeClient(url!))
  const everywhere = (condition: string) =>
    Effect.forEach(all, (at) => until(condition, query(at, `SELECT WHERE ${condition}`), (rows) => rows.length > 0))
  const onlyOpen = (...open: ReadonlyArray<number>) =>
    Effect.forEach(all, (at) => query(at, `UPDATE gossip_datacenters SET takes_accounts = ${open.includes(at.number)}`))
  yield* everywhere("(SELECT count(*) FROM deputy_copies WHERE part IS NULL) = 2")
  yield* onlyOpen(0)
  const owner = yield* Apps.signUp(clients[0]!, "olga")
  yield* query(all[0]!, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(clients[0]!, owner, "recipes")
  return {
    all,
    network,
    clients,
    everywhere,
    onlyOpen,
    owner,
    app,
    as: (id: string) => ({ token: `${app.server.secret}:${id}` }),
    sign: app.sign,
    spread: (spread_accounts: boolean) =>
      clients[0]!.call("PATCH", app.path, { token: owner.token, json: { spread_accounts } }),
    /** The numbers of the cells' own accounts whose id begins with `prefix`. */
    sizes: (prefix: string) =>
      Effect.forEach(all, (at) =>
        Effect.map(
          query(at, `SELECT FROM app_accounts m JOIN readers USING (account) WHERE external_id LIKE '${prefix}%'`),
          (rows) => rows.length
        ))
  }
})

type Site = Effect.Success<typeof setUp>

const theOption = Effect.fnUntraced(function*({ app, onlyOpen, sizes, spread }: Site) {
  yield* onlyOpen(1, 2)
  yield* app.person("old")
  assert.deepStrictEqual(yield* sizes("old"), [1, 0, 0])

  assert.isTrue((yield* spread(true)).body.spread_accounts)
})

const requests = Effect.fnUntraced(function*(site: Site) {
  const { all, app, as, clients, everywhere, onlyOpen, sign, sizes } = site
  const [east, west, south] = clients
  const receiver = yield* WebhookReceiver.start
  const wanted = { url: receiver.url, events: "account.created,follow.created", description: "", isPrivate: true }
  const hook = yield* all[0]!.run(Webhooks.add(wanted, ""))
  receiver.secret = hook.secret
  yield* everywhere("EXISTS (SELECT FROM webhooks)")

  // A key works at once, although the account's cell has yet to copy it.
  const server = { token: (yield* app.key("server")).secret }
  const create = (at, external_id: number | string, more = {}) =>
    at.call("POST", Apps.accountsPath, { ...server, json: { external_id, ...more } })
  yield* onlyOpen(1)
  const ann = (yield* create(south, "ann", { username: "ann" })).body.account
  yield* onlyOpen(2)
  const bob = (yield* create(east, "bob")).body.account
  assert.deepStrictEqual([yield* sizes("ann"), yield* sizes("bob")], [[0, 1, 0], [0, 0, 1]])
  assert.strictEqual((yield* create(west, "other", { username: "ann" })).status, 422)
  yield* onlyOpen()
  assert.include((yield* create(west, "late")).body.error, "No cell of this site takes new accounts")
  yield* everywhere(`(SELECT count(*) FROM accounts WHERE id IN (${ann.id}, ${bob.id}) AND username <> '') = 2`)

  const stream = yield* west!.listen(yield* sign("bob"))
  yield* east!.ok("POST", `/api/v1/accounts/${ann.id}/follow`, as("bob"))
  yield* everywhere(`own_datacenter() <> 1 OR EXISTS (SELECT FROM follows)`)
  const posts = new Set()
  for (const client of clients) {
    assert.strictEqual((yield* create(client, "ann")).body.account.id, ann.id)
    assert.strictEqual((yield* client.ok("GET", `${Apps.accountsPath}/bob`, server)).account.id, bob.id)
    assert.strictEqual((yield* client.call("GET", Apps.mePath, as("old"))).status, 200)
    assert.strictEqual((yield* client.call("GET", Apps.mePath, as("nobody"))).status, 401)
    const json = { access_token: as("ann").token, status: "Soup", external_id: "soup" }
    const post = yield* client.ok("POST", "/api/v1/statuses", { json })
    assert.deepNestedInclude(post, { "account.id": ann.id, "application.name": "recipes" })
    posts.add(post.id)
    const message = { text: "Shipped", idempotency_key: 7 }
    yield* client.ok("POST", `${Apps.accountsPath}/bob/notifications`, { ...server, json: message })
    assert.lengthOf(yield* client.ok("GET", "/api/v1/notifications?types[]=app.message", as("bob")), 1)
  }
  assert.strictEqual(posts.size, 1)
  yield* until("bob hears of the post", Effect.succeed(stream.events), (events) => events.includes("update"))
  const found = south!.ok("GET", `${Apps.accountsPath}?id[]=${ann.id}&id[]=${bob.id}`, server)
  yield* until("both ids are found", found, (list) => list.length === 2)
  yield* receiver.until((events) => events.length === 3)
  assert.sameMembers(receiver.events().map(({ type }) => type), [
    "account.created",
    "account.created",
    "follow.created"
  ])
  yield* all[0]!.run(Webhooks.change(String(hook.id), { events: "follow.created,status.created" }, ""))
  yield* everywhere("EXISTS (SELECT FROM webhooks WHERE 'status.created' = ANY (events))")

  // Any front takes a moderator's request, for accounts and reports of any cell.
  const moderator = {
    token:
      (yield* east!.ok("POST", `${app.path}/keys`, { ...site.owner, json: { kind: "server", scopes: "moderate" } }))
        .secret
  }
  const { id: report } = yield* east!.ok("POST", "/api/v1/reports", { ...as("bob"), json: { account_id: ann.id } })
  yield* until("the app has the report", west!.ok("GET", "/api/x/app/reports", moderator), (list) => list.length === 1)
  assert.isTrue((yield* south!.ok("POST", `/api/x/app/reports/${report}/resolve`, moderator)).action_taken)
  const suspension = `${Apps.accountsPath}/ann/suspension`
  assert.isTrue((yield* south!.ok("POST", suspension, moderator)).suspended)
  yield* everywhere("EXISTS (SELECT FROM sanctions WHERE app IS NOT NULL)")
  assert.isFalse((yield* east!.ok("DELETE", suspension, moderator)).suspended)
  yield* everywhere("NOT EXISTS (SELECT FROM restrictions)")
  yield* everywhere("(SELECT count(*) FROM moderation_log WHERE app_name = 'recipes') = 3")

  // A deleted account stays deleted for signed tokens, and the server can create it again.
  yield* west!.ok("DELETE", `${Apps.accountsPath}/bob`, server)
  yield* until("the stream ends", Effect.sync(() => stream.socket.readyState), (state) => state === WebSocket.CLOSED)
  yield* everywhere("EXISTS (SELECT FROM app_accounts WHERE account IS NULL)")
  for (const client of clients) {
    assert.include((yield* client.call("GET", Apps.mePath, { token: yield* sign("bob") })).body.error, "was deleted")
  }
  assert.notStrictEqual((yield* create(west, "bob")).body.account.id, bob.id)
  yield* onlyOpen(2)
  assert.strictEqual((yield* create(south, 77)).body.external_id, "77")
  yield* onlyOpen()
  return receiver
})

const firstUses = Effect.fnUntraced(function*({ clients, sign, sizes }: Site) {
  const tokens = yield* Effect.forEach(Array.from({ length: crowd }), (_, n) => sign(`crowd${n}`))
  // Each person comes at two fronts at once. An overloaded front may tell them to come again.
  const use = (token: string, at: number) =>
    Effect.repeat(clients[at % 3]!.call("GET", Apps.mePath, { token }), {
      until: ({ status }) => status !== 503,
      schedule: Schedule.spaced("2 seconds").pipe(Schedule.upTo({ times: 60 }))
    })
  const pairs = yield* Effect.forEach(
    tokens,
    (token, n) => Effect.all([use(token, n), use(token, n + 1)], { concurrency: 2 }),
    { concurrency: peopleAtOnce }
  )
  for (const [one, other] of pairs) assert.deepStrictEqual([one.status, other.body.id], [200, one.body.id])
  const found = yield* sizes("crowd")
  assert.strictEqual(found.reduce((a, b) => a + b), crowd)
  assert.isAtMost(Math.max(...found) - Math.min(...found), 5 + crowd / 20, found.join())
})

const anImport = Effect.fnUntraced(function*({ all, as, clients, network, sizes }: Site, receiver) {
  const [east] = all
  const run = (lines: ReadonlyArray<object>) => importInto(east!, linesOf(lines))
  const ids = Array.from({ length: 9 }, (_, n) => `cook${n}`)
  const post = (id: string, author: string, more = {}) => ({
    type: "post",
    id,
    author,
    text: `${id} @cook0`,
    created_at: "2020-05-04T10:00:00Z",
    ...more
  })
  const lines = [
    ...ids.map((id) => ({ type: "person", id, username: id, locked: true, custom: { id }, created_at: "2020-01-01" })),
    ...ids.slice(1).map((follower) => ({ type: "follow", follower, followee: "cook0" })),
    ...ids.map((author, n) => post(`step${n}`, author, n === 0 ? {} : { in_reply_to: `step${n - 1}` })),
    ...ids.flatMap((id) => [like(id, "step0"), like(id, "step8", { emoji: "🎉" })]),
    ...ids.map((follower) => ({ type: "feed_follow", follower, feed: "steps" }))
  ]
  const events = receiver.events().length
  const written = ({ follows, likes, people, posts }) => [people, follows, posts, likes].map((one) => one.written)
  const ask = vi.spyOn(east!.running()!.replication.links, "ask")
  assert.deepStrictEqual(written(yield* run(lines)), [9, 8, 9, 18])
  // Each post is looked for in its author's cell: once for its reply, and "step0" and "step8" once for their likes.
  const sought = ask.mock.calls.filter(([, kind]) => kind === "app-import-find")
    .flatMap(([, , data]) => JSON.parse(new TextDecoder().decode(data)).items)
  ask.mockRestore()
  assert.isNotEmpty(sought)
  assert.isAtMost(sought.length, 10)
  assert.isAbove(Math.min(...yield* sizes("cook")), 0)
  // "soup" is a post that the west has from the API.
  assert.deepStrictEqual(written(yield* run([...lines, post("tasty", "bob", { in_reply_to: "soup" })])), [0, 0, 1, 0])

  const [client] = clients
  const first = yield* client!.ok("POST", "/api/v1/statuses", {
    ...as("cook0"),
    json: { status: "a", external_id: "step0" }
  })
  const context = client!.ok("GET", `/api/v1/statuses/${first.id}/context`, as("cook0"))
  const { descendants } = yield* until("the thread is whole", context, ({ descendants }) => descendants.length === 8)
  assert.deepStrictEqual(descendants.map(({ external_id }) => external_id), ids.slice(1).map((_, n) => `step${n + 1}`))
  for (const { mentions } of descendants) assert.deepInclude(mentions[0], { username: "cook0" })
  for (const id of ids.slice(1)) {
    const home = client!.ok("GET", "/api/v1/timelines/home", as(id))
    yield* until(`${id} has the post at home`, home, (posts) => posts.some(({ id }) => id === first.id))
  }
  const me = client!.ok("GET", Apps.mePath, as("cook0"))
  yield* until("cook0 has all followers", me, ({ followers_count }) => followers_count === 8)
  const soup = client!.ok("GET", "/api/v1/accounts/lookup?acct=ann").pipe(
    Effect.flatMap(({ id }) => client!.ok("GET", `/api/v1/accounts/${id}/statuses`, as("ann"))),
    Effect.flatMap(([{ id }]) => client!.ok("GET", `/api/v1/statuses/${id}/context`, as("ann")))
  )
  yield* until("the soup has its reply", soup, ({ descendants }) => descendants[0]?.external_id === "tasty")
  for (const { id } of [first, descendants[7]]) {
    const path = `/api/v1/statuses/${id}`
    yield* until("all like it", client!.ok("GET", `${path}/favourited_by`, as("cook0")), (all) => all.length === 9)
    for (const reader of ids) {
      const status = client!.ok("GET", path, as(reader))
      yield* until(`${reader} likes it`, status, (one) => one.favourited && one.favourites_count === 9, 60)
    }
  }
  assert.isEmpty(yield* client!.ok("GET", "/api/v1/notifications", as("cook0")))
  assert.deepStrictEqual(receiver.events().slice(events).map(({ type }) => type), [])
  for (const at of all) {
    const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
    assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
  }

  const hidden = ids.slice(2).flatMap((id) => [
    { type: "block", blocker: id, blocked: "cook1" },
    { type: "mute", muter: id, muted: "bob", expires_at: "2100-01-01" }
  ])
  yield* run(hidden)
  const relations = Effect.flatMap(
    Effect.forEach(ids.slice(2), (id) => client!.ok("GET", Apps.mePath, as(id))),
    (all) =>
      client!.ok("GET", `/api/v1/accounts/relationships?${all.map(({ id }) => `id[]=${id}`).join("&")}`, as("cook1"))
  )
  yield* until("all block cook1", relations, (all) => all.filter((one) => one.blocked_by).length === 7)

  const { leftOut, text, written: exported } = yield* exportFrom(east!, "jsonl")
  assert.deepStrictEqual(
    [exported, [...leftOut]],
    [{ person: 13, follow: 8, feed_follow: 9, post: 11, like: 18, repost: 0, block: 7, mute: 7 }, []]
  )
  assert.match(text, /"id":"tasty".*"in_reply_to":"soup","in_reply_to_author":"ann"/)
  assert.deepStrictEqual([/"emoji":"🎉"/g, /"custom":/g].map((field) => text.match(field)?.length), [9, 9])
  network.cut("east", "south")
  assert.include((yield* Effect.flip(exportFrom(east!, "jsonl"))).message, "a request to south failed")
  network.heal("east", "south")

  // Other cells know how many their people follow.
  const setFollowing = (change: string) =>
    Effect.forEach(all, (at) => query(at, `UPDATE readers SET following = following ${change}`))
  yield* setFollowing("+ 7499")
  const follows = ids.slice(1).map((id) => follow(id, "ann"))
  const full = yield* importInto(east!, linesOf(follows), { skipBadLines: true })
  assert.deepStrictEqual([full.follows.written, full.badLines + full.tooMany.follow], [0, 8])
  assert.isAbove(full.tooMany.follow, 0)
  yield* setFollowing("- 7499")

  // Without `created_at`, an account is younger than its posts.
  const recipe = post("granny's", "young", { text: "Old recipe", created_at: "2021-01-01" })
  yield* run([{ type: "person", id: "young", username: "young" }, recipe])
  yield* run(ids.map((id) => follow(id, "young")))
  for (const id of ids) {
    const home = client!.ok("GET", "/api/v1/timelines/home", as(id))
    yield* until(`${id} has the old post`, home, (posts) => posts.some(({ content }) => content.includes("Old recipe")))
  }
})

const fullBatches = Effect.fnUntraced(function*({ all }: Site) {
  // The other cells commit once for each request, whose size is limited too.
  const commits = Effect.map(query(all[0]!, "SELECT sum(next_line)::int AS n FROM imports"), ([row]) => row.n)
  const ids = Array.from({ length: 45 }, (_, n) => `baker${n}`)
  yield* importInto(all[0]!, linesOf(ids.map((id) => person(id))))
  const before = yield* commits
  // More than one batch in all, but less than one for each cell.
  const follows = ids.flatMap((followee) =>
    ids.slice(0, 25).filter((id) => id !== followee).map((id) => follow(id, followee))
  )
  assert.strictEqual((yield* importInto(all[0]!, linesOf(follows))).follows.written, 1_100)
  assert.strictEqual(yield* commits, before + 1)
})

/** "ann" is in the west, "bob" in the south, and the posts of the cooks are imported into all cells. */
const ownIds = Effect.fnUntraced(function*({ all: cells, app, as, clients, network }: Site) {
  const archiving = cells[1]!.run(Archive.step(Snowflake.floorAt(Date.now())))
  yield* Effect.repeat(archiving, { until: ({ did }) => did === "idle", schedule: Schedule.spaced(20), times: 500 })
  assert.isNotEmpty(yield* query(cells[1]!, "SELECT FROM past_chunks"))
  const [east, west, south] = clients
  const [server, many] = [{ token: app.server.secret }, "/api/x/app/statuses"]
  const publish = (author: string, json: object) => east!.ok("POST", "/api/v1/statuses", { ...as(author), json })
  const run = yield* publish("ann", { custom: { km: 5 }, activity_type: "run", external_id: "run" })
  yield* publish("bob", { status: "A note", visibility: "direct", external_id: "run" })
  assert.strictEqual((yield* publish("bob", { status: "Fast", in_reply_to_id: "ext:ann:run" })).in_reply_to_id, run.id)

  const steps = Array.from({ length: 9 }, (_, n) => ({ author: `cook${n}`, external_id: `step${n}` }))
  const statuses = [...["ann", "bob"].map((author) => ({ author, external_id: "run" })), ...steps]
  const codesOf = (method: string, path: string, changes: ReadonlyArray<object>) =>
    Effect.map(
      west!.ok(method, many + path, { ...server, json: { statuses: changes } }),
      (results) => results.map(({ code }) => code)
    )
  const merges = statuses.map((one) => ({ ...one, custom: { stars: 4 } }))
  assert.deepStrictEqual(yield* codesOf("PATCH", "/custom", merges), statuses.map(() => 200))
  const read = south!.ok(
    "GET",
    `${many}?${statuses.map((one) => `external_id[]=${one.external_id}`).join("&")}`,
    server
  )
  assert.deepStrictEqual(
    (yield* read).map(({ author, status }) => [author, status.custom.stars]),
    statuses.map(({ author }) => [author, 4])
  )
  const runs = south!.ok("GET", "/api/v1/timelines/public?activity_type=run", as("bob"))
  yield* until("the south has the merge", runs, (all) => all.length === 1 && all[0].custom.stars === 4)

  yield* south!.ok("PATCH", `${Apps.accountsPath}/ann/custom`, { ...server, json: { custom: { team: "Red" } } })
  const profile = south!.ok("GET", "/api/v1/accounts/ext:ann", as("bob"))
  yield* until("the south has the custom fields", profile, ({ custom }) => custom?.team === "Red")

  network.cut("east", "south")
  assert.deepStrictEqual(yield* codesOf("PATCH", "/custom", merges.slice(0, 2)), [200, 503])
  network.heal("east", "south")
  yield* until("the south is back", read, (all) => all.length === statuses.length)
  assert.deepStrictEqual(yield* codesOf("POST", "/delete", statuses), statuses.map(() => 200))
  assert.isEmpty(yield* read)
})

const endings = Effect.fnUntraced(function*(site: Site) {
  const { app, as, clients, everywhere, network, owner, sign, sizes, spread } = site
  const [east, west, south] = clients
  for (const other of ["west", "south"]) network.cut("east", other)
  assert.strictEqual((yield* south!.call("GET", Apps.mePath, as("ann"))).status, 200)
  for (const other of ["west", "south"]) network.heal("east", other)

  yield* spread(false)
  yield* everywhere("EXISTS (SELECT FROM app_placements WHERE NOT spreads)")
  for (const n of [1, 2, 3]) yield* west!.ok("GET", Apps.mePath, { token: yield* sign(`again${n}`) })
  assert.deepStrictEqual(yield* sizes("again"), [3, 0, 0])
  yield* east!.ok("GET", Apps.mePath, as("ann"))

  for (const key of (yield* east!.ok("GET", "/api/x/admin/apps", owner))[0].keys) yield* app.revoke(key)
  for (const client of clients) {
    yield* until("the key has ended", client.call("GET", Apps.mePath, as("ann")), ({ status }) => status === 401)
  }
  assert.strictEqual((yield* east!.call("DELETE", app.path, owner)).status, 422)

  // An app can be removed when its last account is erased, in whichever cell.
  const short = yield* Apps.add(east!, owner, "short")
  yield* east!.ok("PATCH", short.path, { token: owner.token, json: { spread_accounts: true } })
  yield* site.onlyOpen(2)
  yield* everywhere("(SELECT count(*) FROM apps) = 2 AND (SELECT count(*) FROM app_keys) = 2")
  yield* short.person("only")
  assert.deepStrictEqual(yield* sizes("only"), [0, 0, 1])
  yield* east!.ok("DELETE", `${Apps.accountsPath}/only`, { token: short.server.secret })
  for (const key of [short.server, short.signing]) yield* short.revoke(key)
  yield* until("the app is removed", east!.call("DELETE", short.path, owner), ({ status }) => status === 200)
  yield* everywhere("(SELECT count(*) FROM apps) = 1 AND (SELECT count(*) FROM app_placements) = 1")
  yield* everywhere("NOT EXISTS (SELECT FROM app_account_cells WHERE app NOT IN (SELECT id FROM apps))")
})

it.live("an app's keys, ids, webhooks and imports span the cells", () =>
  Effect.gen(function*() {
    const site = yield* setUp
    yield* theOption(site)
    const receiver = yield* requests(site)
    yield* site.onlyOpen(0, 1, 2)
    yield* anImport(site, receiver)
    yield* fullBatches(site)
    yield* ownIds(site)
    yield* firstUses(site)
    yield* endings(site)
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 600_000)
