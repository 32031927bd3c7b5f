/** Tests that runners learn of follows that other processes write. */
import { it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import { invalidationSubject } from "@rookery/protocol/BusMessages"
import { GraphStore } from "@rookery/store/graph/GraphStore"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import * as FollowGraph from "../src/FollowGraph.ts"
import * as GraphUpdates from "../src/GraphUpdates.ts"
import * as Model from "./Model.ts"

const model = (): Model.Model => ({
  follows: [[], [2], [3], [], []].map((list) => new Set(list)),
  facts: [0, 8, 8, 8, 8]
})

/** In these tests, the id of an account equals its number. Account 4 does not exist any more. */
const numbersOf: GraphStore["Service"]["numbersOf"] = (ids) =>
  Effect.succeed(ids.filter((id) => id !== 4n).map((id) => ({ id, no: Number(id) })))

const announce = (tag: string, ids: ReadonlyArray<string>) =>
  Effect.flatMap(
    Bus,
    (bus) => bus.publish(invalidationSubject, new TextEncoder().encode(JSON.stringify({ _tag: tag, accountIds: ids })))
  )

const soon = <E, R>(read: Effect.Effect<unknown, E, R>, expected: unknown) =>
  eventually(read, (value) => isDeepStrictEqual(value, expected), 5_000)

it.live("a list is read again after its account, or a deleted one, was announced", () =>
  Effect.gen(function*() {
    const known = model()
    const store = yield* Effect.provide(GraphStore, Model.layerOf(known))
    const graph = yield* Effect.provideService(FollowGraph.make(4 * 1024 * 1024), GraphStore, { ...store, numbersOf })
    yield* GraphUpdates.listen(graph)
    const followees = Effect.map(graph.lists.read("followees", [2]), ([list]) => [...list!])
    /** Reads the list, so that it is in memory. Then changes it, and announces this until the new list is read. */
    const changed = (change: () => void, tag: string, id: string, expected: ReadonlyArray<number>) =>
      Effect.gen(function*() {
        yield* followees
        change()
        yield* soon(Effect.andThen(announce(tag, [id]), followees), expected)
      })
    // The subscription drops all lists when it begins. After this first change, only announcements do.
    yield* changed(() => known.follows[2]!.add(1), "RelationChanged", "2", [1, 3])
    yield* changed(() => known.follows[2]!.add(4), "RelationChanged", "2", [1, 3, 4])
    yield* changed(() => known.follows[2]!.delete(4), "AccountChanged", "4", [1, 3])
  }).pipe(Effect.scoped, Effect.provide(BusMemory.layer)))
