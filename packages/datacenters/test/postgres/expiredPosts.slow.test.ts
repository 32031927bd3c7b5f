/** A remote post comes once on a resumable stream (I9), also if it arrives again after its row has expired. */
import { assert, it } from "@effect/vitest"
import { streamEventKinds, StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as ExpiredPosts from "../../src/rows/ExpiredPosts.ts"
import * as Expiry from "../../src/rows/Expiry.ts"
import * as Retention from "../../src/rows/Retention.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, accountAt, apply, follow, idOf, makeDatacenters, post, replicateAll, takeOutgoing } = GossipFixture
const day = 86_400_000

it.live.each([
  { name: "its announcement comes again", isRepaired: false, isWanted: false },
  { name: "its announcement comes after repair has brought it", isRepaired: true, isWanted: false },
  { name: "it is edited, like a post that has never arrived", isRepaired: false, isWanted: false, version: 2 },
  { name: "somebody acts on it", isRepaired: false, isWanted: true }
])("an expired post is not repeated if $name", ({ isRepaired, isWanted, version = 1 }) =>
  Effect.gen(function*() {
    const [north, south] = yield* makeDatacenters(2)
    const [sql, gossip, events] = yield* south.run(Effect.all([SqlClient.SqlClient, GossipStore, StreamEventStore]))
    const ann = yield* account(north, "ann", idOf(0, Date.now() - day))
    const bob = yield* account(south, "bob")
    yield* replicateAll([north, south])
    yield* follow(south, bob, yield* accountAt(south, ann))
    yield* replicateAll([north, south])
    yield* Retention.save(sql, 0, false)

    const millis = Date.now()
    const announce = Effect.fnUntraced(function*(age: number) {
      yield* post(north, ann, {}, idOf(0, millis - age))
      return (yield* takeOutgoing(north)).find(({ change }) => change._tag === "Post").change
    })
    const [delayed, known] = [yield* announce(9_000), yield* announce(8_000)]
    // An open transaction can end a page after an edit, and before the post that the test waits for.
    const hasPost = (page) => page.events.some(({ kind }) => kind !== streamEventKinds.edit)
    const pageAfter = (position) => eventually(events.after(bob.id, { ...position, millis }, 10), hasPost)
    const start = yield* events.currentPosition
    yield* apply(south, 0, [known], isRepaired)
    const first = yield* pageAfter(start)
    yield* Expiry.expireNow(sql, Date.now() - millis + 5_000)
    assert.isEmpty(yield* sql`SELECT FROM posts`)

    const changes = [delayed, known].map((change) => ({ ...change, version }))
    if (version > 1) {
      yield* sql`UPDATE follows SET created_at = now()`
      yield* apply(south, 0, changes, false)
      assert.isEmpty(yield* sql`SELECT FROM posts`, "an edit does not deliver a post from before the follow")
      yield* sql`UPDATE follows SET created_at = now() - interval '1 hour'`
    }
    yield* gossip.apply(0, changes, isWanted, isWanted ? [delayed.id, known.id] : [])
    const second = yield* pageAfter(first.position)
    const updates = [...first.events, ...second.events].filter(({ kind }) =>
      version === 1 || kind !== streamEventKinds.edit
    )
    assert.deepStrictEqual(updates.map(({ id }) => id), [known.id, delayed.id])
    assert.lengthOf(yield* sql`SELECT FROM posts`, isWanted ? 2 : 1)
  }))

it.live("posts of a week ago are forgotten", () =>
  Effect.gen(function*() {
    const sql = yield* (yield* GossipFixture.datacenter(1)).run(SqlClient.SqlClient)
    const [stored, ...added] = [8, 7, 3, 2].map((days) => idOf(0, Date.now() - days * day))
    yield* sql`INSERT INTO expired_posts VALUES (${stored}, ARRAY[${stored}::bigint])`
    for (const id of added) yield* ExpiredPosts.add(sql, [id])
    assert.sameMembers([...yield* ExpiredPosts.among(sql, [stored, ...added])], added.slice(1))
  }))
