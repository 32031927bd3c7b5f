/**
 * Two datacenters for tests of the gossip loops. Links and copies are in memory, and each test defines what the stores
 * return.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Context, Effect, Layer } from "effect"
import { Sharding } from "effect/cluster"
import * as Datacenters from "../../src/Datacenters.ts"
import type { ApplyListener } from "../../src/gossip/ApplyListener.ts"
import { defaults, type GossipContext } from "../../src/gossip/GossipContext.ts"
import type { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as RepairLoop from "../../src/gossip/RepairLoop.ts"
import type { Progress } from "../../src/gossip/ScanStore.ts"
import { type IncomingMessage, Links } from "../../src/links/DatacenterLinks.ts"
import type * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as RemotePostCacheMemory from "../../src/memory/RemotePostCacheMemory.ts"
import type { ReplicatedChange, ReplicatedPost } from "../../src/messages/ReplicatedChange.ts"
import * as RemotePostCache from "../../src/posts/RemotePostCache.ts"
import { complete } from "../../src/rows/Retention.ts"

export const names = ["east", "west"] as const

export const topology = (own: number, all: ReadonlyArray<string> = names): Datacenters.Datacenters =>
  Datacenters.make(all.map((name, i) => ({ name, machines: { first: i * 10, last: i * 10 + 9 } })), all[own]!)

let sequence = 0
/** Returns an id owned by the east (0) or the west (1). */
export const idOf = (owner: number, millis = Date.now()): bigint =>
  Snowflake.make(millis, owner * 10, sequence++ % 4096)

export const post = (owner: number, more: Partial<ReplicatedPost> = {}): ReplicatedPost => ({
  _tag: "Post",
  id: idOf(owner) as PostId,
  author: idOf(owner) as AccountId,
  version: 1,
  visibility: 0,
  sensitive: false,
  replyTo: null,
  replyToAuthor: null,
  repostOf: null,
  conversation: null,
  editedAt: 0,
  mentions: [],
  tags: [],
  pictures: false,
  ...more
})

export const nothingApplied = {
  unknownOldPosts: [],
  unknownAccounts: [],
  changedPosts: [],
  liveEvents: [],
  sources: new Map(),
  relationsChanged: [],
  hasOutboxRows: false
}

/** A store with the methods that a test passes. All others fail. */
export const store = (methods: Partial<GossipStore["Service"]>): GossipStore["Service"] => {
  const applied: GossipStore["Service"]["apply"] = () => Effect.succeed(nothingApplied)
  return new Proxy(
    {
      apply: applied,
      retention: Effect.succeed(complete),
      ...methods
    } as GossipStore["Service"],
    {
      get: (target, name) =>
        Reflect.get(target, name) ?? (() => Effect.die(new Error(`${String(name)} was called unexpectedly`)))
    }
  )
}

export const noListener: ApplyListener = { onApplied: () => Effect.void }

export const make = (
  links: LinksMemory.Network,
  own: number,
  gossip: Partial<GossipStore["Service"]> = {},
  all: ReadonlyArray<string> = names
) =>
  Effect.gen(function*() {
    const context: GossipContext = {
      datacenters: topology(own, all),
      links: Context.get(yield* Layer.build(Layer.fresh(links.layer(all[own]!))), Links),
      gossip: store(gossip),
      copies: Context.get(
        yield* Layer.build(Layer.fresh(RemotePostCacheMemory.layer(RemotePostCache.defaults))),
        RemotePostCache.RemotePostCache
      ),
      settings: defaults
    }
    return context
  })

/** A received message, and a record of how it was acknowledged. */
export const arrival = (data: Uint8Array, deliveries = 1) => {
  const fate = { acked: 0, refused: [] as Array<string> }
  const message: IncomingMessage = {
    data,
    deliveries,
    ack: Effect.sync(() => void fate.acked++),
    refuse: (reason) => Effect.sync(() => void fate.refused.push(reason))
  }
  return { fate, message }
}

/** Records the changes that a store applies, one list for each call. */
export const applied = () => {
  const calls: Array<ReadonlyArray<ReplicatedChange>> = []
  const apply: GossipStore["Service"]["apply"] = (_, changes) => Effect.sync(() => {
    calls.push(changes)
    return nothingApplied
  })
  return { apply, calls }
}

/** The methods of a store that compute digests, for records whose digests `of` gives. */
export const digestsOf = (of) => ({
  digest: (range) => Effect.sync(() => of(range)),
  scan: (spans) => Effect.sync(() => spans.map(of).map((digest) => ({ size: 1, digestOf: () => digest }))),
  pollVersions: () => Effect.succeed([]),
  changedPosts: () => Effect.succeed([]),
  placeholders: () => Effect.succeed([]),
  keys: () => Effect.succeed([])
})

/** Returns a singleton of repair, which a test runs as the runner does that gets its shard. */
export const repairLoops = Effect.fnUntraced(function*(context, progress = scanStore(), key = "gossip-repair") {
  const singletons = new Map()
  const sharding = Sharding.Sharding.of(
    { registerSingleton: (name, run) => Effect.sync(() => singletons.set(name, run)) } as never
  )
  yield* Effect.provideService(RepairLoop.start(context, noListener, progress), Sharding.Sharding, sharding)
  return singletons.get(key)
})

/** Keeps the progress of repair in memory. */
export const scanStore = () => {
  const saved = new Map<number, Progress>()
  let losses = 0
  return {
    saved,
    save: (origin: number, progress: Progress) => Effect.sync(() => void saved.set(origin, { ...progress })),
    take: (origin: number) =>
      Effect.sync(() => {
        const progress = saved.get(origin)
        saved.delete(origin)
        return progress
      }),
    lossMarks: () => Effect.sync(() => {
      const marks = `${losses} `
      return () => marks
    }),
    imports: () => Effect.succeed("0"),
    isOnOneRunner: () => Effect.succeed(true),
    noteLoss: () => Effect.sync(() => void losses++)
  }
}
