/**
 * Traces a sample of requests. Programs run with Effect's tracing off, and this module turns it on only for fibers that
 * work for a sampled request. So all others create no spans. Like metrics, the state is global to the process.
 *
 * With Effect's tracing on, every message and statement would create a span, sampled or not. A trace follows messages
 * to actors and forwarded requests in the header `traceparent`. In a batch, the first sampled item gets the details and
 * the others a link.
 */
import { Clock, Context, Effect, type Exit, Fiber, Option, References, type Scope, Tracer } from "effect"
import * as Headers from "effect/http/Headers"
import * as HttpTraceContext from "effect/http/HttpTraceContext"

export type Parent = Tracer.AnySpan

interface State {
  readonly tracer: Tracer.Tracer
  readonly clock: Clock.Clock
  readonly share: number
  /** The headers of the messages that a fiber sends to actors. */
  readonly messageHeaders: Context.Reference<Headers.Headers>
  /** The current second, and the traces that started in it. */
  second: number
  started: number
}

/** Limits the cost of tracing in a surge, and for clients that ask for traces through a proxy. */
export const tracesPerSecondMax = 100

let state: State | undefined

/** Traces `share` (0 to 1) of the requests with `tracer`, until the scope closes. */
export const start = (tracer: Tracer.Tracer, share: number): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    // Admin commands load this module too, and start faster without Effect's RPC.
    const { CurrentHeaders: messageHeaders } = yield* Effect.promise(() => import("effect/rpc/RpcClient"))
    yield* Effect.addFinalizer(() => Effect.sync(() => void (state = undefined)))
    state = { tracer, clock: yield* Clock.Clock, share, messageHeaders, second: 0, started: 0 }
  })

export const isOn = (): boolean => state !== undefined

/** The value of W3C's header `traceparent`, which makes another process continue the trace. */
export const headerOf = ({ spanId, traceId }: Parent): string => `00-${traceId}-${spanId}-01`

/**
 * Reads the header `traceparent`. Undefined if it is missing or malformed, or if its sender does not record the trace.
 */
export const parentOf = (traceparent: unknown): Parent | undefined => {
  if (typeof traceparent !== "string") return undefined
  const parent = Option.getOrUndefined(HttpTraceContext.w3c(Headers.fromInput({ traceparent })))
  return parent?.sampled === true ? parent : undefined
}

/** Decides whether to trace a request. One with a parent is always traced, up to the limit for a second. */
export const isSampled = (parent: Parent | undefined): boolean => {
  if (state === undefined || parent === undefined && Math.random() >= state.share) return false
  const second = Math.floor(state.clock.currentTimeMillisUnsafe() / 1_000)
  if (second !== state.second) Object.assign(state, { second, started: 0 })
  return ++state.started <= tracesPerSecondMax
}

/** The span of a request. It starts before the request has a fiber. */
export interface RequestSpan {
  readonly span: Tracer.Span
  readonly end: (exit: Exit.Exit<unknown, unknown>) => void
}

/** Starts the span of a request. Call it only if `isSampled` returned true. */
export const beginRequest = (name: string, parent: Parent | undefined): RequestSpan => {
  const { clock, tracer } = state!
  const span = tracer.span({
    name,
    parent: Option.fromUndefinedOr(parent),
    root: parent === undefined,
    kind: "server",
    sampled: true,
    startTime: clock.currentTimeNanosUnsafe(),
    annotations: Context.empty(),
    links: []
  })
  return { span, end: (exit) => span.end(clock.currentTimeNanosUnsafe(), exit) }
}

/** The span of the running fiber. Undefined unless it works for a sampled request. */
export const current = (): Parent | undefined => {
  const fiber = state && Fiber.getCurrent()
  return fiber?.getRef(References.TracerEnabled) === true
    ? Context.getOrUndefined(fiber.context, Tracer.ParentSpan)
    : undefined
}

/**
 * Runs `effect` as a part of `parent`, with its SQL statements and its messages to actors. Without a parent, returns it
 * unchanged.
 */
export const under = <A, E, R>(parent: Parent | undefined, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  parent === undefined || state === undefined ? effect : Effect.provideContext(
    effect,
    Context.make(Tracer.ParentSpan, parent).pipe(
      Context.add(Tracer.Tracer, state.tracer),
      Context.add(References.TracerEnabled, true),
      Context.add(state.messageHeaders, Headers.fromInput({ traceparent: headerOf(parent) }))
    )
  )

/** Gives an effect its own span, if it runs for a sampled request. */
export const span =
  (name: string, options: Tracer.SpanOptionsNoTrace = {}) =>
  <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
    state === undefined
      ? effect
      : Effect.suspend(() =>
        current() === undefined ? effect : Effect.useSpan(name, options, (own) => under(own, effect))
      )

/**
 * Traces work that many requests share. A span has only one parent, so the first sampled request gets the details. Each
 * other one gets a span of the same length with a link to them.
 */
export const batch = <A, E, R>(
  name: string,
  items: ReadonlyArray<{ readonly trace: Parent | undefined }>,
  effect: Effect.Effect<A, E, R>
): Effect.Effect<A, E, R> => {
  if (state === undefined) return effect
  const [first, ...others] = new Set(items.flatMap(({ trace }) => trace ?? []))
  if (first === undefined) return effect
  const attributes = { "batch.size": items.length }
  return under(
    first,
    Effect.useSpan(name, { attributes }, (shared) => {
      const links = [{ span: shared, attributes: {} }]
      return others.reduce(
        (inner, parent) => Effect.useSpan(name, { parent, attributes, links }, () => inner),
        under(shared, effect)
      )
    })
  )
}
