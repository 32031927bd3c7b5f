/**
 * Makes every actor continue the trace of a message's sender. The trace travels in a header, which older processes
 * ignore.
 */
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, Layer, Record } from "effect"
import { type Envelope, Sharding } from "effect/cluster"
import type { Rpc } from "effect/rpc"

type Handler = (request: Envelope.Request<Rpc.Any>) => unknown

const traced = (handler: Handler): Handler => (request) => {
  const result = handler(request)
  const parent = Tracing.parentOf(request.headers["traceparent"])
  // Streams outlive the request that opens them.
  if (parent === undefined || !Effect.isEffect(result)) return result
  const { entityId, entityType } = request.address
  const attributes = { "entity.type": entityType, "entity.id": entityId }
  return Effect.suspend(() => {
    // A message from the same process brings its sender's context. Effect has then started the span.
    const started = Tracing.current()
    if (started !== undefined) return Tracing.under(started, result)
    return Tracing.under(
      parent,
      Tracing.span(`${entityType}.${String(request.tag)}`, { kind: "server", attributes })(result)
    )
  })
}

const tracedAll = <Handlers>(handlers: Handlers): Handlers =>
  Record.map(handlers as Record<string, Handler>, traced) as Handlers

/** Provide it to the layers that register actors. It changes nothing while tracing is off. */
export const layer: Layer.Layer<Sharding.Sharding, never, Sharding.Sharding> = Layer.effect(
  Sharding.Sharding,
  Effect.map(Sharding.Sharding, (sharding) =>
    Tracing.isOn()
      ? Sharding.Sharding.of({
        ...sharding,
        registerEntity: (entity, build, options) =>
          sharding.registerEntity(entity, Effect.map(build, tracedAll), options)
      })
      : sharding)
)
