/** Holds the requests and statements that a page of remote posts costs, and checks what the owner's cache may answer. */
import { assert, it } from "@effect/vitest"
import * as OwnedPosts from "@rookery/datacenters/owner/OwnedPosts"
import * as StateRequests from "@rookery/datacenters/rows/StateRequests"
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
  const silent = new Set()
  const ask = (to, kind, ...rest) =>
    Effect.suspend(() => {
      if (kind === "post-states") asked.push(to)
      return silent.has(to) ? links.ask(to, "hang", ...rest) : links.ask(to, kind, ...rest)
    })
  const reader = Site.clientOf({ ...ann, frontsUrl: yield* serve(east, { links: { ...links, ask } }) })
  return { reader, silent, takeAsked: () => asked.splice(0).sort((a, b) => a.localeCompare(b)) }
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
