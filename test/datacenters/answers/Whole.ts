/** Reads that need another cell. None is repeated unless it waits for somebody else's write. */
import { assert } from "@effect/vitest"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import * as EventStream from "../EventStream.ts"
import * as People from "../People.ts"
import { names, rows } from "./Site.ts"

const is = (read, expected, what = "the answer") =>
  Effect.map(read, (found) => assert.deepStrictEqual(found, expected, `${what}: ${JSON.stringify(found)}`))
const namesAt = (reader, path) => Effect.map(reader.get(path), names)
const statusAt = (reader, path) => Effect.map(reader.call(path), ({ status }) => status)

/** Follows the `Link` headers. */
const pagesOf = Effect.fnUntraced(function*(reader, path, relation = "next") {
  const pages = []
  for (let next = path;;) {
    const { isPartial, json, link } = yield* reader.call(next)
    assert.isFalse(isPartial, next)
    if (json.length === 0) return pages
    pages.push(json)
    next = link.split(", ").find((one) => one.endsWith(`"${relation}"`)).split("/api")[1].split(">")[0]
  }
})

export const follows = Effect.fnUntraced(function*({ amy, ann, bob, cat, dan, eve, everywhere }) {
  const count = Effect.map(ann.get(`/v1/accounts/${bob.id}`), (account) => account.followers_count)
  for (const person of [cat, dan, amy, eve]) yield* person.follow(bob.id)
  yield* People.until("bob has four followers", count, (found) => found === 4)
  yield* ann.follow(bob.id)
  yield* is(count, 5, "the counter has my follow")
  const followers = `/v1/accounts/${bob.id}/followers`
  const paged = (...how) => Effect.map(pagesOf(ann, ...how), (pages) => pages.map(names))
  yield* is(paged(`${followers}?limit=2`), [["ann", "eve"], ["amy", "dan"], ["cat"]])
  yield* is(paged(`${followers}?limit=3&min_id=0`, "prev"), [["amy", "dan", "cat"], ["ann", "eve"]])
  yield* amy.send("POST", `/v1/accounts/${bob.id}/unfollow`)
  yield* is(count, 4, "the counter has the end of a follow")
  yield* is(namesAt(amy, followers), ["ann", "eve", "dan", "cat"])

  yield* bob.follow(dan.id)
  yield* People.soon(
    "bob founds a private group",
    bob.send("POST", "/x/groups", { username: "secret", visibility: "private", joining: "invitation" })
  )
  yield* bob.follow(cat.id)
  assert.lengthOf(yield* bob.get(`/v1/accounts/${bob.id}/following`), 3)
  yield* is(paged(`/v1/accounts/${bob.id}/following?limit=2`), [["cat", "dan"]], "a private membership leaves no gap")

  yield* cat.send("PATCH", "/v1/accounts/update_credentials", { hide_collections: true })
  yield* is(namesAt(ann, `/v1/accounts/${cat.id}/following`), [], "the owner hides the list before its copy says so")
  yield* everywhere("EXISTS (SELECT FROM accounts WHERE username = 'cat' AND hide_collections)")
  yield* cat.send("PATCH", "/v1/accounts/update_credentials", { hide_collections: false })
  yield* everywhere("NOT EXISTS (SELECT FROM accounts WHERE username = 'cat' AND hide_collections)")
})

/** Dan hides his follows in the south. The lists belong to the west, and are read in all three cells. */
export const hiddenFollows = Effect.fnUntraced(function*({ amy, ann, bob, cat, dan, eve, everywhere }) {
  const group = yield* People.soon(
    "bob founds a public group",
    bob.send("POST", "/x/groups", { username: "chess", visibility: "public" })
  )
  yield* everywhere(`EXISTS (SELECT FROM groups WHERE account = ${group.id})`)
  for (const person of [amy, dan]) yield* People.soon("a join", person.send("POST", `/x/groups/${group.id}/join`))
  yield* bob.send("POST", `/v1/accounts/${dan.id}/endorse`)
  const ofBob = ["followers", "following", "endorsements"].map((list) => `/v1/accounts/${bob.id}/${list}`)
  const ofGroup = [`/v1/accounts/${group.id}/followers`, `/x/groups/${group.id}/members`]
  const listed = (reader, path) => Effect.map(pagesOf(reader, `${path}?limit=1`), (pages) => names(pages.flat()))
  for (const path of [...ofBob, ...ofGroup]) {
    yield* People.until(`${path} has dan`, listed(eve, path), (people) => people.includes("dan"))
  }
  const hide = (value) =>
    Effect.andThen(
      dan.send("PATCH", "/v1/accounts/update_credentials", { hide_collections: value }),
      everywhere(`EXISTS (SELECT FROM accounts WHERE username = 'dan' AND hide_collections = ${value})`)
    )

  yield* hide(true)
  for (const [paths, insiders] of [[ofBob, [ann]], [ofGroup, [ann, amy]]]) {
    for (const path of paths) {
      assert.include(yield* listed(bob, path), "dan", path)
      const all = yield* listed(dan, path)
      assert.include(all, "dan", path)
      for (const reader of [ann, amy, cat, eve]) {
        const expected = insiders.includes(reader) ? all : all.filter((name) => name !== "dan")
        yield* is(listed(reader, path), expected, `${path} for ${reader.name}`)
      }
    }
  }
  assert.include(yield* amy.get(`/v1/accounts/${bob.id}`), { followers_count: 4, following_count: 3 })
  yield* hide(false)
  yield* bob.send("POST", `/v1/accounts/${dan.id}/unendorse`)
  yield* bob.send("DELETE", `/x/groups/${group.id}`)
})

/** Ann follows only bob, who follows cat and dan. Cat, dan and eve follow bob. */
export const graph = Effect.fnUntraced(function*({ amy, ann, bob, cat, dan, eve }) {
  const familiar = Effect.map(ann.get(`/v1/accounts/familiar_followers?id=${dan.id}`), ([one]) => names(one.accounts))
  yield* is(familiar, ["bob"])
  const suggested = yield* ann.get("/x/suggestions")
  assert.sameDeepMembers(
    suggested.map(({ account, followed_by: by }) => [account.username, names(by)]),
    [["cat", ["bob"]], ["dan", ["bob"]]]
  )
  assert.sameMembers(yield* namesAt(amy, "/v1/suggestions"), ["bob", "cat", "dan"], "the most followed of all cells")
  const chain = namesAt(ann, `/x/accounts/${ann.id}/path?to=${dan.id}`)
  yield* is(chain, ["ann", "bob", "dan"])
  yield* bob.send("POST", `/v1/accounts/${dan.id}/unfollow`)
  yield* is(familiar, [])
  yield* People.until("the copy of bob's list expires", chain, (people) => people.length === 0)
  yield* bob.follow(dan.id)

  for (const person of [dan, cat, eve]) yield* ann.follow(person.id)
  for (const person of [bob, cat, dan]) yield* person.send("PUT", "/x/presence", { visible: true })
  yield* Effect.scoped(Effect.gen(function*() {
    for (const person of [bob, dan, eve]) yield* EventStream.listen(person, "/api/v1/streaming/user")
    const online = Effect.map(ann.get("/x/presence"), (state) => state.online)
    yield* People.until("two are online", online, (ids) => ids.length >= 2)
    yield* is(online, [dan.id, bob.id])
    yield* dan.send("POST", `/v1/accounts/${ann.id}/mute`)
    yield* is(online, [bob.id])
    yield* dan.send("POST", `/v1/accounts/${ann.id}/unmute`)
  }))
})

/** The reader's cell signs the link, and the author's cell checks it. */
export const pictureLinks = Effect.fnUntraced(function*({ ann, bob }) {
  const { id } = yield* bob.post("Look", {
    visibility: "private",
    media_ids: [(yield* People.upload(bob, "a dot")).id]
  })
  const { media_attachments: [{ url }] } = yield* People.soon("ann reads the post", ann.get(`/v1/statuses/${id}`))
  assert.include(url, `.${id}&`, "the link names its post")
  const { pathname, search } = new URL(url)
  const status = Effect.promise(async () => (await fetch(bob.frontsUrl + pathname + search, { method: "HEAD" })).status)
  yield* People.until("the link works", status, (found) => found === 200)
  yield* bob.send("PUT", `/v1/statuses/${id}`, { status: "No picture", media_ids: [] })
  yield* People.until("the link ends", status, (found) => found === 404)
  yield* bob.remove(id)
})

export const reactions = Effect.fnUntraced(function*({ ann, bob, dan }) {
  const { id } = yield* bob.post("A post to like")
  yield* dan.like(id)
  const kinds = [
    { verb: "favourite", list: "favourited_by", others: ["dan"] },
    { verb: "reblog", list: "reblogged_by", others: [] }
  ]
  for (const { list, others, verb } of kinds) {
    const people = namesAt(ann, `/v1/statuses/${id}/${list}`)
    yield* People.until("the others are listed", people, (found) => found.length === others.length)
    yield* ann.send("POST", `/v1/statuses/${id}/${verb}`)
    yield* is(people, ["ann", ...others], verb)
    yield* ann.send("POST", `/v1/statuses/${id}/un${verb}`)
    yield* is(people, others, `un${verb}`)
  }

  const react = (person, emoji) => person.send("PUT", `/x/statuses/${id}/reaction`, { emoji })
  const shown = ({ reactions }) => reactions?.map(({ count, me, name }) => `${name}${count}${me ? "!" : ""}`).join()
  const shownTo = (person) => Effect.map(person.get(`/v1/statuses/${id}`), shown)
  const stream = yield* EventStream.listen(ann, `/api/v1/streaming/reactions?posts=${id}`)
  yield* react(dan, "🎉")
  yield* People.until("a third cell streams it", Effect.map(stream, JSON.stringify), (all) => all.includes("🎉"))
  yield* is(Effect.map(react(ann, "👍"), shown), "🎉1,👍1!")
  yield* is(Effect.map(react(ann, "🎉"), shown), "🎉2!")
  yield* is(shownTo(ann), "🎉2!")
  yield* is(namesAt(ann, `/x/statuses/${id}/reacted_by?emoji=🎉`), ["ann", "dan"])
  yield* People.until("the owner has both", shownTo(bob), (found) => found === "🎉2")
  const notified = yield* bob.get("/v1/notifications?types[]=favourite")
  assert.deepStrictEqual(notified.map(({ account, emoji }) => account.username + emoji), ["ann🎉", "dan🎉"])
  yield* ann.send("DELETE", `/x/statuses/${id}/reaction`)
  yield* is(shownTo(ann), "🎉1")
  yield* People.until("the owner has one", shownTo(bob), (found) => found === "🎉1")
})

export const staff = Effect.fnUntraced(function*({ amy, ann, bob, dan, everywhere, join }) {
  const found = (query) => Effect.map(pagesOf(ann, `/v2/admin/accounts?${query}`), (pages) => pages.map(names))
  yield* is(found("email=dan@"), [["dan"]])
  yield* is(found("email=@cell1.example&limit=1"), [["cat"], ["bob"]])
  yield* is(found("email=a&limit=5"), [["amy", "ann"]])
  for (const api of ["v1", "x"]) {
    assert.strictEqual((yield* ann.get(`/${api}/admin/accounts/${dan.id}`)).email, "dan@cell2.example")
  }

  const { id } = yield* dan.post("Against the rules")
  yield* is(statusAt(ann, `/v1/statuses/${id}`), 200)
  yield* ann.send("DELETE", `/x/admin/posts/${id}`)
  yield* is(statusAt(ann, `/v1/statuses/${id}`), 404, "the post is gone")
  assert.deepInclude((yield* ann.get("/x/admin/log"))[0], { action: "delete_post" })

  const zed = yield* join("zed", 2)
  yield* everywhere("EXISTS (SELECT FROM accounts WHERE username = 'zed')")
  const profile = `/v1/accounts/${zed.id}`
  const suspend = Effect.andThen(
    ann.send("POST", `/x/admin/accounts/${zed.id}/suspend`),
    everywhere("EXISTS (SELECT FROM accounts WHERE username = 'zed' AND disabled_at IS NOT NULL)")
  )
  yield* suspend
  assert.isFalse((yield* ann.send("POST", `/v1/admin/accounts/${zed.id}/unsuspend`)).suspended)
  assert.notProperty(yield* ann.get(profile), "suspended")
  yield* suspend
  yield* ann.send("DELETE", `/v1/admin/accounts/${zed.id}`)
  yield* everywhere("NOT EXISTS (SELECT FROM accounts WHERE username = 'zed' AND NOT gone)")
  for (const path of [profile, `${profile}/followers`, `${profile}/statuses`, `/v1/admin/accounts/${zed.id}`]) {
    yield* is(statusAt(ann, path), 404, path)
  }
  yield* is(ann.get(`/v1/accounts?id=${zed.id}`), [])

  const group = yield* bob.send("POST", "/x/groups", { username: "garden", visibility: "public" })
  yield* People.soon("amy joins", amy.follow(group.id))
  yield* People.until("her join arrives", namesAt(bob, `/x/groups/${group.id}/members`), (all) => all.includes("amy"))
  yield* bob.send("PUT", `/x/groups/${group.id}/members/${amy.id}`, { role: "moderator" })
  const change = amy.send("PATCH", `/x/groups/${group.id}`, { rules: "Be kind", display_name: "Garden" })
  yield* People.soon("amy moderates", change)
  const shown = JSON.stringify(yield* amy.get(`/x/groups/${group.id}`))
  for (const text of ["Be kind", "Garden"]) assert.include(shown, text)
})

export const webhooks = Effect.fnUntraced(function*({ all, ann, bob, dan, everywhere }) {
  const receiver = yield* WebhookReceiver.start
  const { id, secret } = yield* ann.send("POST", "/x/admin/webhooks", { url: receiver.url, events: ["status.created"] })
  receiver.secret = secret
  yield* everywhere("EXISTS (SELECT FROM webhooks)")
  for (const person of [bob, ann, dan]) yield* person.post("An event")
  const delivered = everywhere("(SELECT bool_and(state = 'delivered') FROM webhook_deliveries)")
  yield* delivered
  const hook = `/x/admin/webhooks/${id}`
  const pages = yield* pagesOf(ann, `${hook}/deliveries?limit=2`)
  assert.deepStrictEqual(pages.map((page) => page.map((one) => one.account_id)), [[dan.id, ann.id], [bob.id]])

  yield* ann.send("POST", `${hook}/deliveries/${pages[0][0].id}/repeat`)
  yield* receiver.until((events) => events.length === 4)
  yield* delivered
  yield* Effect.forEach(all, (at) => rows(at, "UPDATE webhook_deliveries SET state = 'failed'"))
  assert.strictEqual((yield* ann.get(hook)).failed_count, 3)
  yield* is(ann.send("POST", `${hook}/repeat_failed`), { count: 3 })
  yield* delivered
})
