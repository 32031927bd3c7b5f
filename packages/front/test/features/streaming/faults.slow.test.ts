/** Tests that an open stream gets each event or is closed, when statements fail or the bus loses messages (I9). */
import { assert, describe, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, Latch, Stream } from "effect"
import { SqlClient, Statement } from "effect/sql"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import { eventually, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const delivered = eventually(Effect.flatMap(OutboxStore, ({ backlog }) => backlog), ({ rows }) => rows === 0)

const open = (base, person, stream = "user") => Streams.socket(base, `/api/v1/streaming?stream=${stream}`, person)

const namesOf = ({ received }) =>
  received.map(({ event, payload }) => {
    if (event === "delete") return `delete ${payload}`
    const body = JSON.parse(payload)
    return `${event} ${(body.status ?? body.last_status ?? body).id}`
  })

const gets = (socket, names) =>
  Effect.map(
    eventually(Effect.sync(() => namesOf(socket)), (found) => names.every((name) => found.includes(name))),
    (found) => assert.sameMembers(found, names)
  )

const secondFront = Effect.gen(function*() {
  const { port } = yield* Front.serve(settingsOf({ settings: { frontId: "front-2" } }), yield* OtherDatacenters.none)
  return `http://127.0.0.1:${port}`
})

/** Postgres refuses those of its statements that contain the text `fault.on`. */
const faultyFront = Effect.gen(function*() {
  const fault = { on: undefined, count: 0 }
  const base = yield* Effect.provideService(secondFront, Statement.CurrentTransformer, (statement, sql) => {
    if (fault.on === undefined || !statement.compile()[0].includes(fault.on)) return Effect.succeed(statement)
    fault.count++
    return Effect.succeed(sql`SELECT 1 / 0`)
  })
  return { base, fault, failed: eventually(Effect.sync(() => fault.count), (count) => count > 0) }
})

const setUp = Effect.fnUntraced(function*(client) {
  const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], client.signUp)
  const relate = (verb, other) => client.ok("POST", `/api/v1/accounts/${other.id}/${verb}`, bob)
  yield* relate("follow", ann)
  yield* delivered
  return { ann, bob, cat, relate }
})

const openOfEachKind = Effect.fnUntraced(function*(client, base, { ann, bob }) {
  const list = yield* client.ok("POST", "/api/v1/lists", { ...bob, json: { title: "friends" } })
  yield* client.ok("POST", `/api/v1/lists/${list.id}/accounts`, { ...bob, json: { account_ids: [ann.id] } })
  const group = yield* client.ok("POST", "/api/x/groups", { ...ann, json: { username: "cooks", visibility: "public" } })
  yield* delivered
  const streams = ["user", "direct", "hashtag&tag=rooks", `list&list=${list.id}`, `group&group=${group.id}`]
  return { group, sockets: yield* Effect.forEach(streams, (stream) => open(base, bob, stream)) }
})

describe("an open stream", () => {
  it.live.each(["follow", "unmute"])("and home are complete after the backfill of this has failed: %s (I8)", (verb) => {
    let isFailing = false
    const timelines = (store) => ({
      ...store,
      newestOf: (...given) =>
        isFailing ? Effect.fail(new StoreError({ operation: "newestOf", cause: "locked" })) : store.newestOf(...given)
    })
    return withFront(
      Effect.fnUntraced(function*(client) {
        const { ann, bob, cat, relate } = yield* setUp(client)
        if (verb === "unmute") { for (const before of ["follow", "mute"]) yield* relate(before, cat) }
        const old = yield* client.post(cat, "old")
        yield* delivered
        const socket = yield* open(client.base, bob)
        isFailing = true
        yield* relate(verb, cat)
        isFailing = false
        const post = yield* client.post(ann, "new")
        yield* gets(socket, [`update ${post.id}`])
        const home = yield* client.ok("GET", "/api/v1/timelines/home", bob)
        assert.deepStrictEqual(home.map(({ id }) => id), [post.id, old.id])
      }, Effect.scoped),
      { timelines }
    )
  })

  it.live("of each kind gets the events that its front could not load, as the rules are by then (I3, I4)", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, bob, cat, relate } = yield* setUp(client)
      yield* relate("follow", cat)
      const edited = yield* client.post(ann, "first")
      const { base, failed, fault } = yield* faultyFront
      const { group, sockets: [user, direct, hashtag, list, ofGroup] } = yield* openOfEachKind(client, base, {
        ann,
        bob
      })
      fault.on = `AS "replyToAuthor"`
      yield* client.post(cat, "unfollowed meanwhile")
      const deleted = yield* client.post(ann, "deleted meanwhile")
      const post = yield* client.post(ann, "#rooks")
      const message = yield* client.post(ann, "@bob hello", { visibility: "direct" })
      const inGroup = yield* client.post(ann, "soup", { group_id: group.id })
      yield* client.ok("PUT", `/api/v1/statuses/${edited.id}`, { ...ann, json: { status: "second" } })
      yield* Effect.andThen(delivered, failed)
      yield* relate("unfollow", cat)
      yield* client.ok("DELETE", `/api/v1/statuses/${deleted.id}`, ann)
      yield* gets(user, [`delete ${deleted.id}`])
      fault.on = undefined

      const ofAnn = [`delete ${deleted.id}`, `update ${post.id}`, `status.update ${edited.id}`]
      yield* gets(direct, [`conversation ${message.id}`])
      yield* gets(hashtag, [`update ${post.id}`])
      yield* gets(list, ofAnn)
      yield* gets(ofGroup, [`update ${inGroup.id}`])
      yield* gets(user, [...ofAnn, `notification ${message.id}`])
    }, Effect.scoped)))

  it.live("gets the bell notification of a slice whose writer ended, although the catch-up cannot load it", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, bob } = yield* setUp(client)
      const sql = yield* SqlClient.SqlClient
      const post = yield* client.post(ann, "ring")
      yield* delivered
      const { base, failed, fault } = yield* faultyFront
      const socket = yield* open(base, bob, "user:notification")
      fault.on = "AS i (account, id)"
      yield* sql`UPDATE follows SET notify = true`
      // The test is the writer that commits the slice and never delivers it.
      yield* sql.withTransaction(Effect.andThen(
        sql`INSERT INTO notification_fanouts VALUES (${BigInt(post.id)}, 6, ${BigInt(ann.id)}, NULL, ${2n ** 62n})`,
        (yield* OutboxStore).notifyNextSlice
      ))
      // A second channel with the same name ends that of the front, as the end of a runner does.
      const directory = yield* ShardDirectory.make
      const shard = (yield* TimelineShard.client)(directory.timelineShardId(directory.shardOf(bob.id)))
      yield* Effect.flip(Stream.runDrain(shard.Events({ front: "front-2", sharedBy: "other" })))
      yield* failed
      fault.on = undefined
      yield* sql`UPDATE outbox SET claimed_until = now()`
      yield* delivered
      yield* gets(socket, [`notification ${post.id}`])
    }, Effect.scoped)))

  it.live("of a hashtag or of conversations gets the edits and deletions whose writer ended after its commit", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, bob } = yield* setUp(client)
      const posts = yield* PostStore
      const sweep = SqlClient.SqlClient.use((sql) => sql`UPDATE outbox SET claimed_until = now()`)
      for (const [stream, visibility, first] of [
        ["hashtag&tag=rooks", "public", "update"],
        ["direct", "direct", "conversation"]
      ]) {
        const socket = yield* open(client.base, bob, stream)
        const id = BigInt((yield* client.post(ann, "@bob #rooks", { visibility })).id)
        const [{ version }] = yield* Effect.andThen(delivered, posts.byIds([id]))
        const change = { text: "@bob #rooks fly", spoiler: "", sensitive: false, language: null, mentions: ["bob"] }
        yield* Effect.all([posts.edit(id, version, change), sweep, delivered])
        yield* gets(socket, [`${first} ${id}`, `status.update ${id}`])
        yield* Effect.all([posts.remove(id), sweep, delivered])
        yield* gets(socket, [`${first} ${id}`, `status.update ${id}`, `delete ${id}`])
      }
    }, Effect.scoped)))

  it.live("is closed if its events come over a bus that has lost messages", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const people = yield* setUp(client)
      const bus = yield* Bus
      const lost = yield* Latch.make()
      const loss = Stream.fromEffect(Effect.as(lost.await, { _tag: "MaybeLost", reason: "gap" }))
      const subscribe = (...given) => Effect.map(bus.subscribe(...given), Stream.merge(loss))
      const base = yield* Effect.provideService(secondFront, Bus, { ...bus, subscribe })
      const { sockets: [user, ...others] } = yield* openOfEachKind(client, base, people)
      yield* lost.open
      for (const socket of others) assert.strictEqual((yield* Streams.ended(socket)).code, 1013)
      yield* gets(user, [`update ${(yield* client.post(people.ann, "still open")).id}`])
    }, Effect.scoped)))
})
