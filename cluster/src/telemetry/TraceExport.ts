/**
 * Sends traces to a collector, as OTLP over HTTP. If it fails four times, the exporter drops spans for a minute.
 * Requests never wait for it.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, Layer, Redacted, type Scope, Tracer } from "effect"
import { FetchHttpClient, HttpClient, HttpClientError } from "effect/http"
import { OtlpExporter, OtlpSerialization, OtlpTracer } from "effect/observability"
import { hostname } from "node:os"

const exportMillis = 1_000
/** Without a limit, batches for a collector that hangs would pile up in memory. */
const answerMillisMax = 5_000

/** Adds a time limit, and logs the first failure of a series. Effect's exporter has neither. */
const watched = (client: HttpClient.HttpClient): HttpClient.HttpClient => {
  let isFailing = false
  const note = (error?: unknown) =>
    Effect.suspend(() => {
      const wasFailing = isFailing
      isFailing = error !== undefined
      Metrics.traceExports.at(isFailing ? "failed" : "sent").value++
      if (isFailing === wasFailing) return Effect.void
      return isFailing ? Effect.logWarning(Logs.names.tracesLost, error) : Effect.logInfo(Logs.names.tracesBack)
    })
  return HttpClient.transform(client, (answer, request) => {
    const tooSlow = () =>
      new HttpClientError.TransportError({ request, description: `no answer in ${answerMillisMax} ms` })
    return answer.pipe(
      Effect.tap((response) => response.arrayBuffer),
      Effect.timeoutOrElse({
        duration: answerMillisMax,
        orElse: () => Effect.fail(new HttpClientError.HttpClientError({ reason: tooSlow() }))
      }),
      Effect.tap(({ status }) => note(status < 300 ? undefined : new Error(`the collector answers ${status}`))),
      Effect.tapError(note)
    )
  })
}

/**
 * The Postgres driver ignores the URL when it sets these, and names `postgres` on `localhost:5432` for every database.
 */
const guessedByDriver = new Set(["server.address", "server.port", "db.namespace"])

const withoutGuesses = (tracer: Tracer.Tracer): Tracer.Tracer =>
  Tracer.make({
    span: (options) => {
      const span = tracer.span(options)
      const set = span.attribute.bind(span)
      span.attribute = (key, value) => guessedByDriver.has(key) ? undefined : set(key, value)
      return span
    }
  })

/** Traces until the scope closes, and then sends the last spans. Does nothing without a collector. */
export const start = Effect.fnUntraced(function*(
  { traceEndpoint, traceHeaders, traceShare }: Pick<Configuration, "traceEndpoint" | "traceHeaders" | "traceShare">,
  service: { readonly serviceName: string; readonly serviceVersion: string }
): Effect.fn.Return<void, never, Scope.Scope> {
  if (traceEndpoint === undefined) return
  const services = yield* Layer.build(
    Layer.mergeAll(OtlpExporter.layerFlusher, OtlpSerialization.layerJson, FetchHttpClient.layer)
  )
  const tracer = yield* OtlpTracer.make({
    url: `${traceEndpoint.replace(/\/$/, "")}/v1/traces`,
    headers: traceHeaders && Redacted.value(traceHeaders),
    resource: { ...service, attributes: { "host.name": hostname(), "process.pid": process.pid } },
    exportInterval: exportMillis
  }).pipe(Effect.updateService(HttpClient.HttpClient, watched), Effect.provideContext(services))
  yield* Tracing.start(withoutGuesses(tracer), traceShare)
})
