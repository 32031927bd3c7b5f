/** Groups whose members, moderators and authors are in other datacenters than the group. */
import { assert, it } from "@effect/vitest"
import * as TrendsElsewhere from "@rookery/datacenters/discovery/TrendsElsewhere"
import * as ScanStore from "@rookery/datacenters/gossip/ScanStore"
import * as Expiry from "@rookery/datacenters/rows/Expiry"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { Effect, References, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as EventStream from "./EventStream.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

const limits = { searchCacheMillis: 0, tagDaysMillis: 0, trendsCacheMillis: 0 }

/** Two likes are enough for a trend. */
const indexAndRank = (at: Deployment.Datacenter) =>
  at.run(Effect.gen(function*() {
    yield* (yield* SearchStore).index
    const refresh = yield* TrendsElsewhere.refresh(at.running()!.replication)
    yield* refresh(Date.now(), { halfLifeMillis: 3_600_000, accountsMin: 1, everyMillis: 0 })
  }))

const rows = (at: Deployment.Datacenter, query: string) =>
  at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(query)))

const idsOf = (all: ReadonlyArray<{ readonly id: string }>) => all.map(({ id }) => id)

const becomes = <E>(what: string, read: Effect.Effect<unknown, E>, expected: unknown) =>
  People.until(
    `${what} is ${JSON.stringify(expected)}`,
    read,
    (value) => JSON.stringify(value) === JSON.stringify(expected),
    10
  )

const signUp = Effect.fnUntraced(function*(url: string, name: string) {
  const person = yield* People.soon(`${name} signs up`, People.signUp(url, name))
  const client = People.at(person)
  const groups = (method: string, path: string, body?: Record<string, unknown>) =>
    People.soon(`${name}: ${method} ${path}`, client.api(`/../x/groups${path}`, { method, ...body && { body } }), 20)
  const list = (path: string) => Effect.map(client.api(path), idsOf)
  const notified = Effect.map(
    client.api("/notifications"),
    (all) => all.flatMap(({ status, type }) => status ? [`${type} ${status.id}`] : [])
  )
  const ofGroups = Effect.map(
    client.api("/notifications?supported_types[]=mention"),
    (all) => all.flatMap(({ fallback, type }) => fallback ? [type] : [])
  )
  const search = (q: string) => client.api(`/../v2/search?q=${q}`)
  return { ...client, ...person, search, groups, list, notified, ofGroups, homeIds: list("/timelines/home") }
})

/** Opens a stream. Returns an effect that gives the names of its events so far. */
const listen = (who: People.Person, stream: string) =>
  Effect.map(EventStream.listen(who, `/api/v1/streaming/${stream}`), Effect.map((all) => all.map(({ event }) => event)))

const story = Effect.gen(function*() {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 3,
    gossip: { rowMillis: 0 }
  })
  const [east, west, south] = all
  const expire = (millis: number) =>
    Effect.forEach([east, south], (at) => at.run(SqlClient.SqlClient.use((sql) => Expiry.expireNow(sql, millis))))
  yield* expire(7 * 86_400_000)
  const urls = yield* Effect.forEach(all, (at) => Fronts.serve(at, { limits }))
  const [teacher, ann, fan, ben, outsider] = yield* Effect.forEach(
    [[0, "teacher"], [1, "ann"], [1, "fan"], [2, "ben"], [2, "outsider"]],
    ([at, name]) => signUp(urls[at], name),
    { concurrency: 5 }
  )
  const isReady = `SELECT (SELECT count(*) FROM accounts WHERE username <> '')::int AS people,
    count(*)::int AS asked FROM datacenter_levels`
  for (const at of all) yield* becomes(at.name, rows(at, isReady), [{ people: 5, asked: 2 }])
  for (const one of [fan, outsider]) yield* one.follow(ann.id)

  const { id } = yield* teacher.groups("POST", "", { username: "class", visibility: "private", joining: "approval" })
  const timelineOf = (one: typeof ann) => one.list(`/accounts/${id}/statuses`)
  const stateOf = (one: typeof ann) => Effect.map(one.groups("GET", `/${id}`), ({ membership }) => membership.state)
  yield* teacher.groups("POST", `/${id}/invitations`, { account_id: ann.id })
  yield* becomes("ann's invitation", ann.ofGroups, ["group.invitation"])
  yield* ann.groups("POST", `/${id}/join`)
  yield* becomes("ann's invitation", ann.ofGroups, [])
  yield* becomes("ann", stateOf(ann), "member")
  yield* teacher.groups("PUT", `/${id}/members/${ann.id}`, { role: "moderator" })

  // Posts, replies, mentions, quotes and votes go both ways.
  const welcome = yield* teacher.post("@class Welcome", { poll: { options: ["yes", "no"], expires_in: 600 } })
  yield* becomes("ann's home", ann.homeIds, [welcome.id])
  const question = yield* ann.post("@class Who is @outsider, @teacher? #secret")
  const reply = yield* ann.post("Thanks", { in_reply_to_id: welcome.id })
  const quote = yield* ann.post("Read this", { quoted_status_id: welcome.id })
  const history = idsOf([quote, reply, question, welcome])
  yield* becomes("the teacher's home", teacher.homeIds, history)
  yield* becomes("the teacher's notifications", teacher.notified, [
    `quote ${quote.id}`,
    `mention ${reply.id}`,
    `mention ${question.id}`
  ])
  assert.strictEqual((yield* ann.api(`/polls/${welcome.poll.id}/votes`, { body: { choices: [1] } })).votes_count, 1)

  // Members find each other's posts. Outsiders ask the same datacenters for searches, trends and "For you".
  yield* Effect.all([teacher.like(question.id), ann.like(welcome.id)])
  for (const [one, word, post] of [
    [teacher, "secret", question],
    [teacher, "%23secret", question],
    [ann, "welcome", welcome]
  ]) {
    const found = Effect.map(one.search(word), ({ statuses }) => idsOf(statuses))
    yield* becomes("the search", Effect.andThen(Effect.forEach(all, indexAndRank), found), [post.id])
  }

  yield* teacher.groups("PATCH", `/${id}`, { display_name: "Café Zürich", discoverable: true })
  yield* becomes("the directory elsewhere", ben.list("/../x/groups?q=zurich+cafe"), [id])

  const isShownNothing = Effect.fnUntraced(function*(one: typeof ann) {
    for (const post of history) assert.strictEqual((yield* one.status(post)).status, 404)
    const paths = [
      ...["home", "public", "public?local=true", "tag/secret"].map((name) => `/timelines/${name}`),
      ...["/trends/statuses", "/trends/tags", "/../x/timelines/for-you", `/accounts/${ann.id}/statuses`]
    ]
    for (const path of paths) assert.deepStrictEqual(yield* one.list(path), [], path)
    for (const q of ["secret", "%23secr", "welcome", "from:ann"]) {
      const { hashtags, statuses } = yield* one.search(q)
      assert.deepStrictEqual([statuses, hashtags.filter(({ name }) => name === "secret" && q !== name)], [[], []], q)
    }
    assert.isTrue((yield* one.api("/tags/secret")).history.every(({ uses }) => uses === "0"))
    assert.deepStrictEqual([yield* timelineOf(one), yield* one.notified], [[], []])
  })
  const live = "SELECT id::text FROM posts WHERE deleted_at IS NULL AND parts ? 'group' ORDER BY posts.id DESC"
  assert.deepStrictEqual([idsOf(yield* rows(west, live)), yield* rows(south, live)], [history, []])
  yield* Effect.forEach([fan, ben, outsider], isShownNothing)

  // A moderator admits somebody from a third datacenter, who gets the history of all.
  yield* ben.groups("POST", `/${id}/join`)
  yield* becomes("the requests", Effect.map(ann.groups("GET", `/${id}/requests`), idsOf), [ben.id])
  yield* becomes("the request", teacher.ofGroups, ["group.request"])
  yield* becomes("the request", ann.ofGroups, ["group.request", "group.moderator"])
  yield* ann.groups("POST", `/${id}/requests/${ben.id}/admit`)
  yield* becomes("the request", teacher.ofGroups, [])
  yield* becomes("the request", ann.ofGroups, ["group.moderator"])
  yield* becomes("the approval", ben.ofGroups, ["group.approval"])
  yield* becomes("ben's timeline", timelineOf(ben), history)
  yield* becomes("ben's home", ben.homeIds, idsOf([quote, question, welcome]))
  assert.deepStrictEqual(idsOf((yield* ben.api(`/statuses/${welcome.id}/context`)).descendants), [reply.id])
  yield* ben.like(question.id)
  const inClass = (one: typeof ann, q: string) =>
    Effect.map(one.search(`${q}&group_id=${id}`), ({ statuses }) => idsOf(statuses))
  for (const [q, post] of [["welcome", welcome], ["secret", question]]) {
    yield* becomes("the search in the group", inClass(ben, q), [post.id])
    assert.isEmpty(yield* inClass(outsider, q))
  }
  const likes = Effect.map(ann.api(`/statuses/${question.id}`), (status) => status.favourites_count)
  yield* becomes("the likes", likes, 2)
  yield* Effect.forEach(all, indexAndRank)
  yield* Effect.forEach([fan, outsider], isShownNothing)

  // Members go on without the group's datacenter.
  const [stream, outside] = [yield* listen(ben, `group?group=${id}`), yield* listen(outsider, "user")]
  for (const [one, other] of [["east", "west"], ["east", "south"]]) network.cut(one, other)
  const alone = yield* ann.post("@class Anybody?")
  yield* becomes("ben's stream", stream, ["update"])
  for (const [one, other] of [["east", "west"], ["east", "south"]]) network.heal(one, other)
  yield* ann.edit(alone.id, "@class Anybody, @ben?")
  yield* becomes("ben's stream", stream, ["update", "status.update"])
  yield* becomes("ben's notifications", ben.notified, [`mention ${alone.id}`])
  yield* teacher.groups("DELETE", `/${id}/statuses/${alone.id}`)
  yield* becomes("ben's stream", stream, ["update", "status.update", "delete"])
  yield* becomes("the deleted post", ann.ofGroups, ["group.post_removal", "group.moderator"])
  const report = yield* ben.api("/reports", { body: { account_id: ann.id, status_ids: [question.id] } })
  yield* becomes("the reports", Effect.map(teacher.groups("GET", `/${id}/reports`), idsOf), [report.id])
  yield* teacher.groups("POST", `/${id}/reports/${report.id}/resolve`)
  yield* becomes("the decision", ben.ofGroups, ["report.decision", "group.approval"])

  // Repair brings back a lost post, and the group that an earlier version has dropped.
  const damage = `PERFORM set_config('rookery.quiet', 'on', true); DELETE FROM posts WHERE id = ${question.id};
    UPDATE posts SET parts = NULL WHERE id = ${reply.id}`
  yield* rows(east, `DO $$ BEGIN ${damage}; END $$`)
  // Stands for the mark that a restore or an upgrade leaves.
  yield* east.run(Effect.flatMap(ScanStore.make, (store) => store.noteLoss()))
  yield* becomes("the rows in the east", Effect.map(rows(east, live), idsOf), history)

  yield* ann.groups("DELETE", `/${id}/members/${ben.id}`)
  yield* becomes("ben", stateOf(ben), "none")
  yield* becomes("the removal", ben.ofGroups, ["group.removal", "report.decision", "group.approval"])
  yield* becomes("ben's home", ben.homeIds, [])
  yield* isShownNothing(ben)

  // The join link is made, used and ended in three datacenters.
  const { code } = (yield* ann.groups("POST", `/${id}/link`)).link
  yield* ben.groups("POST", `/../join/${code}`)
  yield* becomes("ben", stateOf(ben), "member")
  yield* teacher.groups("DELETE", `/${id}/members/${ben.id}`)
  yield* becomes("ben", stateOf(ben), "none")
  yield* becomes("the link's uses", Effect.map(teacher.groups("GET", `/${id}/link`), ({ link }) => link?.uses), 1)
  yield* teacher.groups("DELETE", `/${id}/link`)
  yield* becomes("the link", ann.groups("GET", `/${id}/link`), { link: null })

  // Anybody reads a public group. Its posts reach its members, and not the followers of their authors.
  const chess = yield* teacher.groups("POST", "", { username: "chess", visibility: "public" })
  for (const one of [ann, ben]) yield* one.groups("POST", `/${chess.id}/join`)
  const move = yield* ann.post("@chess e4")
  const own = yield* ann.post("Hello")
  yield* becomes("ben's home", ben.homeIds, [move.id])
  yield* becomes("the outsider's home", outsider.homeIds, [own.id])
  yield* becomes("the outsider's stream", outside, ["update"])
  // The same lists have the posts of a public group.
  for (const one of [ben, teacher]) yield* People.soon("the like", one.like(move.id))
  const trending = Effect.andThen(Effect.forEach(all, indexAndRank), outsider.list("/trends/statuses"))
  yield* becomes("the trends", trending, [move.id])
  assert.deepStrictEqual(idsOf((yield* outsider.search("e4")).statuses), [move.id])
  const inChess = (one: typeof ann, q: string) =>
    Effect.map(one.search(`${q}&group_id=${chess.id}`), ({ statuses }) => idsOf(statuses))
  for (const one of [ben, outsider]) {
    assert.deepStrictEqual([yield* inChess(one, "e4"), yield* inChess(one, "hello")], [[move.id], []])
  }
  yield* becomes("the public timeline", outsider.list("/timelines/public"), [own.id, move.id])
  const answer = yield* teacher.post("e5", { in_reply_to_id: move.id })
  const answerInSouth = rows(south, `SELECT 1 AS n FROM posts WHERE id = ${answer.id}`)
  yield* becomes("the answer's row", answerInSouth, [{ n: 1 }])
  yield* becomes("the answer's row after its time", Effect.andThen(expire(1), answerInSouth), [])
  const threadsOf = (one: typeof ann) =>
    Effect.map(
      one.groups("GET", `/${chess.id}/threads`),
      (all) => all.map((thread) => [thread.id, thread.replies_count, idsOf(thread.latest_replies)])
    )
  for (const one of [teacher, ann, outsider]) yield* becomes("the threads", threadsOf(one), [[move.id, 1, [answer.id]]])
  yield* teacher.api(`/statuses/${answer.id}`, { method: "DELETE" })
  for (const one of [teacher, ann, outsider]) yield* becomes("the threads", threadsOf(one), [[move.id, 0, []]])
  yield* expire(1)
  for (const one of [teacher, outsider]) {
    yield* becomes("the group", one.list(`/accounts/${chess.id}/statuses`), [move.id])
    yield* becomes("its count", Effect.map(one.api(`/accounts/${chess.id}`), (group) => group.statuses_count), 1)
  }
  // Each datacenter notifies its own people of an important post, also if its row has expired there, and counts them.
  const important = `/${chess.id}/important/${move.id}`
  yield* teacher.groups("PUT", `/${chess.id}/members/${ann.id}`, { role: "moderator" })
  yield* ann.groups("PUT", important)
  for (const one of [teacher, ben]) {
    yield* becomes("the important post", Effect.map(one.notified, ([newest]) => newest), `status ${move.id}`)
  }
  const waiting = Effect.map(ann.groups("GET", `${important}/waiting`), (all) => [all.asked_count, idsOf(all.accounts)])
  assert.sameMembers((yield* waiting)[1], [teacher.id, ben.id])
  yield* ben.groups("POST", `${important}/acknowledge`)
  assert.deepStrictEqual(yield* waiting, [2, [teacher.id]])
  yield* ann.groups("DELETE", `/${chess.id}/pins/${move.id}`)
  yield* becomes("the acknowledgements", rows(south, "SELECT 1 FROM acknowledgements"), [])
  yield* ben.api(`/accounts/${chess.id}/follow`, { body: { reblogs: true } })
  yield* becomes("ben's home", ben.homeIds, [move.id])
  for (const at of all) {
    const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
    assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
  }

  // The datacenter with all rows has the history for a new member too.
  yield* teacher.groups("POST", `/${id}/invitations`, { account_id: fan.id })
  yield* fan.groups("POST", `/${id}/join`)
  yield* becomes("the fan's timeline", timelineOf(fan), history)

  // No datacenter lists or counts a private membership, and all remember the name of the deleted group.
  yield* ann.api(`/accounts/${id}/endorse`, { body: {} })
  for (const one of [teacher, fan, outsider]) {
    yield* becomes("the count", Effect.map(one.api(`/accounts/${ann.id}`), (account) => account.following_count), 1)
    for (const name of ["following", "endorsements"]) {
      assert.notInclude(yield* one.list(`/accounts/${ann.id}/${name}`), id)
    }
  }
  yield* teacher.groups("DELETE", `/${id}`)
  const named = "SELECT id FROM accounts WHERE username_key = 'class'"
  for (const at of all) yield* becomes(at.name, Effect.map(rows(at, named), ({ length }) => length), 0)
  for (const { frontsUrl, token } of [teacher, ann, ben]) {
    const request = {
      method: "POST",
      headers: { authorization: `Bearer ${token}` },
      body: new URLSearchParams({ status: "@class Anybody left?" })
    }
    const answer = yield* Effect.promise(async () => (await fetch(`${frontsUrl}/api/v1/statuses`, request)).json())
    assert.deepStrictEqual(answer, { error: "This group is suspended or was deleted" })
  }
})

it.live(
  "a group spans three datacenters, of which one keeps all rows",
  () => story.pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  180_000
)

const moderation = Effect.gen(function*() {
  const { all } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 2, datacenters: 2 })
  const urls = yield* Effect.forEach(all, (at) => Fronts.serve(at, { limits }))
  const [owner, rude, mod, ann] = yield* Effect.forEach(
    [[0, "olga"], [0, "rudi"], [1, "max"], [1, "ann"]],
    ([at, name]) => signUp(urls[at], name),
    { concurrency: 4 }
  )
  const statusOf = ({ frontsUrl, token }: People.Person, path: string, body = {}) =>
    Effect.map(People.call(`${frontsUrl}/api${path}`, { token, body }), ({ status }) => status)
  const { id } = yield* owner.groups("POST", "", { username: "chess", visibility: "public" })
  for (const one of [rude, mod, ann]) yield* one.groups("POST", `/${id}/join`, { notify: one === ann })
  yield* owner.groups("PUT", `/${id}/members/${ann.id}`, { role: "moderator" })

  // A scheduled reply meets the policy that a thread of the other datacenter has when it is due.
  const [open, closed] = [yield* owner.post("Open"), yield* owner.post("Soon closed")]
  const scheduled_at = "2099-01-01T00:00:00Z"
  for (const parent of [open, closed]) {
    const body = { status: "Later", in_reply_to_id: parent.id, visibility: "unlisted", scheduled_at }
    yield* People.soon("the scheduled reply", ann.api("/statuses", { body }))
  }
  const limit = owner.api(`/statuses/${closed.id}/interaction_policy`, {
    method: "PUT",
    body: { reply_policy: "nobody" }
  })
  yield* People.soon("the policy", limit)
  yield* rows(all[1], "UPDATE scheduled_posts SET attempt_at = now()")
  const left = rows(all[1], `SELECT draft ->> 'replyTo' AS parent, attempt_at FROM scheduled_posts`)
  yield* becomes("what is not published", left, [{ parent: closed.id, attempt_at: null }])
  for (const { id } of [open, closed]) yield* owner.api(`/statuses/${id}`, { method: "DELETE" })
  for (const { id } of yield* ann.api(`/accounts/${ann.id}/statuses`)) {
    yield* ann.api(`/statuses/${id}`, { method: "DELETE" })
  }

  // A block hides nothing from a moderator, and passes no invitation.
  yield* People.soon("the block", rude.api(`/accounts/${mod.id}/block`, { body: {} }))
  const insult = yield* rude.post("@chess Fools")
  yield* becomes("ann's notifications", ann.notified, [`status ${insult.id}`])
  yield* becomes("max's timeline", mod.list(`/accounts/${id}/statuses`), [])
  yield* owner.groups("PUT", `/${id}/members/${mod.id}`, { role: "moderator" })
  yield* becomes("max's timeline", mod.list(`/accounts/${id}/statuses`), [insult.id])
  assert.deepStrictEqual([yield* mod.homeIds, yield* statusOf(mod, `/v1/statuses/${insult.id}/favourite`)], [[], 403])
  assert.strictEqual(yield* statusOf(mod, `/x/groups/${id}/invitations`, { account_id: rude.id }), 422)

  // A mute silences posts of other datacenters.
  yield* ann.api(`/accounts/${id}/mute`, { body: {} })
  const unheard = yield* owner.post("@chess @ann Hello")
  yield* becomes("ann's timeline", ann.list(`/accounts/${id}/statuses`), [unheard.id, insult.id])
  assert.deepStrictEqual([yield* ann.list("/timelines/public"), yield* ann.notified], [[], []])
  yield* ann.api(`/accounts/${id}/unmute`, { body: {} })
  assert.deepStrictEqual(yield* ann.notified, [`status ${insult.id}`])

  // A ban reaches the person's datacenter, and ends their pin.
  const pinned = yield* ann.post("@chess Mine")
  yield* owner.groups("PUT", `/${id}/pins/${pinned.id}`)
  yield* owner.groups("POST", `/${id}/bans`, { account_id: ann.id })
  yield* becomes("ann's like", statusOf(ann, `/v1/statuses/${unheard.id}/favourite`), 403)
  assert.include(String(yield* Effect.flip(ann.edit(pinned.id, "@chess Ha"))), "banned")
  assert.deepStrictEqual(yield* owner.list(`/accounts/${id}/statuses?pinned=true`), [])

  // The group passes to its moderator in the other datacenter, and back.
  const roleOf = (one: typeof ann) => Effect.map(one.groups("GET", `/${id}`), ({ membership }) => membership.role)
  for (const [leaving, heir] of [[owner, mod], [mod, rude]]) {
    yield* leaving.api("/../x/account/delete", { body: { password: "correct-horse" } })
    yield* becomes("the heir", roleOf(heir), "owner")
  }
})

it.live(
  "blocks, mutes, bans and the loss of an owner count in every datacenter",
  () => moderation.pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  120_000
)
