import { assert, layer } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { type Post, visibilities, type Visibility } from "@rookery/domain/posts/Post"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { AuthorStore } from "../../src/author/AuthorStore.ts"
import { int8s } from "../../src/db/Statement.ts"
import { importPosts } from "../../src/graph/BulkImport.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

const { follow, people, post } = Database

/** A small random generator with a printed seed, so that a failure can be repeated. */
const random = (seed: number) => {
  let state = seed
  return (below: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fff_ffff
    return Math.floor((state / 0x8000_0000) * below)
  }
}

const seed = Number(process.hrtime.bigint() & 0xffff_ffn)

interface Network {
  readonly people: ReadonlyArray<AccountRow>
  readonly edges: Set<string>
  readonly posts: Map<PostId, Post>
  readonly disabled: Set<AccountId>
}

const edge = (a: AccountRow, b: AccountRow): string => `${a.id} ${b.id}`

const step = (network: Network, pick: (below: number) => number) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const person = () => network.people[pick(network.people.length)]!
    const ids = [...network.posts.keys()]
    const roll = pick(10)
    const [one, other] = [person(), person()]
    if (roll < 3) {
      const active = !network.edges.has(edge(one, other))
      if ((yield* follow(one, other, active))._tag !== "Changed") return
      if (active) network.edges.add(edge(one, other))
      else network.edges.delete(edge(one, other))
      return
    }
    if (roll === 3 && ids.length > 0) {
      const gone = ids[pick(ids.length)]!
      yield* posts.remove(gone)
      network.posts.delete(gone)
      for (const each of network.posts.values()) if (each.repostOf === gone) network.posts.delete(each.id)
      return
    }
    const repostOf = roll === 4 && ids.length > 0 ? ids[pick(ids.length)]! : null
    const visibility: Visibility = repostOf === null ? visibilities[pick(4)]! : "public"
    const made = yield* Database.attempt(one, { visibility, repostOf })
    if (made._tag === "Published") network.posts.set(made.post.id, made.post)
  })

/** Computes the home timeline of a reader from the model. */
const homeOf = (network: Network, reader: AccountRow): ReadonlyArray<{ id: PostId; authorNo: number }> =>
  [...network.posts.values()].filter((each) => {
    if (each.author === reader.id) return true
    if (each.visibility === "direct" || network.disabled.has(each.author)) return false
    return network.edges.has(`${reader.id} ${each.author}`)
  }).filter((each) => {
    const inner = each.repostOf === null ? undefined : network.posts.get(each.repostOf)
    return each.repostOf === null || (inner !== undefined && !network.disabled.has(inner.author))
  }).sort((a, b) => a.id < b.id ? 1 : -1).map((each) => ({ id: each.id, authorNo: each.authorNo }))

const makeNetwork = (size: number, steps: number, pick: (below: number) => number) =>
  Effect.gen(function*() {
    const network: Network = { people: yield* people(size), edges: new Set(), posts: new Map(), disabled: new Set() }
    for (let i = 0; i < steps; i++) yield* step(network, pick)
    return network
  })

const all = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 1_000 }

layer(Database.layer, { excludeTestServices: true })("TimelineStore", (it) => {
  it.effect(`returns pages of home timelines that match the model (seed ${seed})`, () =>
    Effect.gen(function*() {
      const timelines = yield* TimelineStore
      const pick = random(seed)
      const network = yield* makeNetwork(8, 250, pick)
      yield* Database.suspend(network.people[0]!)
      network.disabled.add(network.people[0]!.id)
      for (const reader of network.people) {
        const model = homeOf(network, reader)
        assert.deepStrictEqual(yield* timelines.homePage(reader.id, all), model)
        for (let i = 0; i < 10; i++) {
          const bound = () => model[pick(model.length)]?.id ?? 1n
          const [maxId, minId, sinceId, limit] = [bound(), bound(), bound(), 1 + pick(10)]
          const above = model.filter((entry) => entry.id > minId && entry.id < maxId)
          assert.deepStrictEqual(
            yield* timelines.homePage(reader.id, { maxId, minId, sinceId: 0n, limit }),
            above.slice(Math.max(0, above.length - limit))
          )
          assert.deepStrictEqual(
            yield* timelines.homePage(reader.id, { maxId, minId: 0n, sinceId, limit }),
            model.filter((entry) => entry.id > sinceId && entry.id < maxId).slice(0, limit)
          )
        }
      }
    }))

  it.effect(`loads windows with all posts at or above their floor (seed ${seed})`, () =>
    Effect.gen(function*() {
      const timelines = yield* TimelineStore
      const network = yield* makeNetwork(8, 250, random(seed + 1))
      for (const [entriesMax, perAuthorMax] of [[800, 100], [20, 100], [20, 5], [800, 3], [2, 100], [7, 2]] as const) {
        const asked = network.people.map((person) => ({ reader: person.id, since: 0n }))
        // Eight readers share a scan, fewer do not.
        const windows = (yield* Effect.forEach(
          [asked, asked.slice(0, 4), asked.slice(4)],
          (some) => timelines.loadWindows(some, entriesMax, perAuthorMax)
        )).flat()
        assert.strictEqual(windows.length, 2 * network.people.length)
        for (const window of windows) {
          const reader = network.people.find(({ id }) => id === window.reader)!
          const model = homeOf(network, reader)
          const entries = EntryBytes.entriesOf(window.entries)
          assert.deepStrictEqual(entries, model.filter((entry) => entry.id >= window.floor))
          assert.isAtMost(entries.length, entriesMax)
          if (window.floor > 0n) assert.include(entries.map((entry) => entry.id), window.floor)
          const followees = network.people.filter((each) => network.edges.has(edge(reader, each)) || each === reader)
          assert.deepStrictEqual([...window.followees], followees.map((each) => each.no).sort((a, b) => a - b))
        }
      }
    }))

  // With 8 readers the only scan is too short. With 40, a second one reaches the older post.
  it.effect.each([8, 40])(
    "loads %i windows as it loads each alone, also if one author wrote all the newest posts",
    (count) =>
      Effect.gen(function*() {
        const timelines = yield* TimelineStore
        const [loud, calm, ...readers] = yield* people(count + 2)
        const { id: first } = yield* post(calm!)
        const idAt = (n: number) => first + BigInt(n) * 4_096n as PostId
        yield* importPosts(
          Array.from({ length: 5_000 }, (_, n) => ({
            id: idAt(n + 1) + 2_000n as PostId,
            author: loud!.id,
            authorNo: loud!.no,
            text: "more"
          }))
        )
        for (const reader of readers) yield* follow(reader, calm!)
        for (const reader of readers.slice(0, 4)) yield* follow(reader, loud!)
        yield* (yield* SqlClient.SqlClient)`
        INSERT INTO mutes (account, account_no, target, target_no, notifications) VALUES (${readers[0]!.id}, ${
          readers[0]!.no
        }, ${loud!.id}, ${loud!.no}, true)`
        const asked = readers.map(({ id }, i) => ({ reader: id, since: i % 2 === 0 ? 0n : idAt(4_998) }))
        const alone = (yield* Effect.forEach(asked, (one) => timelines.loadWindows([one], 10, 100))).flat()
        assert.deepStrictEqual(alone.slice(0, 8).map(({ entries }) => EntryBytes.countOf(entries)), [
          1,
          3,
          10,
          3,
          1,
          0,
          1,
          0
        ])
        const plain = ({ entries, floor, reader }: (typeof alone)[number]) => [
          reader,
          floor,
          EntryBytes.entriesOf(entries)
        ]
        assert.sameDeepMembers((yield* timelines.loadWindows(asked, 10, 100)).map(plain), alone.map(plain))
      })
  )

  it.effect("starts windows at the requested id, with the version and the authors that are not in push mode", () =>
    Effect.gen(function*() {
      const timelines = yield* TimelineStore
      const authors = yield* AuthorStore
      const [ann, bob] = yield* people(2)
      yield* follow(ann!, bob!)
      yield* post(bob!)
      const second = yield* post(bob!)
      const { row } = (yield* authors.setMode(bob!.id, 3, { mode: "both", heading: "pull", override: "auto" }))!
      const [window] = yield* timelines.loadWindows(
        [{ reader: ann!.id, since: second.id }, { reader: 3n as AccountId, since: 0n }],
        10,
        10
      )
      assert.deepStrictEqual(EntryBytes.entriesOf(window!.entries), [{ id: second.id, authorNo: bob!.no }])
      assert.strictEqual(window?.floor, 0n)
      assert.deepStrictEqual(window?.modes, [{ author: bob!.id, authorNo: bob!.no, mode: "both", epoch: row.epoch }])
      const [reader] = yield* (yield* SqlClient.SqlClient)`SELECT follow_version FROM readers WHERE account = ${
        ann!.id
      }`
      assert.strictEqual(window?.followVersion, Number(reader!.follow_version))
    }))

  it.effect("applies the filters of an author's timeline", () =>
    Effect.gen(function*() {
      const timelines = yield* TimelineStore
      const [ann, bob] = yield* people(2)
      const theirs = yield* post(bob!)
      const plain = yield* post(ann!)
      const reply = yield* post(ann!, { replyTo: theirs.id })
      const thread = yield* post(ann!, { replyTo: plain.id })
      const repost = yield* post(ann!, { repostOf: theirs.id })
      const followersOnly = yield* post(ann!, { visibility: "private" })
      yield* post(ann!, { visibility: "direct" })
      const query = { ...all, excludeReplies: false, excludeReposts: false, includePrivate: false }
      const page = (change: Partial<typeof query>) => timelines.authorPage(ann!.id, { ...query, ...change })
      assert.deepStrictEqual(yield* page({}), [repost.id, thread.id, reply.id, plain.id])
      assert.deepStrictEqual(yield* page({ excludeReplies: true }), [repost.id, thread.id, plain.id])
      assert.deepStrictEqual(yield* page({ excludeReposts: true }), [thread.id, reply.id, plain.id])
      assert.strictEqual((yield* page({ includePrivate: true }))[0], followersOnly.id)
      assert.deepStrictEqual(yield* page({ minId: plain.id, limit: 2 }), [thread.id, reply.id])
      const changes = [
        {},
        { limit: 1 },
        { maxId: reply.id },
        { sinceId: thread.id, includePrivate: true },
        { onlyMedia: true }
      ]
      const pages = yield* timelines.authorPages([
        ...changes.map((change) => ({ author: ann!.id, query: { ...query, ...change } })),
        { author: bob!.id, query: { ...query, excludeReplies: true } }
      ])
      assert.deepStrictEqual(pages.slice(0, 2), [[repost.id, thread.id, reply.id, plain.id], [repost.id]])
      assert.deepStrictEqual(pages.slice(2), [[plain.id], [followersOnly.id, repost.id], [], [theirs.id]])
      assert.deepStrictEqual(yield* timelines.authorPages([]), [])
      const newest = yield* timelines.newestOf([
        { author: ann!.id, since: 0n },
        { author: bob!.id, since: theirs.id + 1n }
      ], 2)
      assert.deepStrictEqual(newest.get(ann!.id), [followersOnly.id, repost.id])
      assert.deepStrictEqual(newest.get(bob!.id), [])
    }))
})

layer(Database.makeLayer(), { excludeTestServices: true })("TimelineStore with remote authors", (it) => {
  const remoteBit = 512n << 12n
  const rounds = 300
  /** What each author writes in a round, in this order. */
  const kinds = ["public", "unlisted", "followers", "message", "public group", "private group"]

  /** A reader who follows 20 authors. The authors post in turn, so their rows are spread over the table. */
  const followingAuthors = Effect.fnUntraced(function*(owner: bigint) {
    const sql = yield* SqlClient.SqlClient
    const reader = yield* Database.account()
    const authors = Array.from({ length: 20 }, () => Database.newId() | owner)
    const first = Snowflake.floorAt(Date.now() - 3_600_000) + owner
    yield* sql.withTransaction(Effect.all([
      sql`SET LOCAL session_replication_role = replica`,
      sql`
        WITH made AS (
          INSERT INTO accounts (id, shard, username, username_key)
          SELECT id, 1, 'a' || id, 'a' || id FROM unnest(${int8s(authors)}) id RETURNING id, no
        ), writing AS (INSERT INTO authors (account, no) SELECT id, no FROM made), followed AS (
          INSERT INTO follows (follower, follower_no, follower_shard, followee, followee_no, active)
          SELECT ${reader.id}, ${reader.no}, 1, id, no, true FROM made
        )
        INSERT INTO posts (id, author, author_no, visibility, parts, content, text)
        SELECT ${first}::bigint + (n::bigint << 22) + no, id, no, ('{0,1,2,3,0,3}'::int[])[n % 6 + 1],
          CASE WHEN n % 6 >= 4 THEN '{"group": "7"}'::jsonb END, is_remote(id)::int, repeat('x', 300)
        FROM generate_series(0, ${rounds * kinds.length - 1}::int) n, made ORDER BY 1`
    ]))
    yield* sql`VACUUM ANALYZE posts`
    const kindsOf = (ids) => new Set(ids.map((id) => kinds[Number((id - first) >> 22n) % kinds.length]))
    return { author: authors[0], first, kindsOf, reader: reader.id }
  })

  it.effect("finds their posts like those of own authors, though a public one enters only one index by author", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const timelines = yield* TimelineStore
      yield* sql`SELECT gossip_enable('{a,b}', 0::smallint, (array_fill(0, '{512}') || array_fill(1, '{512}'))::smallint[], '[]')`
      const conditions = yield* sql<{ text: string }>`
        SELECT pg_get_expr(indpred, indrelid) AS text FROM pg_index
        WHERE indrelid = 'posts'::regclass AND pg_get_indexdef(indexrelid, 1, true) = 'author'`
      const rowsRead = sql`
        SELECT sum(pg_stat_get_xact_tuples_fetched(oid) + CASE relkind WHEN 'r' THEN pg_stat_get_xact_tuples_returned(oid) ELSE 0 END)::int AS count
        FROM pg_class WHERE relname LIKE 'posts\\_%'`
      const [own, remote] = yield* Effect.forEach(
        [0n, remoteBit],
        Effect.fnUntraced(function*(owner) {
          const { author, first, kindsOf, reader } = yield* followingAuthors(owner)
          const load = Database.withBuffers(timelines.loadWindows([{ reader, since: first }], 800, 200))
          const [[before], [[window], buffers], [after]] = yield* sql.withTransaction(
            Effect.all([rowsRead, load, rowsRead])
          )
          assert.strictEqual(after.count, before.count, "indexes alone give the window")
          const entries = EntryBytes.entriesOf(window.entries).map(({ id }) => id)
          const home = yield* timelines.homePage(reader, { ...all, limit: 800 })
          assert.deepStrictEqual(entries, home.map(({ id }) => id))
          const forFollowers = new Set(["public", "unlisted", "followers"])
          assert.deepStrictEqual(kindsOf(entries), forFollowers)
          assert.deepStrictEqual(
            kindsOf((yield* timelines.newestOf([{ author, since: 0n }], 20)).get(author)),
            forFollowers
          )
          const query = { ...all, limit: 20, excludeReplies: false, excludeReposts: false, includePrivate: false }
          for (const shownTo of [undefined, { viewer: undefined }]) {
            const page = yield* timelines.authorPage(author, { ...query, shownTo })
            assert.deepStrictEqual(kindsOf(page), new Set(["public", "unlisted", "public group"]))
          }
          const [{ indexes }] = yield* sql`
          SELECT ${sql.literal(conditions.map(({ text }) => `(${text})::int`).join(" + "))} AS indexes
          FROM posts WHERE author = ${author} ORDER BY id LIMIT 1`
          return { buffers, indexes }
        })
      )
      assert.strictEqual(remote.indexes, 1)
      assert.isAtMost(remote.buffers, 2 * own.buffers)
    }))
})
