import { assert, describe, it } from "@effect/vitest"
import * as Tracing from "@rookery/observe/Tracing"
import * as Batcher from "@rookery/protocol/Batcher"
import { Effect, Tracer } from "effect"
import { TestClock } from "effect/testing"

describe("tracing", () => {
  it("adds nothing to an effect while it is off", () => {
    const effect = Effect.succeed(1)
    assert.strictEqual(Tracing.batch("batch", [], Tracing.span("work")(effect)), effect)
    assert.isFalse(Tracing.isSampled(undefined))
  })

  it.effect("starts a limited number of traces in each second", () =>
    Effect.gen(function*() {
      yield* Tracing.start(Tracer.nativeTracer, 1)
      for (let second = 0; second < 2; second++) {
        assert.lengthOf(
          Array.from({ length: 1_000 }).filter(() => Tracing.isSampled(undefined)),
          Tracing.tracesPerSecondMax
        )
        yield* TestClock.adjust(1_000)
      }
    }))

  it.live("shows a batch in its first sampled request, and links the other sampled ones to it", () =>
    Effect.gen(function*() {
      const spans: Array<Tracer.Span> = []
      yield* Tracing.start(
        Tracer.make({ span: (options) => spans[spans.push(new Tracer.NativeSpan(options)) - 1]! }),
        1
      )
      const { request } = yield* Batcher.make({
        batchMax: 9,
        send: (items: ReadonlyArray<number>) => Tracing.span("query")(Effect.succeed(items))
      })
      const parents = [undefined, ...["a", "b"].map((traceId) => Tracer.externalSpan({ traceId, spanId: "1" }))]
      yield* Effect.forEach(parents, (parent, i) => Tracing.under(parent, request(i)), { concurrency: "unbounded" })
      yield* request(3)
      assert.deepStrictEqual(
        spans.map((
          { attributes, links, name, traceId }
        ) => [traceId, name, attributes.get("batch.size"), links[0]?.span.spanId]),
        [["a", "batch", 3, undefined], ["b", "batch", 3, spans[0]!.spanId], ["a", "query", undefined, undefined]]
      )
    }).pipe(Effect.withTracerEnabled(false)))
})
