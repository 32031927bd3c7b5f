/**
 * Holds every SQL statement that repeats the visibility rules to the reference model. One author writes each kind of
 * post, and each kind of reader tries each statement on all of them.
 */
import { assert, layer } from "@effect/vitest"
import { repliesPolicies } from "@rookery/domain/lists/Lists"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { isVisibleToAnyone, visibilities } from "@rookery/domain/posts/Post"
import * as Oracle from "@rookery/testkit/Oracle"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { ListStore } from "../../src/lists/ListStore.ts"
import { ModerationStore } from "../../src/moderation/ModerationStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { onlyVisible } from "../../src/posts/ShownToSql.ts"
import { QuoteStore } from "../../src/quotes/QuoteStore.ts"
import { FollowStore } from "../../src/relations/FollowStore.ts"
import { RelationStore } from "../../src/relations/RelationStore.ts"
import { SearchStore } from "../../src/search/SearchStore.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

const names = ["author", "stranger", "follower", "followee", "blocker", "blocked", "muter", "friend"]
const everything = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 200 }

/** Writes to the database and to the model alike. */
const makeWorld = Effect.gen(function*() {
  const oracle = Oracle.make()
  const people = yield* Effect.forEach(names, (name) => Database.account(name))
  for (const { id, username } of people) Oracle.addAccount(oracle, id, username)
  const [author, stranger, follower, followee, blocker, blocked, muter, friend] = people
  const publish = Effect.fnUntraced(function*(who, { mentions = [], quoteOf, quotePolicy, group, ...draft }) {
    const text = ["word", ...mentions.map((name) => `@${name}`)].join(" ")
    const parts = PartsBlob.ofJson({
      ...group && { group: String(group) },
      ...quoteOf && { quote: String(quoteOf) },
      ...quotePolicy && { quotePolicy }
    })
    const post = yield* Database.post(who, { ...draft, text, mentions, ...parts && { parts } })
    Oracle.publish(oracle, { ...post, quoteOf, quotePolicy, group })
    return oracle.posts.get(post.id)
  })
  const follow = (one, other) => {
    Oracle.setFollow(oracle, one.id, other.id, true)
    return Database.follow(one, other)
  }
  const hide = Effect.fnUntraced(function*(one, other, change) {
    const { followVersion } = yield* (yield* FollowStore).reader(one.id)
    yield* (yield* RelationStore).change({ account: one.id, other: other.id, change, followVersion, claimMillis: 1 })
    ;(change._tag === "Block" ? Oracle.setBlock : Oracle.setMute)(oracle, one.id, other.id, true)
  })

  // These are written before the blocks, which would refuse them.
  const posts = []
  const quoted = yield* publish(author, {})
  const ownPosts = new Map()
  const quotes = new Map()
  for (const reader of people) {
    ownPosts.set(reader, yield* publish(reader, {}))
    quotes.set(reader, yield* publish(reader, { quoteOf: quoted.id }))
  }
  for (const other of [stranger, friend]) posts.push(yield* publish(author, { replyTo: ownPosts.get(other).id }))

  for (const one of [follower, muter, blocked, friend]) yield* follow(one, author)
  yield* follow(author, followee)
  yield* follow(follower, friend)
  yield* hide(blocker, author, { _tag: "Block", blocked: true })
  yield* hide(author, blocked, { _tag: "Block", blocked: true })
  yield* hide(muter, author, { _tag: "Mute", notifications: true, millis: null })

  for (const visibility of visibilities) {
    for (const mentions of [[], names.slice(1)]) posts.push(yield* publish(author, { visibility, mentions }))
  }
  for (const quotePolicy of ["followers", "nobody"]) posts.push(yield* publish(author, { quotePolicy }))
  // Each group has the author, one of the author's followers, somebody who is none, and the blocked and muting people.
  const groups = []
  for (const kinds of [["direct"], ["public", "unlisted"]]) {
    const group = yield* Database.account(`${kinds[0]}_group`)
    yield* (yield* SqlClient.SqlClient)`INSERT INTO groups VALUES (${group.id}, ${kinds[0] === "direct"}, 'open')`
    Oracle.addAccount(oracle, group.id)
    groups.push(group.id)
    for (const one of [author, friend, followee, blocker, blocked, muter]) yield* follow(one, group)
    for (const visibility of kinds) posts.push(yield* publish(author, { visibility, group: group.id }))
  }
  return { oracle, groups, author, people, posts, publish, quoted, quotes, ownPosts, friend }
})

class World extends Context.Service<World, Effect.Success<typeof makeWorld>>()("World") {}

const idsOf = (rows) => rows.map(({ id }) => id)

/** The posts for which publishing accepts the draft. Nothing is kept. */
const acceptedBy = (draftOf) => ({ posts }, reader) =>
  Effect.map(
    Effect.filter(
      posts,
      (post) =>
        rolledBack(Effect.map(Database.attempt(reader, draftOf(post.id, post)), ({ _tag }) => _tag === "Published"))
    ),
    idsOf
  )

const rolledBack = (effect) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) =>
      sql.withTransaction(Effect.flatMap(effect, (result) => Effect.fail({ _tag: "Undo", result }))).pipe(
        Effect.catchTag("Undo", ({ result }) => Effect.succeed(result))
      )
  )

const notifiedOf = (reader) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => Effect.map(sql`SELECT object AS id FROM notifications WHERE account = ${reader.id}`, idsOf)
  )

/** For each copy of the rules: the posts that it gives a reader, and whether the model gives them a post. */
const copies = {
  "a page leaves out": {
    found: (_, reader) =>
      Effect.flatMap(SqlClient.SqlClient, (sql) =>
        Effect.map(
          sql`SELECT id FROM posts WHERE true ${onlyVisible(sql, { viewer: reader.id, context: "named" }, "posts.id")}`,
          idsOf
        )),
    model: Oracle.maySee
  },
  "home shows": {
    found: (_, reader) =>
      TimelineStore.use(({ homePage }) =>
        Effect.map(homePage(reader.id, { ...everything, shownTo: { viewer: reader.id, context: "home" } }), idsOf)
      ),
    model: Oracle.isEntitled
  },
  "a profile shows": {
    found: ({ author }, reader) =>
      TimelineStore.use(({ authorPage }) =>
        authorPage(author.id, {
          ...everything,
          excludeReplies: false,
          excludeReposts: false,
          includePrivate: true,
          shownTo: { viewer: reader.id, context: "profile" }
        })
      ),
    model: (oracle, reader, post) => post.visibility !== "direct" && Oracle.maySee(oracle, reader, post)
  },
  "search finds": {
    found: (_, reader) =>
      SearchStore.use(Effect.fnUntraced(function*({ index, posts }) {
        yield* Effect.repeat(index, { while: (progress) => progress?.more === true })
        const conditions = [{ kind: "term", term: "word", isNot: false }]
        const bounds = { above: 0n, below: 1n << 62n, upwards: false, limit: 200, millis: 30_000 }
        return idsOf((yield* posts({ conditions, viewer: reader.id, ...bounds })).hits)
      })),
    model: Oracle.isSearchedFor
  },
  "somebody may reply to": { found: acceptedBy((replyTo) => ({ replyTo })), model: Oracle.maySee },
  "somebody may repost": { found: acceptedBy((repostOf) => ({ repostOf })), model: Oracle.mayRepost },
  "somebody may quote": {
    found: acceptedBy((id, { group, visibility }) => ({
      parts: PartsBlob.ofJson({ quote: String(id), ...group && visibility === "direct" && { group: String(group) } })
    })),
    model: Oracle.mayQuote
  },
  "somebody may report": {
    found: ({ author, posts }, reader) =>
      ModerationStore.use(({ reportablePosts }) =>
        Effect.map(reportablePosts(author.id, idsOf(posts), reader.id), idsOf)
      ),
    // The front refuses reports of oneself before it asks.
    model: (oracle, reader, post) =>
      reader === post.author && !post.group
        ? isVisibleToAnyone(post.visibility)
        : Oracle.isWrittenFor(oracle, reader, post)
  },
  "a quoted author can find": {
    found: Effect.fnUntraced(function*({ posts }, reader) {
      const sql = yield* SqlClient.SqlClient
      for (const { id } of posts) yield* sql`INSERT INTO quotes VALUES (${id}, 1, false) ON CONFLICT DO NOTHING`
      return yield* (yield* QuoteStore).pageForAuthor(1n, reader.id, everything)
    }),
    model: Oracle.isWrittenFor
  },
  "somebody is notified of": { found: (_, reader) => notifiedOf(reader), model: Oracle.isNotified }
}

const world = Layer.provideMerge(Layer.effect(World, makeWorld), Database.makeLayer())

layer(world, { excludeTestServices: true })("SQL agrees with the reference model", (it) => {
  const compare = ({ people, posts }, found, expected) =>
    Effect.forEach(people, (reader) =>
      Effect.map(found(reader), (ids) => {
        const label = ({ group, quotePolicy = "", replyTo, text, visibility }) =>
          `${visibility} ${replyTo === null ? "post" : "reply"} ${text} ${quotePolicy}${group ? " in a group" : ""}`
        assert.deepStrictEqual(
          posts.filter(({ id }) => ids.includes(id)).map(label),
          posts.filter((post) => expected(reader, post)).map(label),
          reader.username
        )
      }))

  for (const [name, { found, model }] of Object.entries(copies)) {
    it.effect(`on what ${name}`, () =>
      World.use((all) => compare(all, (reader) => found(all, reader), ({ id }, post) => model(all.oracle, id, post))))
  }

  it.effect.each(repliesPolicies)("on what a list with replies to %s shows", (repliesPolicy) =>
    Effect.gen(function*() {
      const [all, lists] = [yield* World, yield* ListStore]
      const members = [all.author.id, all.friend.id, ...all.groups]
      const listOf = new Map()
      const found = Effect.fnUntraced(function*(reader) {
        const list = yield* lists.create(reader.id, { title: "list", repliesPolicy, exclusive: false })
        yield* lists.addMembers(reader.id, list.id, members)
        Oracle.addList(all.oracle, list.id, list)
        for (const member of members) Oracle.setListed(all.oracle, list.id, member, true)
        listOf.set(reader, list.id)
        return yield* lists.page(list, { ...everything, shownTo: { viewer: reader.id, context: "list" } })
      })
      yield* compare(all, found, (reader, { id }) => Oracle.listTimeline(all.oracle, listOf.get(reader)).includes(id))
    }))

  it.effect("on who is notified of a quote", () =>
    Effect.gen(function*() {
      const all = yield* World
      // Nobody can quote across a block.
      const people = all.people.filter(({ id }) => !Oracle.isBlocked(all.oracle, id, all.author.id))
      const posts = []
      for (const reader of people) {
        const quoteOf = all.ownPosts.get(reader).id
        for (const visibility of visibilities) posts.push(yield* all.publish(all.author, { visibility, quoteOf }))
      }
      yield* compare({ people, posts }, notifiedOf, ({ id }, post) => Oracle.isNotified(all.oracle, id, post))
    }))

  it.effect("on who is notified that a quoted post was edited", () =>
    Effect.gen(function*() {
      const { author, oracle, people, quoted, quotes } = yield* World
      const change = { text: "other", spoiler: "", sensitive: false, language: null }
      yield* (yield* PostStore).edit(quoted.id, 1, change)
      for (const reader of people) {
        assert.strictEqual(
          (yield* notifiedOf(reader)).includes(quotes.get(reader).id),
          reader !== author && !Oracle.isHidden(oracle, reader.id, author.id),
          reader.username
        )
      }
    }))
})
