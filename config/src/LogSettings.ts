/** Settings for logs, traces and checks. Those for traces have the names that OpenTelemetry gives them. */
import { Redacted } from "effect"
import { unescape } from "node:querystring"
import { fraction, integer, oneOf, type Setting, url } from "./Setting.ts"

const headerOf = (item: string): readonly [string, string] | undefined => {
  const [, name, value] = /^([\w-]+)=([ -~]+)$/.exec(unescape(item.trim())) ?? []
  return name === undefined || value === undefined ? undefined : [name, value]
}

const traceHeaders: Setting<Redacted.Redacted<Readonly<Record<string, string>>> | undefined> = {
  name: "OTEL_EXPORTER_OTLP_HEADERS",
  doc: "HTTP headers for the collector of traces, such as its key",
  allowed: "pairs of name=value, separated by commas. Write a comma in a value as %2C",
  isSecret: true,
  fallback: undefined,
  read: (text) => {
    const headers = text.split(",").map(headerOf)
    return headers.every((header) => header !== undefined) ? Redacted.make(Object.fromEntries(headers)) : undefined
  },
  show: () => ""
}

const collector = url("OTEL_EXPORTER_OTLP_ENDPOINT", ["http:", "https:"], {
  example: "http://127.0.0.1:4318, without user and password",
  doc: "The collector that receives traces, as OTLP over HTTP. Without it, nothing is traced"
})

export const logs = {
  logLevel: oneOf("LOG_LEVEL", ["All", "Trace", "Debug", "Info", "Warn", "Error", "Fatal", "None"], {
    fallback: "Info",
    doc: "The lowest level that is logged"
  }),
  logFormat: oneOf("LOG_FORMAT", ["auto", "pretty", "json"], {
    fallback: "auto",
    doc: "Format of log lines: pretty for people, or json. With auto, it is pretty on a terminal and json elsewhere"
  }),
  accessLog: oneOf("ACCESS_LOG", ["off", "errors", "all"], {
    fallback: "off",
    doc: "Which requests get a line in the log, at the level Info. `errors` are those with status 400 or higher"
  }),
  slowRequestMillis: integer("SLOW_REQUEST_MILLIS", 50, 600_000, {
    fallback: 1_000,
    doc: "A request that takes this many milliseconds is logged as slow, with where its time went"
  }),
  homeCheckMillis: integer("HOME_CHECK_MILLIS", 10, 86_400_000, {
    fallback: 10_000,
    doc: "How often each front compares one home timeline and a few cached entries with the database, in milliseconds"
  }),
  // Node's `fetch` refuses a URL with a password, and its error would bring the password into the log.
  traceEndpoint: { ...collector, read: (text: string) => text.includes("@") ? undefined : collector.read(text) },
  traceHeaders,
  traceShare: fraction("OTEL_TRACES_SAMPLER_ARG", 0, 1, {
    fallback: 0.01,
    doc: "The fraction of requests that are traced. Each front traces at most 100 per second"
  })
}
