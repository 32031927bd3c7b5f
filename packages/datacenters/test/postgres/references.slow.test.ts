/** Tests that quotes and links travel with their posts. */
import { assert, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { idMax } from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { PostStore } from "@rookery/store/posts/PostStore"
import { QuoteStore } from "@rookery/store/quotes/QuoteStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as GossipMessage from "../../src/messages/GossipMessage.ts"
import type { ReplicatedChange } from "../../src/messages/ReplicatedChange.ts"
import * as TableRows from "../../src/tables/TableRows.ts"
import { account, apply, type Datacenter, makeDatacenters, post, takeOutgoing, topology } from "./GossipFixture.ts"

const query = ({ run }: Datacenter, text: string) =>
  run(Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.map(sql.unsafe(text).values, (rows) => rows.flat())))

/** Takes the outgoing changes, and passes them through their binary format. */
const sent = Effect.fnUntraced(function*(from: Datacenter) {
  const changes = (yield* takeOutgoing(from)).map(({ change }) => change)
  const bytes = GossipMessage.encode(topology(0).names[from.number]!, changes)
  const decoded = GossipMessage.decode(topology(2), from.number, bytes)
  return decoded._tag === "Changes" ? decoded.changes : assert.fail(decoded.reason)
})

const copyTables = Effect.fnUntraced(function*(from: Datacenter, to: Datacenter) {
  const [theirs, ours] = [yield* from.run(TableRows.make), yield* to.run(TableRows.make)]
  yield* query(from, "SELECT name FROM replicated_positions()")
  for (const name of ["quotes", "post_links"]) yield* ours.apply(from.number, name, yield* theirs.changes(name, "0"))
})

const setCard = ({ run }: Datacenter, id: PostId, version: number, url?: string) =>
  run(Effect.flatMap(PostStore, (posts) => posts.setParts(id, version, PartsBlob.ofJson(url ? { card: { url } } : {}))))

/** North's Ann has a post, and south's Bob can quote it. */
const setUp = Effect.gen(function*() {
  const [north, south] = (yield* makeDatacenters(2)) as [Datacenter, Datacenter]
  const [ann, bob] = [yield* account(north, "ann"), yield* account(south, "bob")]
  const { id } = yield* post(north, ann)
  yield* apply(south, 0, yield* sent(north))
  const parts = PartsBlob.ofJson({ quote: String(id) })!
  return {
    north,
    south,
    quoted: id,
    quote: Effect.map(Effect.suspend(() => post(south, bob, { parts })), (made) => made.id),
    gossip: Effect.flatMap(sent(south), (changes) => Effect.as(apply(north, 1, changes), changes)),
    count: query(north, "SELECT quotes FROM quote_counts"),
    hosts: query(north, "SELECT host FROM post_links")
  }
})

it.live("quotes and links arrive with their posts, in any order, and repair finds those that were dropped", () =>
  Effect.gen(function*() {
    const { count, gossip, hosts, north, quote, quoted, south } = yield* setUp
    const [first, second] = [yield* quote, yield* quote]
    yield* setCard(south, first, 1, "https://one.test/a")
    const early = yield* gossip
    assert.deepStrictEqual([yield* count, yield* hosts], [[2], ["one.test"]])
    assert.sameMembers(yield* query(north, "SELECT object FROM notifications WHERE kind = 11"), [first, second])

    yield* setCard(south, first, 2, "https://two.test/a")
    yield* gossip
    yield* apply(north, 1, early)
    assert.deepStrictEqual([yield* count, yield* hosts], [[2], ["two.test"]])
    yield* setCard(south, first, 3)
    yield* gossip
    assert.isEmpty(yield* hosts)
    for (const one of [north, south]) assert.isEmpty(yield* query(one, "SELECT key FROM replicated_rows"))

    // A revocation travels as a row, and outlasts a repeated announcement.
    yield* north.run(Effect.flatMap(QuoteStore, (quotes) => quotes.revoke(quoted, second)))
    yield* apply(north, 1, early)
    yield* copyTables(north, south)
    for (const one of [north, south]) assert.deepStrictEqual(yield* query(one, "SELECT quotes FROM quote_counts"), [1])

    // A runner of an earlier version applies a post without its references.
    const third = yield* quote
    yield* setCard(south, third, 1, "https://three.test/")
    const bare = (yield* sent(south)).map((one) => ({ ...one, quoted: undefined, link: undefined }))
    yield* apply(north, 1, bare as ReadonlyArray<ReplicatedChange>)
    const range = { kind: "references", origin: 1, asker: 0, from: 0n, to: idMax, deletedAfter: 0 } as const
    const digests = Effect.forEach([north, south], ({ run }) => run(GossipStore.use((one) => one.digest(range, 99))))
    assert.deepStrictEqual((yield* digests).map((one) => one.count), [2, 3])
    const repair = yield* south.run(GossipStore.use((store) => store.changes(range, 99)))
    yield* apply(north, 1, repair)
    assert.deepStrictEqual([yield* count, yield* hosts], [[2], ["three.test"]])
    const [here, there] = yield* digests
    assert.deepStrictEqual(here, there)

    yield* south.run(PostStore.use((posts) => posts.remove(third)))
    yield* gossip
    yield* apply(north, 1, repair)
    assert.deepStrictEqual([yield* count, yield* hosts], [[1], []])
  }))
