/** The same faults on every kind of stream that shows posts (I3, I4, I6, I9, I19). */
import { assert, describe, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import * as Invalidations from "@rookery/entities/Invalidations"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { relationBits } from "@rookery/store/relations/RelationStore"
import { Context, Effect, Latch, Layer } from "effect"
import { TestClock } from "effect/testing"
import * as GroupStreams from "../../../src/features/groups/GroupStreams.ts"
import * as ListStreams from "../../../src/features/lists/ListStreams.ts"
import * as Dispatch from "../../../src/features/streaming/Dispatch.ts"
import * as EventRetries from "../../../src/features/streaming/EventRetries.ts"
import * as People from "../../../src/features/streaming/People.ts"
import * as Subscriptions from "../../../src/features/streaming/Subscriptions.ts"
import * as PublicTimelineStreams from "../../../src/features/timelines/PublicTimelineStreams.ts"
import * as Hydration from "../../../src/read/Hydration.ts"
import * as RemotePosts from "../../../src/read/RemotePosts.ts"
import * as Rules from "../../../src/read/Rules.ts"
import { emptyState } from "../../../src/read/ViewerState.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { plain } from "../../fixtures/Posts.ts"
import { rowOf } from "../../fixtures/RemotePost.ts"

/** Cat has liked the post, Dan blocks its author, and Eve has left its audience. */
const accounts = ["ann", "bob", "cat", "dan", "eve"].map((name, i) => ({ name, id: BigInt(900 + i), no: 900 + i }))
const insiders = accounts.slice(0, -1)
const [ann, , cat, dan, eve] = accounts
const group = 77n

const onBus = (topics, people) => ({ bus }, kind) =>
  Invalidations.sendStreamEvent(bus, { kind, postId: String(plain.id), topics, people })

const kinds = [
  {
    stream: "user",
    announce: ({ deps }, kind) => {
      const event = { kind: EventBatch.kinds[kind], postId: plain.id, authorNo: plain.authorNo }
      return Effect.ignore(Dispatch.dispatch(deps, [{ ...event, people: insiders.map(({ no }) => no) }]))
    }
  },
  {
    stream: "list:1",
    announce: ({ lists }, kind) => Effect.sync(() => lists.changed(kind, plain.author, plain.id)),
    /** Each person has a list of their own. */
    loads: accounts.length,
    encodings: 3
  },
  { stream: `group:${group}`, announce: ({ lists }, kind) => Effect.sync(() => lists.changed(kind, group, plain.id)) },
  { stream: "public", announce: onBus(["*"], []), isOpen: true },
  { stream: "hashtag:#rooks", announce: onBus(["#rooks"], []), isOpen: true },
  { stream: "direct", announce: onBus([], insiders.map(({ id }) => String(id))) }
]

/** Lets three seconds of retries pass. Nothing here waits for another process. */
const settle = Effect.repeat(
  Effect.andThen(Effect.promise(() => new Promise(setImmediate)), TestClock.adjust(250)),
  { times: 12 }
)

const describeFrame = (data) => {
  const { event, payload } = JSON.parse(data)
  const status = event === "delete" ? undefined : JSON.parse(payload)
  return status ? `${status.content.match(/version\d/)}${status.favourited ? " liked" : ""}` : event
}

/** A front on which everybody listens to the stream. Each step of an event first runs its entry in `faults`. */
const start = Effect.fnUntraced(function*({ announce, stream }) {
  const world = { version: 2, isUnavailable: false, blockers: [dan], faults: {}, calls: {} }
  const step = (name, use) => (...given) =>
    Effect.suspend(() => {
      world.calls[name] = (world.calls[name] ?? 0) + 1
      return Effect.andThen(world.faults[name]?.(...given) ?? Effect.void, Effect.suspend(() => use(...given)))
    })
  const row = () => ({ ...plain, likes: 1, version: world.version, text: `version${world.version}` })
  const stores = {
    posts: { byIds: () => Effect.sync(() => world.version === undefined ? [] : [row()]) },
    accounts: { byNos: (nos) => Effect.succeed(nos.map(rowOf)) }
  }
  const cache = yield* Hydration.make(stores, { publicUrl: "http://localhost" }, defaultLimits, RemotePosts.none)
  const load = (ids) => world.isUnavailable ? Effect.succeed([undefined]) : cache.posts(ids)
  const bitsOf = (viewer) => new Map(world.blockers.includes(viewer) ? [[plain.authorNo, relationBits.blocking]] : [])
  const inside = step("recipients", (ids) => Effect.succeed(ids.filter((id) => id !== eve.id)))
  const runFork = Effect.runForkWith(yield* Effect.context())
  const deps = {
    people: People.make(),
    subscriptions: Subscriptions.make(),
    retries: yield* EventRetries.make,
    hydration: {
      ...cache,
      posts: (ids) => ids.length === 0 ? Effect.succeed([]) : step("load", load)(ids),
      hasRemotePosts: true,
      isUnavailable: () => world.isUnavailable
    },
    blocksAndMutes: {
      of: step("rule", (viewer) => Effect.succeed(bitsOf(viewer))),
      ofAll: (viewers) => Effect.succeed(viewers.map(bitsOf))
    },
    viewerStates: {
      of: step(
        "viewer state",
        (viewer) => Effect.succeed(new Map(viewer === cat ? [[plain.id, { ...emptyState, liked: true }]] : []))
      )
    },
    reader: {
      readPage: step(
        "page",
        Effect.fnUntraced(function*({ viewer }) {
          const items = yield* Rules.visible(deps, viewer, yield* load([plain.id]), "list")
          return { items: viewer === eve ? [] : items }
        })
      )
    },
    skeleton: { home: step("shard", () => Effect.succeed([{ id: plain.id }])) },
    listCache: {
      of: () => Effect.succeed({ list: { id: 1n }, members: new Set([plain.author]) }),
      idsOf: () => undefined,
      couldShow: (owner) => Effect.map(inside([owner]), (ids) => ids.length > 0)
    },
    groups: {
      find: () => Effect.succeed({ visibility: "private" }),
      store: { membersAmong: (_group, ids) => inside(ids) }
    },
    conversations: { recipientsOfEdit: (_post, ids) => Effect.map(inside(ids), (found) => new Set(found)) },
    isRepostedAgain: () => false,
    isRemote: () => false,
    bufferMax: 1_000,
    run: runFork
  }
  const lists = GroupStreams.addTo(ListStreams.make(deps), deps)
  const bus = Context.get(yield* Layer.build(BusMemory.layer), Bus)
  yield* PublicTimelineStreams.listen(bus, { ...deps, relations: deps })
  yield* settle

  const received = {}
  const buffers = new Set()
  const clients = accounts.map((account) => {
    const write = (bytes) => {
      buffers.add(bytes)
      received[account.name] = [...received[account.name] ?? [], describeFrame(bytes.subarray(bytes.indexOf(`{"s`)))]
    }
    const socket = { OPEN: 1, readyState: 1, bufferedAmount: 0, ping: () => {}, send: () => {} }
    const client = { socket, connection: { write }, account, streams: [] }
    People.add(People.beginEntering(deps.people, account), client)
    Subscriptions.add(deps.subscriptions, client, stream)
    if (stream.startsWith("list")) lists.start(client, stream)
    return client
  })
  const change = (kind, version) =>
    Effect.suspend(() => {
      world.version = version
      cache.dropPost(plain.id)
      return Effect.andThen(announce({ bus, deps, lists }, kind), settle)
    })
  const leave = (account) => Subscriptions.remove(deps.subscriptions, clients[accounts.indexOf(account)], stream)
  return { buffers, change, leave, received, world }
})

const refuse = () => Effect.fail("refused")

describe.each(kinds)("the stream $stream", (kind) => {
  const { encodings = 2, isOpen, loads = 1 } = kind
  const readersGet = (version) => ({
    ann: [version],
    bob: [version],
    cat: [`${version} liked`],
    ...isOpen && { eve: [version] }
  })
  const deletions = Object.fromEntries((isOpen ? accounts : insiders).map(({ name }) => [name, ["delete"]]))

  it.effect("shares the load of a post, and the frame of people without a viewer state", () =>
    Effect.gen(function*() {
      const { buffers, change, received, world } = yield* start(kind)
      yield* change("edit", 2)
      assert.deepStrictEqual(received, readersGet("version2"))
      assert.deepStrictEqual(
        [world.calls.load, world.calls["viewer state"], buffers.size],
        [loads, Object.keys(received).length, encodings]
      )
    }))

  it.effect.each(["load", "rule", "viewer state"])(
    "gets a post once after a failed %s, by the rules and subscriptions of that time",
    (name) =>
      Effect.gen(function*() {
        const { change, leave, received, world } = yield* start(kind)
        world.faults[name] = refuse
        yield* change("edit", 2)
        assert.deepStrictEqual(received, {})
        world.blockers.push(ann)
        leave(cat)
        world.faults = {}
        yield* settle
        assert.deepStrictEqual(received, { bob: ["version2"], ...isOpen && { eve: ["version2"] } })
      })
  )

  it.effect("repeats a post only for the person whose viewer state has failed", () =>
    Effect.gen(function*() {
      const { change, received, world } = yield* start(kind)
      world.faults["viewer state"] = (viewer) => viewer === cat ? refuse() : Effect.void
      yield* change("edit", 2)
      assert.hasAllKeys({ ...received, eve: [] }, ["ann", "bob", "eve"])
      world.faults = {}
      yield* settle
      assert.deepStrictEqual(received, readersGet("version2"))
    }))

  it.effect("gets a post when its datacenter is available again", () =>
    Effect.gen(function*() {
      const { change, received, world } = yield* start(kind)
      world.isUnavailable = true
      yield* change("edit", 2)
      world.isUnavailable = false
      yield* settle
      assert.deepStrictEqual(received, readersGet("version2"))
    }))

  it.effect.each([
    { later: "edit", version: 3, expected: ["version3", "version3"] },
    { later: "delete", version: undefined, expected: ["delete"] }
  ])(
    "gets no older state from a retry that a later $later has overtaken",
    ({ expected, later, version }) =>
      Effect.gen(function*() {
        const { change, received, world } = yield* start(kind)
        const resumed = yield* Latch.make()
        world.faults.load = refuse
        yield* change("edit", 2)
        world.faults = { "viewer state": () => resumed.await }
        yield* settle
        assert.isAbove(world.calls["viewer state"], 0)
        world.faults = {}
        yield* change(later, version)
        yield* Effect.andThen(resumed.open, settle)
        assert.deepStrictEqual(received.ann, expected)
      })
  )

  it.effect("tells only the audience of a deletion, also if finding the audience fails at first", () =>
    Effect.gen(function*() {
      const { change, received, world } = yield* start(kind)
      world.faults.recipients = refuse
      yield* change("delete", undefined)
      world.faults = {}
      yield* settle
      assert.deepStrictEqual(received, deletions)
      assert.hasAllKeys({ ...world.calls, recipients: 0 }, ["recipients"], "a deletion loads no post and no rules")
    }))
})

it.effect.each(["shard", "viewer state"])(
  "a retry for home streams does not wait for the person whose %s is unavailable",
  (name) =>
    Effect.gen(function*() {
      const { change, received, world } = yield* start(kinds[0])
      world.faults.load = refuse
      yield* change("edit", 2)
      world.faults = { [name]: (viewer) => viewer === ann ? refuse() : Effect.void }
      yield* settle
      assert.hasAllKeys(received, ["bob", "cat"])
      world.faults = {}
      yield* settle
      assert.deepStrictEqual(received, { ann: ["version2"], bob: ["version2"], cat: ["version2 liked"] })
    })
)

it.effect("a list gets a post whose datacenter became unavailable while the list's timeline was read", () =>
  Effect.gen(function*() {
    const { change, received, world } = yield* start(kinds[1])
    world.faults.page = () => Effect.sync(() => world.isUnavailable = true)
    yield* change("edit", 2)
    assert.deepStrictEqual(received, {})
    Object.assign(world, { faults: {}, isUnavailable: false })
    yield* settle
    assert.deepStrictEqual(received, { ann: ["version2"], bob: ["version2"], cat: ["version2 liked"] })
  }))
