/** Search finds all current texts, each post once, and only for people who may see it. */
import { assert, inject, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Seeded from "@rookery/testkit/Seeded"
import { Deferred, Effect, Exit, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { GraphRunStore } from "../../src/graph/GraphRunStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { SearchStore } from "../../src/search/SearchStore.ts"
import * as Database from "../Database.ts"
import { catchUp, eventuallyAnswers, findAll, idAt, postAt } from "./SearchFixture.ts"

const { account, follow, people } = Database

const hour = 3_600_000
const minute = 60_000

const nothing = { spoiler: "", sensitive: false, language: null }

const found = (viewer: AccountRow, text: string) => findAll(viewer.id, text)

const names = (rows: ReadonlyArray<AccountRow>, ids: ReadonlyArray<bigint>) =>
  ids.map((id) => rows.find((row) => row.id === id)?.username)

layer(Database.layer, { excludeTestServices: true })("search of posts", (it) => {
  it.effect("finds every match once, whatever its age, in both directions and between bounds", () =>
    Effect.gen(function*() {
      const [ann] = yield* people(1)
      const now = Date.now()
      // The posts are minutes to years apart, and some have the same millisecond.
      const ages = [0, 0, 0, 1, 2, 5, 9, 30, 61, 300, 301, 1_000, 4_000, 20_000, 20_000, 90_000, 300_000, 900_000].map((
        age
      ) => age * minute)
      const posts = yield* Effect.forEach(ages, (age, i) => postAt(ann!, now - age, `walnut ${i}`))
      yield* Effect.forEach(ages, (age) => postAt(ann!, now - age, "hazel"))
      yield* catchUp
      const expected = posts.map(({ id }) => id).sort((a, b) => a < b ? 1 : -1)
      assert.deepStrictEqual(yield* found(ann!, "walnut"), expected)
      assert.deepStrictEqual(yield* findAll(ann!.id, "walnut", { upwards: true }), expected.toReversed())
      const bounds = { above: expected[12]!, below: expected[2]! }
      assert.deepStrictEqual(yield* findAll(ann!.id, "walnut", bounds), expected.slice(3, 12))
      assert.deepStrictEqual(
        yield* findAll(ann!.id, "walnut", { ...bounds, upwards: true, limit: 100 }),
        expected.slice(3, 12).toReversed()
      )
      assert.deepStrictEqual(yield* found(ann!, "walnut 7"), [posts[7]!.id])
      assert.deepStrictEqual(yield* found(ann!, "nothing of the kind"), [])
    }))

  it.effect("gets past a transaction with more changes than one step takes, as after a partition", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann] = yield* people(1)
      const post = yield* postAt(ann!, Date.now(), "belated")
      yield* sql`
        INSERT INTO post_changes (post_id, author, kind) SELECT ${post.id}, ${ann!.id}, 3 FROM generate_series(1, 2500)`
      const waiting = sql`SELECT FROM post_changes, search_progress WHERE arrived >= changes_from LIMIT 1`
      yield* eventuallyAnswers(
        Effect.andThen((yield* SearchStore).index, Effect.map(waiting, (rows) => rows.length)),
        0
      )
    }))

  it.effect("supports phrases, exclusions, hashtags, people, links, replies and content warnings", () =>
    Effect.gen(function*() {
      const [ann, bob] = [yield* account("ann_b"), yield* account("bob")]
      const now = Date.now()
      const green = yield* postAt(ann, now, "Green tea, #Fresh", { spoiler: "hot drinks", language: "en-GB" })
      const tea = yield* postAt(ann, now, "tea that is green https://tea.example/leaf", { mentions: ["bob"] })
      const answer = yield* postAt(bob, now, "東京都 it's 'quoted' \\ & | !(tea)", { replyTo: green.id })
      yield* catchUp
      const cases: ReadonlyArray<readonly [string, ReadonlyArray<PostId>]> = [
        ["green tea", [tea.id, green.id]],
        ['"green tea"', [green.id]],
        ["TEA -green", [answer.id]],
        ["#fresh", [green.id]],
        ["fresh", [green.id]],
        ["tea -#fresh", [answer.id, tea.id]],
        ["@bob", [tea.id]],
        ["tea has:link", [tea.id]],
        ["tea.example", [tea.id]],
        ["is:reply", [answer.id]],
        ["language:en", [green.id]],
        ["language:EN-gb", [green.id]],
        ['"hot drinks"', [green.id]],
        ['"drinks green"', []],
        ["京都", [answer.id]],
        ["都", [answer.id]],
        ["it's quoted", [answer.id]],
        ["tea before:2025-02-01", []]
      ]
      for (const [text, ids] of cases) {
        assert.deepStrictEqual(
          (yield* findAll(ann.id, `${text} after:2025-01-01`)).filter((id) =>
            [green.id, tea.id, answer.id].includes(id)
          ),
          ids,
          text
        )
      }
    }))

  it.effect("finds posts that are not public only for their readers", () =>
    Effect.gen(function*() {
      const [ann, fan, named, stranger] = yield* people(4)
      yield* follow(fan!, ann!)
      const now = Date.now()
      const mentions = [named!.username]
      const post = yield* postAt(ann!, now, "quokka")
      const unlisted = yield* postAt(ann!, now, "quokka", { visibility: "unlisted" })
      const closed = yield* postAt(ann!, now, "quokka", { visibility: "private", mentions })
      const direct = yield* postAt(ann!, now, "quokka", { visibility: "direct", mentions })
      const repost = yield* postAt(fan!, now, "", { repostOf: post.id })
      yield* catchUp
      assert.deepStrictEqual(yield* found(ann!, "quokka"), [direct.id, closed.id, unlisted.id, post.id])
      assert.deepStrictEqual(yield* found(fan!, "quokka"), [closed.id, unlisted.id, post.id])
      assert.deepStrictEqual(yield* found(named!, "quokka"), [direct.id, closed.id, post.id])
      assert.deepStrictEqual(yield* found(stranger!, "quokka"), [post.id])
      assert.notInclude(yield* found(fan!, "-nothing"), repost.id)
    }))

  it.effect("finds the new text of an edited post but not the old one, no deleted posts, and updates the counts of hashtags", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const search = yield* SearchStore
      const [ann] = yield* people(1)
      const now = Date.now()
      const edited = yield* postAt(ann!, now, "#plum one")
      const gone = yield* postAt(ann!, now, "#plum two")
      const early = yield* postAt(ann!, now, "#plum three")
      yield* postAt(ann!, now, "#plump four")
      yield* posts.remove(early.id)
      yield* eventuallyAnswers(found(ann!, "plum"), [gone.id, edited.id])
      assert.deepStrictEqual(yield* search.tags("plu", 10), ["plum", "plump"])
      yield* posts.edit(edited.id, 1, { ...nothing, text: "#pear one" })
      yield* posts.remove(gone.id)
      yield* eventuallyAnswers(found(ann!, "plum"), [])
      yield* eventuallyAnswers(found(ann!, "pear"), [edited.id])
      assert.deepStrictEqual([yield* search.tags("pl", 10), yield* search.tags("pear", 10)], [["plump"], ["pear"]])
      const sql = yield* SqlClient.SqlClient
      const counted = yield* sql`
        SELECT t.tag, t.posts FROM tags t WHERE t.posts <> (SELECT count(*) FROM post_tags p WHERE p.tag = t.tag AND p.visibility = 0)`
      assert.deepStrictEqual(counted, [])
    }))

  it.effect("indexes the beginning of a text with more words than a tsvector holds", () =>
    Effect.gen(function*() {
      const [ann] = yield* people(1)
      const pairs = Array.from(
        { length: 150_000 },
        (_, i) => String.fromCharCode(0x4e00 + (i % 2 === 0 ? i % 997 : i % 991))
      )
      const post = yield* postAt(ann!, Date.now(), `quince ${pairs.join("")}`)
      yield* eventuallyAnswers(found(ann!, "quince"), [post.id])
    }))

  it.effect("looks up a recent post in the index only once, unless the index is rebuilt", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann] = yield* people(1)
      // It stays recent, however slow the machine is.
      const { id } = yield* postAt(ann!, Date.now() + hour, "okapi")
      yield* catchUp
      const isLeftOut = Effect.gen(function*() {
        yield* sql`DELETE FROM post_search WHERE post_id = ${id}`
        yield* catchUp
        return (yield* found(ann!, "okapi")).length === 0
      })
      yield* eventuallyAnswers(isLeftOut, true)
      yield* sql`UPDATE search_progress SET posts_to = 0`
      yield* catchUp
      assert.deepStrictEqual(yield* found(ann!, "okapi"), [id])
    }))

  it.effect("indexes posts that become visible after younger ones, and edits that were not committed yet", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const search = yield* SearchStore
      const [ann] = yield* people(1)
      const old = yield* postAt(ann!, Date.now(), "gnu of old")
      const late = idAt(Date.now())
      const written = yield* Deferred.make<void>()
      const commit = yield* Deferred.make<void>()
      const slow = yield* Effect.forkChild(sql.withTransaction(Effect.gen(function*() {
        yield* sql`INSERT INTO posts (id, author, author_no, visibility, text) VALUES (${late}, ${ann!.id}, ${
          ann!.no
        }, 0, 'gnu')`
        yield* sql`UPDATE posts SET text = 'ibex', version = 2 WHERE id = ${old.id}`
        yield* sql`INSERT INTO post_changes (post_id, author, kind) VALUES (${old.id}, ${ann!.id}, 3)`
        yield* Deferred.succeed(written, undefined)
        yield* Deferred.await(commit)
      })))
      yield* Deferred.await(written)
      const young = yield* postAt(ann!, Date.now() + 1, "gnu")
      yield* catchUp
      assert.deepStrictEqual(yield* found(ann!, "gnu"), [young.id, old.id])
      yield* Deferred.succeed(commit, undefined)
      yield* Fiber.join(slow)
      yield* eventuallyAnswers(Effect.all([found(ann!, "gnu"), found(ann!, "ibex")]), [[young.id, late], [old.id]])
      const more = yield* Effect.forEach(Array.from({ length: 30 }), () => postAt(ann!, Date.now(), "gnu"))
      yield* Effect.all(Array.from({ length: 6 }, () => search.index), { concurrency: "unbounded" })
      yield* catchUp
      assert.lengthOf(yield* found(ann!, "gnu"), 2 + more.length)
    }))

  const seed = inject("oracleSeed")
  it.effect(`accepts any text in posts and searches (seed ${seed})`, () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      const [ann] = yield* people(1)
      const signs = [
        "'",
        "''",
        "\\",
        ":",
        "*",
        "&",
        "|",
        "!",
        "(",
        ")",
        "<->",
        '"',
        "-",
        "#",
        "@",
        " ",
        "\n",
        "a",
        "é",
        "ﷺ",
        "東",
        "ก",
        "🎉",
        "𝔘",
        "\u0301",
        "\u200d",
        "\ud800",
        "7"
      ]
      const any = (length: number) =>
        Array.from(
          { length },
          () => random.chance(0.7) ? random.pick(signs) : String.fromCodePoint(random.int(0x2_ffff))
        ).join("").toWellFormed()
      const texts = [
        "x".repeat(3_000),
        "東".repeat(5_000),
        "a b ".repeat(2_500),
        ...Array.from({ length: 60 }, () => any(1 + random.int(80)))
      ]
      const posts = yield* Effect.forEach(
        texts,
        (text) => postAt(ann!, Date.now(), `jackfruit ${text}`, { spoiler: any(10), language: "x'y" })
      )
      yield* catchUp
      assert.lengthOf(yield* findAll(ann!.id, "jackfruit", { limit: 50 }), posts.length)
      for (let i = 0; i < 60; i++) yield* findAll(ann!.id, `jackfruit ${any(1 + random.int(40))}`, { limit: 50 })
    }))

  it.effect("ends in time even if the database does not respond", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const search = yield* SearchStore
      const [ann] = yield* people(1)
      yield* sql.withTransaction(Effect.gen(function*() {
        yield* sql`LOCK TABLE post_search IN ACCESS EXCLUSIVE MODE`
        const ask = search.posts({
          conditions: [],
          viewer: ann!.id,
          above: 0n,
          below: idAt(Date.now() + hour),
          upwards: false,
          limit: 5,
          millis: 200
        })
        // A separate fiber gets its own connection.
        const exit = yield* Effect.promise(() => Effect.runPromiseExit(ask))
        assert.isTrue(Exit.isFailure(exit))
      }))
    }))
})

layer(Database.layer, { excludeTestServices: true })("search of names", (it) => {
  it.effect("matches the beginnings of words, most followers first, without suspended accounts, also among followees", () =>
    Effect.gen(function*() {
      const accounts = yield* AccountStore
      const search = yield* SearchStore
      const rows = yield* Effect.forEach(["wren_one", "wrenfan", "other", "gone", "viewer"], (name) => account(name))
      const [one, fan, other, gone, viewer] = rows
      yield* accounts.update(other!.id, { displayName: "Émile WREN-Müller 山田太郎" })
      yield* accounts.update(gone!.id, { displayName: "wren" })
      yield* Database.suspend(gone!)
      yield* follow(viewer!, fan!)
      yield* follow(one!, fan!)
      yield* follow(viewer!, other!)
      const of = (...words: ReadonlyArray<string>) => Effect.map(search.accounts(words, 10), (ids) => names(rows, ids))
      assert.deepStrictEqual(yield* of("wren"), ["wrenfan", "other", "wren_one"])
      assert.deepStrictEqual(yield* of("wren", "mull"), ["other"])
      assert.deepStrictEqual(yield* of("emile"), ["other"])
      assert.deepStrictEqual(yield* of("山田"), ["other"])
      assert.deepStrictEqual(yield* of("one"), ["wren_one"])
      assert.deepStrictEqual(yield* of("'"), [])
      assert.deepStrictEqual(names(rows, yield* search.followees(viewer!.id, ["wren"], 10)), ["wrenfan", "other"])
      assert.deepStrictEqual(yield* search.followees(one!.id, ["viewer"], 10), [])

      // Influence is worth some followers, but not many.
      const runs = yield* GraphRunStore
      yield* runs.request
      const run = (yield* runs.claim)!
      yield* runs.save(run, {
        accounts: Int32Array.of(one!.no),
        influence: Float32Array.of(5),
        community: Int32Array.of(0)
      })
      assert.deepStrictEqual(yield* of("wren"), ["wrenfan", "other", "wren_one"])
      yield* runs.publish(run, { accounts: 1, edges: 0, communities: 1, modularity: 0, seconds: 0, memoryBytes: 0 })
      assert.deepStrictEqual(yield* of("wren"), ["wrenfan", "wren_one", "other"])

      yield* accounts.update(other!.id, { displayName: "Nobody" })
      assert.deepStrictEqual(yield* of("emile"), [])
    }))

  it.effect("finds the same among many followees, whether few or most names match", () =>
    Effect.gen(function*() {
      const [search, sql] = [yield* SearchStore, yield* SqlClient.SqlClient]
      const rows = yield* Effect.forEach(
        ["fanlight", "fantail", "fanfare", "fanged", "reader"],
        (name) => account(name)
      )
      const [light, tail, stranger, gone, viewer] = rows
      const fans = yield* Database.crowd(300)
      for (const one of [light, tail, gone, ...fans]) yield* follow(viewer, one)
      for (const one of [tail, stranger]) yield* follow(light, one)
      yield* Database.suspend(gone)
      yield* sql`UPDATE accounts SET display_name = 'Rare' WHERE id IN ${sql.in(rows.map(({ id }) => id))}`
      assert.deepStrictEqual(yield* search.followees(viewer.id, ["rare"], 10), [tail.id, light.id])
      assert.deepStrictEqual(yield* search.followees(viewer.id, ["fan"], 3), [tail.id, light.id, fans[0].id])
      assert.lengthOf(yield* search.followees(viewer.id, ["fan"], 500), 302)
      const [found, lookups] = yield* Database.withLookups(["accounts"], search.followees(viewer.id, ["nobody"], 10))
      assert.isEmpty(found)
      assert.isAtMost(lookups, 2)
    }))
})
