/**
 * Hands frequent messages straight to the handlers of a running actor in this process, which saves the layers of RPC.
 * As with RPC, the payload is checked, the process must hold the shard, and the handler has a fiber of its own.
 * Everything else takes the usual way: the message that starts an actor, and those of traced requests.
 */
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, FiberSet, Layer } from "effect"
import { ClusterError, Entity, type EntityAddress, Sharding, ShardingConfig } from "effect/cluster"
import * as Headers from "effect/http/Headers"
import type { Rpc } from "effect/rpc"

/**
 * The messages to call directly, by type of actor. Such an actor must have unbounded concurrency. Its type must have
 * few instances, since they are never closed as idle. A handler must return a plain effect, and gets no request id.
 */
export type Messages = Readonly<Record<string, ReadonlyArray<Rpc.AnyWithProps>>>

type Answer = Effect.Effect<unknown, unknown>
type Methods = Readonly<Record<string, (input: unknown, options?: unknown) => Answer>>

interface Actor {
  readonly address: EntityAddress.EntityAddress
  readonly call: (rpc: Rpc.AnyWithProps, payload: unknown) => Answer
}

/** The calls end with the scope of the actor. A caller that leaves does not wait for its handler to stop. */
const actorOf = Effect.fnUntraced(function*(handlers: Methods, capacity: number | "unbounded") {
  const address = yield* Entity.CurrentAddress
  const run = yield* FiberSet.makeRuntime()
  let active = 0
  const call: Actor["call"] = (rpc, given) =>
    Effect.callback((resume) => {
      if (capacity !== "unbounded" && active >= capacity) {
        return resume(Effect.fail(new ClusterError.MailboxFull({ address })))
      }
      active++
      const fiber = run(Effect.scoped(Effect.suspend(() => {
        const payload = rpc.payloadSchema.make(given)
        return handlers[rpc._tag]!({ address, tag: rpc._tag, payload, headers: Headers.empty })
      })))
      fiber.addObserver((exit) => {
        active--
        resume(exit)
      })
      return Effect.sync(() => fiber.interruptUnsafe())
    })
  return { address, call } satisfies Actor
})

const make = Effect.fnUntraced(function*(messages: Messages) {
  const sharding = yield* Sharding.Sharding
  const { entityMailboxCapacity } = yield* ShardingConfig.ShardingConfig
  const running = new Map(Object.keys(messages).map((type) => [type, new Map<string, Actor>()]))

  const registerEntity: typeof sharding.registerEntity = (entity, build, options) => {
    const actors = running.get(entity.type)
    if (actors === undefined) return sharding.registerEntity(entity, build, options)
    if (options?.concurrency !== "unbounded") return Effect.die(new Error(`${entity.type} needs its messages in order`))
    const offer = Effect.fnUntraced(function*(handlers: unknown) {
      const actor = yield* actorOf(handlers as Methods, options.mailboxCapacity ?? entityMailboxCapacity)
      const { entityId } = actor.address
      actors.set(entityId, actor)
      yield* Effect.addFinalizer(() => Effect.sync(() => actors.get(entityId) === actor && actors.delete(entityId)))
    })
    // The cluster does not see these calls, so it would close a busy actor as idle.
    return sharding.registerEntity(entity, Effect.tap(build, offer) as typeof build, {
      ...options,
      maxIdleTime: "Infinity"
    })
  }

  const makeClient: typeof sharding.makeClient = (entity) =>
    Effect.map(sharding.makeClient(entity), (usual) => {
      const actors = running.get(entity.type)
      if (actors === undefined) return usual
      const rpcs = new Map(messages[entity.type]!.map((rpc) => [rpc._tag, rpc]))
      const tags = [...entity.protocol.requests.keys()]
      const methodOf = (id: string, tag: string): Methods[string] => {
        const rpc = rpcs.get(tag)
        const usualMethod = (usual(id) as unknown as Methods)[tag]!
        return rpc === undefined ? usualMethod : (payload, options) =>
          Effect.suspend(() => {
            const actor = options === undefined && Tracing.current() === undefined ? actors.get(id) : undefined
            return actor !== undefined && sharding.hasShardId(actor.address.shardId)
              ? actor.call(rpc, payload)
              : usualMethod(payload, options)
          })
      }
      const clients = new Map<string, Methods>()
      return (id) => {
        if (!clients.has(id)) clients.set(id, Object.fromEntries(tags.map((tag) => [tag, methodOf(id, tag)])))
        return clients.get(id) as unknown as ReturnType<typeof usual>
      }
    })

  return Sharding.Sharding.of({ ...sharding, makeClient, registerEntity })
})

/** Provide it to both the actors and their callers. */
export const layer = (
  messages: Messages
): Layer.Layer<Sharding.Sharding, never, Sharding.Sharding | ShardingConfig.ShardingConfig> =>
  Layer.effect(Sharding.Sharding, make(messages))
