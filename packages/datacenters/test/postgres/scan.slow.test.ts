/** Tests the reads that repair shares between all datacenters. */
import { assert, it } from "@effect/vitest"
import { idMax } from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, Struct } from "effect"
import { SqlClient } from "effect/sql"
import { gossipKinds, GossipStore } from "../../src/gossip/GossipStore.ts"
import { account, changeRelation, follow, idOf, makeDatacenters, post, replicateAll } from "./GossipFixture.ts"

const poll = { options: ["red", "green"], multiple: false, hideTotals: false, seconds: 3_600 }
const edit = { text: "edited", spoiler: "", sensitive: false, language: null }

const spans = gossipKinds.map((kind) => ({ kind, from: 1n, to: idMax, deletedAfter: 0, withFollowers: true }))

const setUp = Effect.gen(function*() {
  const all = yield* makeDatacenters(3)
  const [north, south, west] = all
  const people = {
    ann: yield* account(north, "ann"),
    star: yield* account(north, "star"),
    bob: yield* account(south, "bob"),
    cat: yield* account(west, "cat")
  }
  yield* replicateAll(all)
  return { all, north, south, west, ...people }
})

it.live("one scan gives the digests of each origin for each asker, sparse or not", () =>
  Effect.gen(function*() {
    const { all, ann, bob, cat, north, south, star, west } = yield* setUp
    const [ofBob, ofCat] = [yield* post(south, bob), yield* post(west, cat)]
    yield* follow(south, bob, ann)
    yield* follow(west, cat, star)
    yield* follow(north, ann, cat)
    yield* replicateAll(all)
    for (const author of [ann, star]) {
      const drafts = [
        {},
        { poll },
        { visibility: "private" },
        { replyTo: ofBob.id, text: "@bob @cat", mentions: ["bob", "cat"] },
        { repostOf: ofCat.id },
        { parts: PartsBlob.ofJson({ quote: String(ofCat.id) }) },
        { visibility: "direct", text: "@bob", mentions: ["bob"], poll },
        { visibility: "direct", text: "@cat", mentions: ["cat"], parts: PartsBlob.ofJson({ quote: String(ofBob.id) }) }
      ]
      for (const draft of drafts) yield* post(north, author, draft)
    }
    const posts = yield* north.run(PostStore)
    yield* posts.remove((yield* post(north, ann)).id)
    yield* posts.setLikes([ofBob, ofCat].map(({ id }) => ({ postId: id, account: ann.id, liked: true })))
    yield* changeRelation(north, star, bob, { _tag: "Block", blocked: true })
    yield* replicateAll(all)

    const sql = yield* north.run(SqlClient.SqlClient)
    yield* sql.withTransaction(Effect.gen(function*() {
      yield* sql`SET LOCAL session_replication_role = replica`
      // More followers than a scan reads, with the one in the west last.
      yield* sql`
        INSERT INTO follows SELECT (jsonb_populate_record(f, jsonb_build_object('follower', ${
          idOf(0)
        } + (n << 22), 'id', f.id + n))).*
        FROM follows f, generate_series(1::bigint, 300) n WHERE followee = ${star.id}`
      for (const [visibility, group] of [[0, idOf(1)], [3, idOf(2)]]) {
        yield* sql`
          INSERT INTO posts (id, author, author_no, visibility, parts)
          VALUES (${idOf(0)}, ${ann.id}, 1, ${visibility}, jsonb_build_object('group', ${group}::bigint::text))`
      }
    }))

    const counts = {}
    for (const { number, run } of all) {
      const gossip = yield* run(GossipStore)
      const scanned = yield* gossip.scan(spans, 1_000)
      const pairs = [0, 1, 2].filter((other) => other !== number).flatMap((other) => [[number, other], [other, number]])
      const sides = pairs.flatMap(([origin, asker]) =>
        [undefined, 0n, idMax].map((rowsFrom) => ({ origin, asker, rowsFrom }))
      )
      for (const [i, span] of spans.entries()) {
        for (const side of sides) {
          const range = { ...span, ...side }
          const name = `${span.kind} of ${side.origin} for ${side.asker}`
          assert.deepStrictEqual(
            scanned[i].digestOf(range),
            yield* gossip.digest(range, 1_000),
            `${name} from ${side.rowsFrom}`
          )
          if (number === 0) (counts[name] ??= []).push(scanned[i].digestOf(range).count)
        }
      }
    }
    assert.deepInclude(counts, {
      "posts of 0 for 1": [14, 9, 4],
      "posts of 0 for 2": [14, 10, 7],
      "direct of 0 for 1": [3, 2, 2],
      "direct of 0 for 2": [3, 3, 3],
      "references of 0 for 1": [2, 1, 0],
      "references of 0 for 2": [4, 4, 4],
      "polls of 0 for 1": [2, 1, 0],
      "posts of 2 for 0": [1, 1, 0],
      "likes of 0 for 1": [1, 1, 1],
      "blocks of 0 for 2": [0, 0, 0]
    })

    const gossip = yield* north.run(GossipStore)
    const range = { ...spans[0], origin: 0, asker: 1 }
    const wholeWith = (rowsMax) =>
      Effect.map(gossip.scan(Array(64).fill(spans[0]), rowsMax), (all) => all.map((one) => one.digestOf(range).isWhole))
    // The span has 21 rows.
    assert.deepStrictEqual([yield* wholeWith(20), yield* wholeWith(50)], [[false], [true, true, true]])

    const [plain] = yield* gossip.scan([{ ...spans[0], withFollowers: false }], 1_000)
    assert.deepStrictEqual([undefined, 0n].map((rowsFrom) => plain.digestOf({ ...range, rowsFrom }).count), [14, 4])
  }), 60_000)

it.live(
  "the owner lists its edits and deletions, and another datacenter finds those that it lacks",
  () =>
    Effect.gen(function*() {
      const { all, ann, bob, north, south } = yield* setUp
      const [edited, deleted] = [yield* post(north, ann), yield* post(north, ann)]
      const message = yield* post(north, ann, { visibility: "direct", text: "@bob", mentions: ["bob"] })
      const remote = yield* post(south, bob)
      yield* post(north, ann)
      yield* (yield* south.run(PostStore)).edit(remote.id, 1, edit)
      yield* replicateAll(all)
      const posts = yield* north.run(PostStore)
      yield* posts.edit(edited.id, 1, edit)
      yield* posts.edit(message.id, 1, { ...edit, text: "@bob again", mentions: ["bob"] })
      yield* posts.remove(deleted.id)

      const [owner, asker] = [yield* north.run(GossipStore), yield* south.run(GossipStore)]
      const changes = yield* owner.changedPosts(60_000, 0, 10)
      assert.sameDeepMembers(changes.map(Struct.omit(["position"])), [
        { id: edited.id, version: 2, mentioned: [], recipients: null },
        { id: deleted.id, version: null, mentioned: [], recipients: null },
        { id: message.id, version: 2, mentioned: [1], recipients: [1] }
      ])
      assert.isEmpty(yield* owner.changedPosts(120_000, 60_000, 10))
      const sql = yield* north.run(SqlClient.SqlClient)
      // As after one transaction.
      yield* sql`UPDATE post_changes SET created_at = now() - interval '1 second'`
      const first = yield* owner.changedPosts(60_000, 0, 2)
      const second = yield* owner.changedPosts(first[1].position, 0, 2)
      assert.deepStrictEqual([...first, ...second].map(({ id }) => id), changes.map(({ id }) => id))

      const [needed, unneeded] = [true, false].map((isNeeded) => ({ id: idOf(0), version: 2, isNeeded }))
      const listed = [...changes.map((change) => ({ ...change, isNeeded: false })), needed, unneeded]
      assert.sameMembers([...yield* asker.outdated(listed)], [edited.id, deleted.id, message.id, needed.id])
      yield* replicateAll(all)
      assert.deepStrictEqual(yield* asker.outdated(listed), [needed.id])
    }),
  60_000
)

it.live(
  "the owner lists the versions of its polls, and another datacenter finds those that it lacks",
  () =>
    Effect.gen(function*() {
      const { all, ann, bob, north, south } = yield* setUp
      const [same, older, missing] = yield* Effect.forEach([0, 1, 2], () => post(north, ann, { poll }))
      yield* post(south, bob, { poll })
      yield* replicateAll(all)
      const sql = yield* south.run(SqlClient.SqlClient)
      yield* sql`UPDATE polls SET version = version - 1 WHERE post_id = ${older.id}`
      yield* sql`DELETE FROM polls WHERE post_id = ${missing.id}`
      const listed = yield* (yield* north.run(GossipStore)).pollVersions(0n, idMax, 10)
      assert.sameMembers(listed.map(({ id }) => id), [same.id, older.id, missing.id])
      const outdated = yield* (yield* south.run(GossipStore)).outdatedPolls([...listed, { id: idOf(0), version: 1n }])
      assert.sameMembers([...outdated], [older.id, missing.id])
    }),
  60_000
)
