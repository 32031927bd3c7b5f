/**
 * The follow graph in a runner's memory: whom accounts follow and who follows them, as local numbers. Lists come from
 * the runner's actors if these hold them. Others are loaded from Postgres when they are needed, many in one query.
 * Those that are read most stay in memory.
 *
 * A changed list is dropped, and loaded again by its next reader. Changes by this runner's people call `drop` at once.
 * All others come over the bus.
 */
import { facts } from "@rookery/domain/graph/FollowVisibility"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { graphLists, graphListsLoaded, graphMemory } from "@rookery/observe/Metrics"
import { type GraphList, type GraphListKind, GraphStore } from "@rookery/store/graph/GraphStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Deferred, Effect, FiberSet, Semaphore } from "effect"
import * as ActorLists from "./ActorLists.ts"
import * as ListMemory from "./ListMemory.ts"

export interface FollowLists {
  /**
   * Returns a list for each account, which callers must not change. Followers may be in any order. Unknown accounts
   * have empty lists.
   */
  readonly read: (kind: GraphListKind, nos: ArrayLike<number>) => Effect.Effect<ReadonlyArray<Uint32Array>, StoreError>
  /** Returns the facts of these accounts (domain/graph/FollowVisibility.ts), in their order. */
  readonly facts: (nos: ArrayLike<number>) => Effect.Effect<ReadonlyArray<number>, StoreError>
  /** For each account, returns those of the viewer's followees who follow it. Only with other datacenters. */
  readonly familiar?: (
    viewer: number,
    followees: Uint32Array,
    accounts: ReadonlyArray<number>
  ) => Effect.Effect<ReadonlyArray<Uint32Array>, StoreError>
  /** Forgets everything about these accounts. Loads that are under way are not kept either. */
  readonly drop: (nos: ReadonlyArray<number>) => void
  /** The same for accounts of which only the id is known. */
  readonly dropIds: (ids: ReadonlyArray<AccountId>) => Effect.Effect<void, StoreError>
  readonly clear: () => void
  readonly bytes: () => number
}

const kinds: Readonly<Record<GraphListKind, number>> = {
  followees: 0,
  followers: 1,
  dismissed: 2,
  facts: 3,
  community: 4
}
const kindCount = 5

const listsPerQuery = 512
const queriesMax = 2

const nothing = new Uint32Array(0)
/** The facts of an account that no longer exists. */
const gone = Uint32Array.of(facts.suspended)

/** One query that is under way. */
interface Load {
  readonly result: Deferred.Deferred<ReadonlyMap<number, Uint32Array>, StoreError>
  /** Accounts that changed since the query began. */
  readonly changed: Set<number>
}

const byNo = (rows: ReadonlyArray<GraphList>) => new Map(rows.map(({ no, numbers }) => [no, numbers]))

export const make = (bytesMax: number, actors: ActorLists.ActorLists) =>
  Effect.gen(function*() {
    const store = yield* GraphStore
    const run = yield* FiberSet.makeRuntime<never, void, never>()
    const queries = Semaphore.makeUnsafe(queriesMax)
    const memory = ListMemory.make(bytesMax)
    /** By account and kind. */
    const loading = new Map<number, Load>()

    const put = (
      load: Load,
      kind: GraphListKind,
      nos: ReadonlyArray<number>,
      found: ReadonlyMap<number, Uint32Array>
    ): void => {
      graphListsLoaded.value += nos.length
      for (const no of nos) {
        if (!load.changed.has(no)) memory.put(kinds[kind], no, found.get(no) ?? (kind === "facts" ? gone : nothing))
      }
      graphLists.value = memory.size()
      graphMemory.value = memory.bytes()
    }

    /** Starts a load that continues if its caller leaves, since others may wait for it too. */
    const start = (kind: GraphListKind, nos: ReadonlyArray<number>): Load => {
      const load: Load = { result: Deferred.makeUnsafe(), changed: new Set() }
      const keys = nos.map((no) => no * kindCount + kinds[kind])
      for (const key of keys) loading.set(key, load)
      const query = queries.withPermits(1)(Effect.suspend(() => {
        load.changed.clear()
        return Effect.map(store.lists(kind, nos), byNo)
      }))
      run(query.pipe(
        Effect.tap((found) => Effect.sync(() => put(load, kind, nos, found))),
        Effect.onExit(() => Effect.sync(() => {
          for (const key of keys) if (loading.get(key) === load) loading.delete(key)
        })),
        Deferred.into(load.result),
        Effect.asVoid
      ))
      return load
    }

    /** Joins loads that are under way, and starts new ones for the rest. */
    const load = (kind: GraphListKind, missing: ReadonlyArray<number>) =>
      Effect.suspend(() => {
        const joined = new Set<Load>()
        const fresh: Array<number> = []
        for (const no of new Set(missing)) {
          const other = loading.get(no * kindCount + kinds[kind])
          if (other === undefined) fresh.push(no)
          else joined.add(other)
        }
        for (let at = 0; at < fresh.length; at += listsPerQuery) {
          joined.add(start(kind, fresh.slice(at, at + listsPerQuery)))
        }
        return Effect.forEach(joined, ({ result }) => Deferred.await(result), { concurrency: "unbounded" })
      })

    /** `shared` has the lists that came from actors. */
    const readOrLoad = (
      kind: GraphListKind,
      nos: ArrayLike<number>,
      shared: ReadonlyArray<Uint32Array | undefined> = []
    ) =>
      Effect.suspend(() => {
        const missing: Array<number> = []
        const lists: Array<Uint32Array | undefined> = []
        for (let i = 0; i < nos.length; i++) {
          const list = shared[i] ?? memory.get(kinds[kind], nos[i]!)
          if (list === undefined) missing.push(nos[i]!)
          lists.push(list)
        }
        if (missing.length === 0) return Effect.succeed(lists as ReadonlyArray<Uint32Array>)
        return Effect.map(load(kind, missing), (loads) => {
          const loadedOf = (no: number) => loads.find((found) => found.has(no))?.get(no)
          return lists.map((list, i) => list ?? loadedOf(nos[i]!) ?? (kind === "facts" ? gone : nothing))
        })
      })

    const read: FollowLists["read"] = (kind, nos) =>
      kind === "followees" || kind === "followers"
        ? Effect.flatMap(
          readOrLoad("facts", nos),
          (all) => readOrLoad(kind, nos, all.map((own, i) => ActorLists.find(actors, kind, nos[i]!, own)))
        )
        : readOrLoad(kind, nos)

    const factsOf: FollowLists["facts"] = (nos) =>
      Effect.suspend(() => {
        const found: Array<number> = []
        for (let i = 0; i < nos.length; i++) {
          const sum = memory.first(kinds.facts, nos[i]!)
          if (sum === undefined) return Effect.map(read("facts", nos), (lists) => lists.map((list) => list[0]!))
          found.push(sum)
        }
        return Effect.succeed(found)
      })

    const drop: FollowLists["drop"] = (nos) => {
      for (const no of nos) {
        for (let kind = 0; kind < kindCount; kind++) {
          memory.delete(kind, no)
          // The next reader must not join a load that may miss the change.
          const key = no * kindCount + kind
          loading.get(key)?.changed.add(no)
          loading.delete(key)
        }
      }
    }
    const clear = (): void => {
      memory.clear()
      for (const [key, { changed }] of loading) changed.add(Math.floor(key / kindCount))
      loading.clear()
    }

    return {
      read,
      facts: factsOf,
      drop,
      dropIds: (ids) =>
        memory.size() === 0 && loading.size === 0 ? Effect.void : Effect.map(store.numbersOf(ids), (nos) => {
          // A deleted account has no number any more. Its follows may be in any list.
          if (nos.length < ids.length) clear()
          else drop(nos.map(({ no }) => no))
        }),
      clear,
      bytes: memory.bytes
    } satisfies FollowLists
  })
