/** Where groups meet blocks, mutes and bans. */
import { assert, it } from "@effect/vitest"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Streams from "../../fixtures/Streams.ts"

const { homeOf, idsOf } = Groups

const poll = { options: ["yes", "no"], expires_in: 600 }

/** A person with shorthands for paths below `/api/v1`. */
const signUp = (client: Client, ...names: ReadonlyArray<string>) =>
  Effect.forEach(names, (name) =>
    Effect.map(client.signUp(name), (person) => {
      const call = (method: string, path: string, json?: object) =>
        client.call(method, `/api/v1${path}`, { ...person, json })
      const get = (path: string) => client.ok("GET", `/api/v1${path}`, person)
      const act = (path: string, json?: object) => client.ok("POST", `/api/v1${path}`, { ...person, json })
      const ids = (path: string) => Effect.map(get(path), idsOf)
      const notified = Effect.map(get("/notifications"), (all) => all.flatMap(({ status }) => status?.id ?? []))
      return { ...person, call, get, act, ids, notified }
    }))

/** The page as the database filters it after many hidden posts. */
const pageInSql = (author: Someone, viewer: Someone) =>
  TimelineStore.use((store) =>
    store.authorPage(BigInt(author.id), {
      ...{ maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 },
      ...{ excludeReplies: false, excludeReposts: false, includePrivate: true },
      shownTo: { viewer: BigInt(viewer.id), context: "profile", visits: BigInt(author.id) }
    })
  ).pipe(Effect.map((ids) => ids.map(String)))

it.live("moderators see everything in their group, and outside it a block holds", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, mod, ann, ben] = yield* signUp(client, "olga", "max", "ann", "ben")
    yield* mod.act(`/accounts/${owner.id}/follow`)
    yield* ann.act(`/accounts/${mod.id}/block`)
    yield* mod.act(`/accounts/${ben.id}/mute`)
    for (const visibility of ["private", "public"]) {
      const group = yield* Groups.make(client, owner, `${visibility}_club`, { visibility })
      const post = (by: Someone, text: string, more: object = {}) =>
        client.post(by, text, { group_id: group.id, ...more })
      const appoint = (role: string) => group.ok(owner, "PUT", `/members/${mod.id}`, { role })
      yield* group.add(mod, ann, ben)
      const root = yield* post(owner, "Welcome")
      const rude = yield* post(ann, "@max #fools", { in_reply_to_id: root.id, poll })
      const loud = yield* post(ben, "Me too", { in_reply_to_id: root.id })
      const quote = yield* post(owner, "Look", { quoted_status_id: rude.id })
      yield* ann.act(`/statuses/${root.id}/favourite`)
      yield* group.ok(owner, "PUT", `/pins/${rude.id}`)
      const seen = Effect.all({
        timeline: Effect.map(group.ok(mod, "GET", "/timeline"), idsOf),
        inSql: pageInSql(group, mod),
        pins: mod.ids(`/accounts/${group.id}/statuses?pinned=true`),
        thread: Effect.map(mod.get(`/statuses/${root.id}/context`), ({ descendants }) => idsOf(descendants)),
        alone: mod.ids(`/statuses?id[]=${rude.id}`),
        quoted: Effect.map(mod.get(`/statuses/${quote.id}`), (status) => status.quote.state),
        likes: mod.ids(`/statuses/${root.id}/favourited_by`),
        unread: Effect.map(group.ok(mod, "GET"), ({ membership }) => membership.unread_count)
      })
      const [some, all] = [idsOf([quote, root]), idsOf([quote, loud, rude, root])]
      const asMember = {
        timeline: some,
        inSql: some,
        pins: [],
        thread: [],
        alone: [],
        quoted: "unauthorized",
        likes: [],
        unread: 2
      }
      assert.deepStrictEqual(yield* seen, asMember)

      yield* appoint("moderator")
      assert.deepStrictEqual(yield* seen, {
        ...{ timeline: all, inSql: all, pins: [rude.id], thread: [rude.id, loud.id], alone: [rude.id] },
        ...{ quoted: "accepted", likes: [ann.id], unread: 4 }
      })
      for (const [path, json] of [
        [`/statuses/${rude.id}/favourite`],
        [`/statuses/${rude.id}/reblog`],
        [`/polls/${rude.id}/votes`, { choices: [0] }],
        ["/statuses", { status: "No", in_reply_to_id: rude.id }],
        ["/statuses", { status: "No", quoted_status_id: rude.id }]
      ]) {
        const { body, status } = yield* mod.call("POST", path, json)
        assert.deepStrictEqual([status, body.error?.includes("block")], [403, true], path)
      }
      const stream = yield* Streams.socket(client.base, `/api/v1/streaming?stream=group&group=${group.id}`, mod)
      const live = yield* post(ann, "Again")
      yield* Streams.events(stream, "update", 1)
      assert.deepStrictEqual(Streams.updatesAfter(stream, ""), [live.id])

      const hidden = idsOf([rude, loud, live])
      if (visibility === "public") {
        hidden.push((yield* owner.act(`/statuses/${rude.id}/reblog`)).id)
        const outside = yield* client.post(owner, "Seen this?", { quoted_status_id: rude.id })
        assert.deepInclude((yield* mod.get(`/statuses/${outside.id}`)).quote, {
          state: "unauthorized",
          quoted_status: null
        })
        assert.include(yield* mod.ids(`/accounts/${ben.id}/statuses`), loud.id)
        assert.includeMembers(yield* mod.ids(`/accounts/${group.id}/followers`), [ann.id, ben.id])
      }
      const last = yield* post(owner, "Calm down")
      yield* eventually(homeOf(client, mod), (ids) => ids.includes(last.id))
      const timelines = ["home", "public", "tag/fools"].map((name) => `/timelines/${name}`)
      for (const path of [...timelines, ...[ann, owner].map(({ id }) => `/accounts/${id}/statuses`)]) {
        assert.deepStrictEqual((yield* mod.ids(path)).filter((id) => hidden.includes(id)), [], path)
      }
      assert.deepStrictEqual(yield* mod.notified, [])

      for (const { id } of [live, last]) yield* group.ok(mod, "DELETE", `/statuses/${id}`)
      yield* appoint("member")
      assert.deepStrictEqual(yield* seen, asMember)
    }
  })))

it.live("a ban ends every way to act in a public group, and leaving ends writing", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [owner, ann, ben, friend] = yield* signUp(client, "olga", "ann", "ben", "fay")
    const group = yield* Groups.make(client, owner, "chess", { visibility: "public" })
    yield* group.add(ann, ben)
    yield* group.ok(owner, "PUT", `/members/${ann.id}`, { role: "moderator" })
    yield* group.ok(ann, "POST", "/invitations", { account_id: friend.id })
    const [asked, liked] = [yield* client.post(owner, "@chess e4?", { poll }), yield* client.post(owner, "@chess d4")]
    const [anns, bens] = [yield* client.post(ann, "@chess Mine"), yield* client.post(ben, "@chess Mine")]
    for (const { id } of [anns, bens]) yield* group.ok(owner, "PUT", `/pins/${id}`)
    for (const verb of ["favourite", "reblog"]) yield* ann.act(`/statuses/${liked.id}/${verb}`)
    const repost = yield* friend.act(`/statuses/${asked.id}/reblog`)
    const later = { scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
    const drafts = [
      { group_id: group.id },
      { quoted_status_id: asked.id },
      { in_reply_to_id: asked.id, visibility: "direct" }
    ]
    const scheduled = yield* Effect.forEach(drafts, (draft) => client.post(ann, "Later", { ...draft, ...later }))

    yield* group.ok(owner, "POST", "/bans", { account_id: ann.id })
    yield* group.ok(ben, "POST", "/leave")
    const editing = ({ id }: Someone) => [
      ["PUT", `/statuses/${id}`, { status: "@chess @fay Look" }],
      ["PUT", `/statuses/${id}`, { media_attributes: [] }],
      ["PUT", `/statuses/${id}/interaction_policy`, { quote_approval_policy: "nobody" }]
    ]
    const writing = [
      ["POST", "/statuses", { status: "@chess Hello" }],
      ["POST", "/statuses", { status: "Hello", in_reply_to_id: asked.id }]
    ]
    const reacting = ({ id }: Someone) => [
      ["POST", `/statuses/${asked.id}/favourite`],
      ["POST", `/statuses/${repost.id}/favourite`],
      ["POST", `/statuses/${asked.id}/reblog`],
      ["POST", `/polls/${asked.id}/votes`, { choices: [0] }],
      ["POST", `/statuses/${id}/pin`],
      ...drafts.slice(1).map((draft) => ["POST", "/statuses", { status: "Hello", ...draft }])
    ]
    const expect = Effect.fnUntraced(function*(who: typeof ann, requests, status: number, reason = "") {
      for (const request of requests) {
        const reply = yield* who.call(...request)
        assert.strictEqual(reply.status, status, JSON.stringify(request))
        assert.include(reply.body.error ?? "", reason, JSON.stringify(request))
      }
    })
    const rescheduling = ["PUT", `/scheduled_statuses/${scheduled[0].id}`, later]
    yield* expect(ann, [...writing, ...editing(anns), ...reacting(anns), rescheduling], 403, "banned")
    yield* expect(ben, writing, 403, "Only members")
    yield* expect(ben, [...editing(bens), ...reacting(bens)], 200)
    assert.deepStrictEqual(yield* ann.ids(`/accounts/${group.id}/statuses?pinned=true`), [bens.id])
    assert.deepStrictEqual(yield* group.ok(owner, "GET", "/invitations"), [])

    yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
    const waiting = yield* eventually(
      sql`SELECT attempt_at FROM scheduled_posts`,
      (rows) => rows.every((row) => row.attempt_at === null)
    )
    assert.lengthOf(waiting, drafts.length)

    const staying = ["unfavourite", "unreblog", "bookmark"].map((verb) => ["POST", `/statuses/${liked.id}/${verb}`])
    yield* expect(ann, [...staying, ["DELETE", `/statuses/${anns.id}`]], 200)
    assert.deepInclude(yield* ann.get(`/statuses/${liked.id}`), { favourites_count: 0, reblogs_count: 0 })
    yield* group.ok(owner, "DELETE", `/bans/${ann.id}`)
    yield* expect(ann, [["POST", `/statuses/${asked.id}/favourite`]], 200)
  })))

it.live("a muted or blocked group is hidden and silent, like a person", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const [owner, ann, fan] = yield* signUp(client, "olga", "ann", "fan")
      const group = yield* Groups.make(client, owner, "chess", { visibility: "public" })
      yield* group.ok(ann, "POST", "/join", { notify: true })
      yield* ann.act(`/accounts/${fan.id}/follow`)
      const own = yield* client.post(ann, "@chess Mine")
      const first = yield* client.post(owner, "@chess #gambit")
      const repost = yield* fan.act(`/statuses/${first.id}/reblog`)
      const quote = yield* client.post(fan, "Look", { quoted_status_id: first.id })
      yield* eventually(homeOf(client, ann), (ids) => ids.includes(quote.id) && ids.includes(first.id))
      const search = Effect.map(client.ok("GET", "/api/v2/search?q=gambit", ann), ({ statuses }) => idsOf(statuses))
      yield* eventually(Effect.andThen(SearchStore.use((store) => store.index), search), (ids) => ids.length > 0)
      const timelines = ["home", "public", "tag/gambit"].map((name) => ann.ids(`/timelines/${name}`))
      const profiles = [owner, fan].flatMap((one) => [ann.ids(`/accounts/${one.id}/statuses`), pageInSql(one, ann)])
      const outside = Effect.map(
        Effect.all([...timelines, ...profiles, search]),
        (lists) => lists.map((ids) => ids.includes(first.id) || ids.includes(repost.id))
      )
      const inside = Effect.all([ann.ids(`/accounts/${group.id}/statuses`), pageInSql(group, ann)])
      const quoted = Effect.map(ann.get(`/statuses/${quote.id}`), (status) => status.quote.state)
      const unread = Effect.map(ann.get("/notifications/unread_count"), ({ count }) => count)
      assert.notInclude(yield* outside, false)

      yield* ann.act(`/accounts/${group.id}/mute`, { notifications: false })
      assert.notInclude(yield* outside, true)
      assert.deepStrictEqual(yield* inside, [[first.id, own.id], [first.id, own.id]])
      assert.include(yield* ann.ids("/timelines/public"), own.id)
      assert.deepStrictEqual([yield* quoted, yield* ann.notified], ["muted_account", [first.id]])

      yield* ann.act(`/accounts/${group.id}/mute`, { duration: 3_600 })
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=public", ann)
      const bell = yield* client.post(owner, "@chess Anybody?")
      yield* client.ok("PUT", `/api/v1/statuses/${bell.id}`, { ...owner, json: { status: "@chess @ann?" } })
      yield* client.post(owner, "@chess @ann Hello")
      yield* client.post(owner, "@chess Hers", { quoted_status_id: own.id })
      const marker = yield* client.post(fan, "Elsewhere")
      yield* Streams.events(stream, "update", 1)
      assert.deepStrictEqual(Streams.updatesAfter(stream, ""), [marker.id])
      assert.deepStrictEqual([yield* ann.notified, yield* unread], [[], 0])
      yield* sql`UPDATE mutes SET expires_at = now()`
      const after = yield* client.post(owner, "@chess Back?")
      assert.deepStrictEqual(yield* ann.notified, [after.id, first.id])

      yield* ann.act(`/accounts/${group.id}/block`)
      yield* client.post(owner, "@chess @ann Gone?")
      assert.notInclude(yield* outside, true)
      assert.deepStrictEqual(yield* inside, [[own.id], [own.id]])
      assert.strictEqual((yield* ann.call("GET", `/statuses/${first.id}`)).status, 404)
      assert.deepStrictEqual([yield* quoted, yield* ann.notified, yield* unread], ["blocked_account", [], 0])
    }),
    { limits: { searchCacheMillis: 0 } }
  ))

it.live("an invitation passes no block, and ends with one", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, ann] = yield* signUp(client, "olga", "ann")
    const group = yield* Groups.make(client, owner, "class")
    const invite = Effect.map(group.call(owner, "POST", "/invitations", { account_id: ann.id }), ({ status }) => status)
    for (const [one, other] of [[ann, owner], [owner, ann], [ann, group]]) {
      assert.strictEqual(yield* invite, 200)
      yield* one.act(`/accounts/${other.id}/block`)
      assert.strictEqual(yield* invite, 422)
      assert.deepStrictEqual(yield* client.ok("GET", `${Groups.path}/mine`, ann), [])
      yield* one.act(`/accounts/${other.id}/unblock`)
      assert.strictEqual((yield* group.call(ann, "POST", "/join")).status, 403)
    }
  })))
