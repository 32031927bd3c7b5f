/** Holds the requests and statements that a page of remote posts costs, and checks what the owner's cache may answer. */
import { assert, it } from "@effect/vitest"
import * as OwnedPosts from "@rookery/datacenters/owner/OwnedPosts"
import * as StateRequests from "@rookery/datacenters/rows/StateRequests"
import * as Limits from "@rookery/domain/Limits"
import * as Jobs from "@rookery/observe/Jobs"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect, Struct } from "effect"
import { SqlClient, Statement } from "effect/sql"
import * as Site from "./answers/Site.ts"
import * as People from "./People.ts"

/** Longer than a remote post stays cached without the change feed. */
const pastShortLifetime = Effect.sleep(8_500)

/** A new front in Ann's cell. It records its requests for posts, and `silent` cells answer nothing. */
const watchedFront = Effect.fnUntraced(function*({ all: [east], ann, serve }) {
  const { links } = east.running().replication
  const asked = []
  const kinds = []
  const silent = new Set()
  const ask = (to, kind, ...rest) =>
    Effect.suspend(() => {
      if (kind === "post-states") asked.push(to)
      kinds.push(kind)
      return silent.has(to) ? links.ask(to, "hang", ...rest) : links.ask(to, kind, ...rest)
    })
  const reader = Site.clientOf({ ...ann, frontsUrl: yield* serve(east, { links: { ...links, ask } }) })
  return { reader, silent, kinds, takeAsked: () => asked.splice(0).sort((a, b) => a.localeCompare(b)) }
})

const costsOfPages = Effect.fnUntraced(function*(site, statements) {
  const { all, ann, bob, cat, dan, eve } = site
  for (const author of [bob, cat, dan]) yield* ann.follow(author.id)
  yield* site.everywhere("NOT EXISTS (SELECT FROM backfills)")
  const [first, second, third] = yield* Effect.forEach([bob, cat, dan, bob, cat, dan], (author) => author.post("hello"))
  yield* People.until("rows", Site.rows(all[0], "SELECT FROM posts"), (found) => found.length === 6)
  yield* site.everywhere("NOT EXISTS (SELECT FROM outbox)")

  const costOf = Effect.fnUntraced(function*({ reader, takeAsked }) {
    statements.length = 0
    takeAsked()
    assert.lengthOf(yield* reader.home, 6)
    const count = (column) => statements.filter((text) => text.includes(column)).length
    return { asked: takeAsked(), here: count("ownEmoji"), wholePosts: count('AS "replyToAuthor"') }
  })
  const front = yield* watchedFront(site)
  assert.deepStrictEqual(yield* costOf(front), { asked: ["south", "west"], here: 1, wholePosts: 2 })
  assert.deepStrictEqual(yield* costOf(yield* watchedFront(site)), { asked: ["south", "west"], here: 1, wholePosts: 0 })
  // The first load may have come before the first message of a feed.
  const later = Effect.andThen(pastShortLifetime, costOf(front))
  yield* People.until("a free page", later, ({ asked, here, wholePosts }) => asked.length + here + wholePosts === 0)

  const shows = (what, { id }, holds) =>
    People.until(what, front.reader.home, (page) => holds(page.find((post) => post.id === id)))
  yield* eve.like(first.id)
  yield* shows("a like from a third cell", first, (post) => post.favourites_count === 1)
  yield* eve.follow(cat.id)
  yield* shows("the author's new follower", second, (post) => post.account.followers_count === 2)
  yield* cat.edit(second.id, "edited")
  yield* shows("an edit", second, (post) => post.content.includes("edited"))
  yield* dan.remove(third.id)
  yield* shows("a deletion (I3)", third, (post) => post === undefined)
})

const costsOfWarmReads = Effect.fnUntraced(function*(site, statements) {
  const { amy, bob, cat, dan, eve } = site
  const { kinds, reader, silent } = yield* watchedFront(site)
  const costOf = Effect.fnUntraced(function*(read, ...marks) {
    statements.length = kinds.length = 0
    yield* read
    const reads = kinds.filter((kind) => ["post-states", "profile-posts", "thread"].includes(kind))
    return [...reads, ...marks.flatMap((mark) => statements.filter((text) => text.includes(mark)).map(() => mark))]
  })
  const [post, own] = [yield* bob.post("liked"), yield* reader.post("mine")]
  const read = reader.get(`/v1/statuses/${post.id}`)
  const thread = ({ id }) =>
    Effect.map(reader.get(`/v1/statuses/${id}/context`), ({ descendants }) => descendants.map((one) => one.id))
  const threadCost = (root) => costOf(thread(root), "reply_to =", "SELECT conversation")
  // The first load may have come before the first message of a feed.
  yield* People.until("a free thread", Effect.delay(threadCost(post), 1_000), (cost) => cost.length === 0)
  yield* thread(own)
  assert.isEmpty(yield* threadCost(own))

  const likers = [cat, reader, eve, amy]
  // A front's first like goes without an envelope, and drops the post there.
  for (const person of likers) yield* Effect.andThen(person.like(own.id), person.get(`/v1/statuses/${post.id}`))
  yield* Effect.sleep(Limits.clockSkewMillisMax)
  const likes = Effect.gen(function*() {
    for (const [before, person] of likers.entries()) {
      yield* person.like(post.id)
      yield* People.until("a like", read, (shown) => shown.favourites_count === before + 1)
    }
    yield* pastShortLifetime
    assert.include(yield* read, { favourites_count: 4, favourited: true })
  })
  assert.isEmpty(yield* costOf(likes, "ownEmoji", 'AS "pollChange"'))
  yield* eve.send("POST", `/v1/statuses/${post.id}/unfavourite`)
  yield* People.until("an unlike", read, (shown) => shown.favourites_count === 3)
  yield* reader.send("POST", `/v1/statuses/${post.id}/unfavourite`)
  assert.include(yield* read, { favourites_count: 2, favourited: false })

  // No counter tells of the direct replies, and the owner of the first post does not get the second.
  const roots = [own, yield* cat.post("root"), yield* cat.post("root")]
  for (const [i, visibility] of ["direct", "direct", "public"].entries()) {
    yield* People.until("an empty thread", Effect.delay(threadCost(roots[i]), 200), (cost) => cost.length === 0)
    const text = visibility === "direct" ? "@ann reply" : "reply"
    const { id } = yield* eve.post(text, { in_reply_to_id: roots[i].id, visibility })
    yield* People.until(`reply ${i}`, thread(roots[i]), (ids) => ids.includes(id), 6)
  }

  const profile = reader.call(`/v1/accounts/${dan.id}/statuses`)
  yield* Effect.andThen(profile, Effect.sleep(600))
  assert.deepStrictEqual(yield* costOf(profile, "without_replies"), ["profile-posts"])
  const newest = yield* dan.post("new")
  yield* People.until("Home", Effect.andThen(profile, reader.home), (page) => page.some(({ id }) => id === newest.id))
  assert.strictEqual((yield* profile).json[0].id, newest.id, "a profile is not behind Home (I6)")
  yield* site.all[2].running().replication.links.answer("hang", () => Effect.never)
  silent.add("south")
  const { isPartial, json } = yield* Effect.delay(profile, 600)
  assert.deepStrictEqual([isPartial, json[0].id], [true, newest.id], "the local rows replace a silent owner (I21)")
})

const silentOwner = Effect.fnUntraced(function*(site) {
  yield* site.all[1].running().replication.links.answer("hang", () => Effect.never)
  const { reader, silent, takeAsked } = yield* watchedFront(site)
  const home = reader.call("/v1/timelines/home")
  silent.add("west")
  assert.isTrue((yield* home).isPartial)
  assert.include(takeAsked(), "west")
  yield* People.until("the outage is known", reader.get("/x/status"), ({ partial }) => partial === true)
  // Unavailable posts are loaded again after a second.
  for (const { isPartial, json } of yield* Effect.replicateEffect(Effect.delay(home, 1_100), 2)) {
    assert.isTrue(isPartial)
    assert.include(json.map(({ account }) => account.username), "dan")
  }
  assert.notInclude(takeAsked(), "west")
  silent.clear()
  yield* People.until("a whole page", home, ({ isPartial, json }) => !isPartial && json.length === 5)
})

const answersOfOwner = Effect.fnUntraced(function*({ all: [east, west, south], bob, cat }) {
  const message = yield* bob.post("@ann only for you #hidden", { visibility: "direct" })
  const contentsFor = (asker, copyVersion) =>
    Effect.map(
      StateRequests.ask(asker.running().replication, 1, { ids: [BigInt(message.id)], copyVersions: [copyVersion] }),
      ({ changes, contents }) => [changes.length, contents.length]
    )
  assert.deepStrictEqual(yield* contentsFor(east, 0), [1, 1])
  assert.deepStrictEqual(yield* contentsFor(east, 1), [1, 0])
  assert.deepStrictEqual(yield* contentsFor(south, 0), [0, 0], "a cached message reaches only its recipients")

  const picture = yield* People.upload(bob, "a dot")
  const { id } = yield* bob.post("#b #a", { media_ids: [picture.id], sensitive: true })
  yield* Site.rows(west, `INSERT INTO post_links VALUES (${id}, ${bob.id}, 7, 'example.org')`)
  yield* cat.repost(id)
  yield* cat.post("@bob a reply", { in_reply_to_id: id, visibility: "private" })
  yield* cat.post("a quote", { quoted_status_id: id })
  const group = yield* bob.send("POST", "/x/groups", {
    username: "secret",
    visibility: "private",
    joining: "invitation"
  })
  yield* bob.post("@secret in a group #inside", { visibility: "direct" })
  const ids = (yield* Site.rows(west, "SELECT id FROM posts WHERE NOT is_remote(id)")).map((row) => row.id)
  const owned = yield* west.run(SqlClient.SqlClient.use((sql) => OwnedPosts.read(sql, ids)))
  assert.includeMembers(owned.flatMap(({ announced }) => [announced.group, announced.quoted]), [
    BigInt(group.id),
    BigInt(id)
  ])
  for (const { number } of [east, south]) {
    assert.sameDeepMembers(
      owned.filter((post) => OwnedPosts.isVisibleTo(post, number)).map(({ announced }) => announced),
      yield* west.running().replication.gossip.postsOf(ids, number)
    )
  }

  const accounts = yield* west.run(AccountStore)
  const everybody = (yield* Site.rows(west, "SELECT id FROM accounts")).map((row) => row.id)
  assert.sameDeepMembers(
    yield* accounts.ownCounters(everybody),
    (yield* accounts.byIds(everybody)).filter(({ remote }) => !remote)
      .map(Struct.pick(["id", "followers", "following", "statuses", "lastStatusAt"]))
  )
})

it.live("a page asks each owner once, owners answer from memory, and a silent owner is left to the probe", () => {
  const statements = []
  return Effect.gen(function*() {
    const site = yield* Site.start
    yield* costsOfPages(site, statements)
    yield* silentOwner(site)
    yield* costsOfWarmReads(site, statements)
    yield* answersOfOwner(site)
  }).pipe(
    Effect.provideService(
      Statement.CurrentTransformer,
      (statement) => Effect.as(Effect.sync(() => statements.push(statement.compile()[0])), statement)
    ),
    Effect.provideService(
      Jobs.AroundRounds,
      (_, round) => Effect.provideService(round, Statement.CurrentTransformer, undefined)
    )
  )
}, 240_000)
