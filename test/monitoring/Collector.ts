/** Receives traces as an OpenTelemetry collector does. */
import { Effect } from "effect"
import type { OtlpTracer } from "effect/observability"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"

type Span = OtlpTracer.ScopeSpan["spans"][number] & { readonly service: string }

const spansOf = ({ resourceSpans }: OtlpTracer.TraceData): ReadonlyArray<Span> =>
  resourceSpans.flatMap(({ resource, scopeSpans }) => {
    const service = resource.attributes.find(({ key }) => key === "service.name")!.value.stringValue!
    return scopeSpans.flatMap(({ spans }) => spans.map((span) => ({ ...span, service })))
  })

/** Listens until the scope closes, or until `stop`. Refuses traces without the header `authorization`. */
export const startCollector = Effect.fnUntraced(function*(authorization: string) {
  const spans: Array<Span> = []
  const server = createServer((request, response) => {
    if (request.url !== "/v1/traces" || request.headers.authorization !== authorization) {
      return void response.writeHead(403).end()
    }
    void text(request).then((body) => {
      spans.push(...spansOf(JSON.parse(body)))
      response.end("{}")
    }, () => response.destroy())
  })
  const stop = Effect.sync(() => server.close().closeAllConnections())
  yield* Effect.acquireRelease(Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")), () => stop)

  const pathOf = (span: Span): string => {
    const parent = spans.find(({ spanId }) => spanId === span.parentSpanId)
    const own = parent?.service === span.service ? span.name : `${span.service}: ${span.name}`
    return parent === undefined ? own : `${pathOf(parent)} > ${own}`
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    spans,
    stop,
    /** A line for each span of a trace: the names from the root down to it, and the service where that changes. */
    paths: (trace: string) => spans.filter(({ traceId }) => traceId === trace).map(pathOf).join("\n")
  }
})
